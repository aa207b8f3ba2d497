package explore

import (
	"fmt"
	"slices"
	"time"
)

// A holder with a wrong deadline overlaps its rival only for a fraction of a lease. This
// file makes sure that a rival tries to acquire within that time.

// leavesLeaseToExpire reports whether the schedule keeps A from extending the lease that
// it has when the fault starts.
func (r *run) leavesLeaseToExpire() bool {
	s := r.schedule
	if s.delaysGrant() && s.duration > 0 {
		return s.then == partition || !r.traits.Background
	}
	return s.Point() == afterAcquired && s.fault == partition && s.duration == 0
}

// retryInterval returns the mean time between a waiter's attempts. It is 0 if the server
// notifies the waiter, or holds its request until the lock is free.
func (r *run) retryInterval(c *client) time.Duration {
	if r.find(c.name, pushed) != nil {
		return 0
	}
	var most []*exchange
	attempts := map[string][]*exchange{} // by server and shape
	for _, x := range r.lexicon.reclassify(c) {
		if x.handshake || !x.acquires() || x.response == nil {
			continue
		}
		key := fmt.Sprint(x.node, x.shape)
		attempts[key] = append(attempts[key], x)
		if len(attempts[key]) > len(most) {
			most = attempts[key]
		}
	}
	var slept time.Duration
	for i := 1; i < len(most); i++ {
		slept += most[i].sent - most[i-1].answered
	}
	return slept / time.Duration(max(1, len(most)-1))
}

func (t *tester) retriesSlowly() bool { return t.traits.Retry > t.leases(0.1) }

// sendPunctualRival lets C try just after A's lease has expired, if A still relies on it
// and B may sleep through that. It reports whether it did.
func (r *run) sendPunctualRival(a, b *client) bool {
	if !r.retriesSlowly() {
		return false
	}
	expiry := r.network.began.at + r.Lease
	r.await(expiry+tick-r.now(), func() bool { return r.takenOver(a, b) })
	if b.grant != nil || !r.relies(a) {
		return false
	}
	c := r.clients[2]
	r.acquire(c, acquiring)
	if !r.awaitAttempt(c, a, nil) && r.now() > expiry+r.leases(0.15) {
		r.inconclusive = lateProbe(a, c)
	}
	r.observe(a, b)
	r.observe(a, c)
	return true
}

func (r *run) takenOver(a, rival *client) bool {
	return rival.grant != nil || !a.holds() && !a.acquires()
}

// awaitPromptTakeover checks that load does not make the rival late. After a short delay,
// a wrong deadline is off by only that much.
func (r *run) awaitPromptTakeover(a, rival *client) {
	s, expiry := r.schedule, r.network.began.at+r.Lease
	taken := func() bool { return r.takenOver(a, rival) }
	r.await(expiry-r.leases(0.1)-r.now(), taken)
	before := rival.process.CPUWait()
	r.await(r.leases(0.1)+s.duration, taken)
	if s.then == "" && !slices.ContainsFunc(r.events, func(e *event) bool { return e.client == "A" && e.until > expiry }) {
		return // A's deadline is right
	}
	if late := rival.process.CPUWait() - before + r.lag; late > s.duration/2 {
		r.inconclusive = fmt.Sprintf("load delayed B by up to %s, which could hide a wrong deadline; use a longer --lease or fewer --jobs", seconds(late))
	}
}

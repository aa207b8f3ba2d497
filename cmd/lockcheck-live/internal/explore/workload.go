package explore

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

// play directs the clients through the run's schedule.
func (r *run) play() {
	a, b := r.clients[0], r.clients[1]
	switch s := r.schedule; {
	case s.workload == solo:
		r.playSolo(a, b)
		return
	case s.workload == handover:
		r.acquire(a, acquiring)
		r.awaitGrant(a)
		r.release(a)
		r.awaitCall(a, func() bool { return a.phase == finished })
		r.acquire(b, acquiring)
	case s.workload == contended || s.phase == waiting:
		r.playWaiter(a, b)
	case s.fault == "":
		r.acquire(a, acquiring)
		r.awaitGrant(a)
		r.acquire(b, acquiring)
		r.awaitGrant(b)
		r.observe(a, b)
	default:
		r.acquire(a, acquiring)
		r.awaitCall(a, func() bool { return r.network.hit() || a.phase == finished })
		if r.network.hit() {
			r.playFault(a, b)
			r.probe(a, b)
		}
	}
	r.heal()
	r.windsDown = true
	r.awaitCall(nil, func() bool { return !slices.ContainsFunc(r.clients, (*client).busy) })
}

// endOfWork returns when a holder is told to release, unless the workload does so earlier.
func (r *run) endOfWork(c *client) time.Duration {
	pushed := c != r.clients[0] || r.network.hit() || r.schedule.workload == longHold
	switch {
	case r.schedule.workload == solo: // long enough to see a renewal
		return c.grant.at + r.leases(0.85)
	case r.windsDown && !r.shared(c):
		return 0
	case r.windsDown:
		return c.workFrom + r.observation()
	case r.traits.Background && (c != r.clients[0] || r.network.active):
		return never
	case r.traits.Background && r.network.hit(): // long enough to expire if the fault stopped the renewals
		return max(c.workFrom, r.network.began.at) + r.leases(1.5)
	case r.traits.Background:
		return c.grant.at + r.leases(1.5)
	case pushed && c.traits.Validity:
		return min(c.until, c.workFrom+r.leases(3))
	case c.hasRenewed:
		return c.workFrom + r.leases(0.3)
	}
	return c.workFrom + r.leases(0.6)
}

// observation is how long two holders are left to overlap.
func (r *run) observation() time.Duration {
	if r.traits.Background {
		return r.Lease
	}
	return r.leases(0.4)
}

// playSolo checks that the command follows the protocol, and fills the server's caches.
func (r *run) playSolo(a, b *client) {
	r.acquire(a, acquiring)
	if !r.await(r.Timeout, func() bool { return a.grant != nil }) {
		r.fail(&hang{fmt.Sprintf("the command did not print acquired within %v, although the lock is free", r.Timeout)})
		return
	}
	if len(a.exchanges) == 0 {
		r.err = errors.New("the command printed acquired without sending anything to LOCK_ADDR")
		return
	}
	r.acquire(b, acquiring)
	if !r.await(r.Timeout+r.Lease, func() bool { return a.phase == finished && b.phase == finished }) && !r.aborted() {
		late := r.clients[slices.IndexFunc(r.clients, func(c *client) bool { return c.phase != finished })]
		r.fail(&hang{fmt.Sprintf("the command did not print %s within %v", late.expected(), r.Timeout)})
	}
}

// playWaiter lets A wait for B. If there is a fault, C is the rival.
func (r *run) playWaiter(a, b *client) {
	r.acquire(b, acquiring)
	r.awaitGrant(b)
	r.acquire(a, waiting)
	r.awaitAttempt(a, b, r.network.hit)
	if !r.network.hit() {
		r.release(b)
		r.awaitCall(a, func() bool { return r.network.hit() || !a.acquires() })
	}
	if !r.network.hit() {
		r.observe(a, b)
		return
	}
	// If A harms B's grant as it handles the fault, A or C acquires beside B.
	c := r.clients[2]
	r.acquire(c, acquiring)
	r.awaitAttempt(c, b, nil)
	r.observe(b, c)
	r.observe(b, a)
	r.release(b)
	r.playFault(a, c)
}

// playFault brings in the rival, lets the fault last until it has acquired, and lets A
// act on what it missed.
func (r *run) playFault(a, rival *client) {
	r.acquire(rival, acquiring)
	switch n := &r.network; {
	case !n.active:
	case r.schedule.duration > 0:
		r.sleep(n.began.at + r.schedule.duration - r.now())
	default:
		r.await(r.leases(3), func() bool { return rival.grant != nil })
		if !a.paused {
			r.observe(a, rival)
		}
	}
	r.heal()
	if !r.awaitGrant(rival) {
		return
	}
	r.await(r.leases(0.15), func() bool { return a.phase == finished })
	r.observe(a, rival)
	r.release(a)
	limit := r.leases(0.25)
	if r.traits.Background {
		limit = r.leases(3)
	}
	r.await(limit, func() bool { return a.phase != releasing || !r.relies(rival) })
}

// probe lets C try while B holds. If A has harmed B's grant, C acquires beside B.
func (r *run) probe(a, b *client) {
	if len(r.clients) < 3 || b.grant == nil {
		return
	}
	c := r.clients[2]
	r.acquire(c, acquiring)
	inTime := r.awaitAttempt(c, b, nil)
	r.observe(b, c)
	// If A shared the lock, watching that has used up B's time, and is a violation anyway.
	if !inTime && a.cpuWaitBefore == nil {
		r.inconclusive = "B stopped relying on the lock before C had tried to acquire it"
	}
}

// awaitAttempt waits until a client has acquired or has settled down to waiting, or stop
// holds. It reports whether the client's request left while the holder relied on the lock.
func (r *run) awaitAttempt(c, holder *client, stop func() bool) (inTime bool) {
	var sent time.Duration // the latest new kind of request; it may block without a response
	seen := len(c.exchanges)
	r.await(r.patience(), func() bool {
		if !r.relies(holder) || stop != nil && stop() {
			return true
		}
		for ; seen < len(c.exchanges); seen++ {
			if c.exchanges[seen].number > 0 {
				sent, inTime = r.now(), true
			}
		}
		return !c.acquires() || inTime && r.now() > max(sent, c.answered)+r.leases(0.15)
	})
	return inTime
}

// observe waits while two clients rely on the lock, up to the observation time.
func (r *run) observe(x, y *client) {
	r.await(max(x.workFrom, y.workFrom)+r.observation()-r.now(), func() bool { return !r.relies(x) || !r.relies(y) })
}

func (r *run) awaitGrant(c *client) bool {
	return r.awaitCall(c, func() bool { return !c.acquires() }) && c.grant != nil
}

// awaitCall waits for done, and records a stuck call if no client makes progress. Given
// nil, it blames a waiter that had no fault, or else any client that is in a call.
func (r *run) awaitCall(c *client, done func() bool) bool {
	if r.stuck != nil || !r.await(never, func() bool { return done() || r.now() > r.progress+r.patience() }) {
		return false
	}
	if done() {
		return true
	}
	if c == nil {
		i := slices.IndexFunc(r.clients[1:], (*client).acquires) + 1
		if i == 0 {
			i = slices.IndexFunc(r.clients, (*client).busy)
		}
		c = r.clients[i]
	}
	r.stuck = r.log(c, blocked, fmt.Sprintf("%s has not printed %s after %v without a fault or a holder", c.name, c.expected(), r.patience()))
	return false
}

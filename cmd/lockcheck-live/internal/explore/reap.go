package explore

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// An operator, a cleanup job or an eviction can delete the key of a lock that is held. Two holders
// may follow for any lock, so this file judges only whether the old holder's release frees the
// new holder's lock.

// holderReaped deletes A's keys on every server, as soon as it has acquired.
var holderReaped = Schedule{phase: holding, fault: reap}

// recordHeldKeys notes the keys with a TTL that exist while a client holds the lock.
func (r *run) recordHeldKeys(c *client) {
	if !r.selects(holderReaped) || !r.awaitGrant(c) {
		return
	}
	var servers []map[string]time.Time
	r.operate(func() (err error) {
		servers, err = r.keys(c.lock)
		return err
	})
	for _, keys := range servers {
		for name, expiry := range keys {
			if time.Until(expiry) < persistent {
				c.heldKeys = append(c.heldKeys, name)
			}
		}
	}
	if !r.relies(c) {
		r.inconclusive = c.name + " stopped relying on the lock before the test had read its keys; use a longer --lease or fewer --jobs"
	}
}

// lockKeys returns the keys that stand for the lock, given a run of handover. They have the same
// name under both holders, unlike a holder's note about itself.
func (t *tester) lockKeys(handover *run) []string {
	var common []string
	for _, name := range handover.client("A").heldKeys {
		if slices.Contains(handover.client("B").heldKeys, name) && !slices.Contains(common, name) {
			common = append(common, name)
		}
	}
	slices.Sort(common)

	// A counter survives, as in the models. Otherwise a correct lock whose owner is its token
	// would give both holders the same one.
	outlivesRelease := func(name string) bool { return slices.Contains(t.traits.otherKeys, name) }
	if own := slices.DeleteFunc(slices.Clone(common), outlivesRelease); len(own) > 0 {
		return own
	}
	return common
}

// playReap deletes A's keys, lets B acquire and A release, and then lets C try beside B.
// It waits for no call to return, because that release may fail in any way.
func (r *run) playReap(a, b *client) {
	r.acquire(a, acquiring)
	if !r.awaitGrant(a) {
		return
	}
	if len(r.traits.lockKeys) == 0 {
		r.unreached = true
		return
	}
	r.operate(func() error { return r.deleteKeys(a.lock) })

	// Once A's lease is over, its other keys have expired too, and its release shows nothing.
	leaseEnd := r.leaseStart(a) + r.leases(0.9)
	tooLate := func(at time.Duration) bool { return at > leaseEnd && !r.traits.Background }
	const late = "A's lease ended before it could release a lock that B held; use a longer --lease or fewer --jobs"

	r.acquire(b, acquiring)
	r.await(r.patience(), func() bool { return r.hasAttempted(b) })
	if tooLate(r.now()) && b.grant != nil {
		r.inconclusive = late
		return
	}
	r.await(leaseEnd-r.now(), func() bool { return !b.acquires() })
	if b.acquires() && slices.ContainsFunc(b.exchanges, r.overdue) { // the server is starved
		r.inconclusive = late
		return
	}
	if b.grant == nil || a.phase != holding {
		r.unreached = true
		return
	}

	r.release(a)
	r.awaitRelease(a, b)
	if tooLate(r.releaseTime(a)) {
		r.inconclusive = late
	}
	r.probe(a, b)
}

// leaseStart returns a time at which a holder's first lease had not begun yet.
func (r *run) leaseStart(c *client) time.Duration {
	start := r.firstRequest(c.name)
	if c.traits.Validity { // a slow call may end with a renewal
		start = max(start, min(c.grant.until-r.Lease, c.grant.at))
	}
	return start
}

// releaseTime returns by when a server had run the first request of a client's release. If the
// client has sent none, it is when it was told to release.
func (r *run) releaseTime(c *client) time.Duration {
	for _, x := range c.exchanges {
		if x.phase == releasing && x.novel() {
			return max(x.sent, x.answered)
		}
	}
	return r.find(c.name, toldRelease).at
}

func (r *run) deleteKeys(lock string) error {
	var keys []string
	for _, name := range r.traits.lockKeys {
		keys = append(keys, strings.ReplaceAll(name, lockMark, lock))
	}
	for node := range r.Upstreams {
		if err := r.Servers.Delete(r.ctx, node, keys); err != nil {
			return fmt.Errorf("%s does not delete the lock's key: %w", r.ServerName(node), err)
		}
	}
	return nil
}

// describeReap is the text of the fault's step.
func (r *run) describeReap() string {
	words := r.newWording()
	var names []string
	for _, name := range r.traits.lockKeys {
		names = append(names, words.readable([]byte(name), shortText))
	}
	if len(names) == 1 {
		return fmt.Sprintf("A's key %s is deleted on %s", names[0], r.serverNames(0))
	}
	return fmt.Sprintf("A's keys %s are deleted on %s", strings.Join(names, ", "), r.serverNames(0))
}

// checkReap finds that C has acquired beside B. It ignores A's hold.
func (r *run) checkReap(f *findings) {
	others := slices.DeleteFunc(spans(r.events), func(s span) bool { return s.from.client == "A" })
	r.checkOverlaps(f, others)

	// An overlap that cannot be blamed on A may be the expiry of B's lease, which other schedules judge.
	if f.violations[MutualExclusion] != nil || f.doubts[MutualExclusion] != "" {
		delete(f.violations, MutualExclusion)
		delete(f.doubts, MutualExclusion)
		f.doubt(NoWrongRelease, "C acquired beside B when B's lease may have expired")
	}
}

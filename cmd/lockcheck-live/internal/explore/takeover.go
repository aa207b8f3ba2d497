package explore

import (
	"slices"
	"syscall"
	"time"
)

// rivalOutcome is how C's first attempt ends while A's takeover is delayed.
type rivalOutcome int

const (
	rivalAcquired  rivalOutcome = iota + 1
	rivalWaits                  // it has not begun a takeover, and sleeps or polls
	rivalRetries                // it has begun one without acquiring
	rivalBlocked                // the server does not respond, as when A has locked the row
	rivalCameFirst              // it acquired before the delay could start
)

// playTakeover kills holder B, and lets C take the lock in the middle of A's takeover.
// If A then acts on what it had read before, it acquires beside C.
func (r *run) playTakeover(a, b, c *client) {
	r.acquire(b, acquiring)
	if !r.awaitGrant(b) {
		return
	}
	r.log(b, crashed, "B is killed with SIGKILL").fault = crash
	r.enter(b, finished)
	b.process.Signal(syscall.SIGKILL)

	r.acquire(a, waiting)
	if r.schedule.phase == takingOverJointly { // A's wait starts first, so that it ends first
		r.awaitSettled(a, r.leases(0.05), r.network.hit)
		r.acquire(c, acquiring)
	}
	r.awaitCall(a, func() bool { return r.network.hit() || !a.acquires() || c.grant != nil })
	switch {
	case r.network.hit() && r.schedule.phase == takingOverLate:
		r.playLateOvertaking(b, c, r.clients[3])
	case r.network.hit():
		r.playOvertaking(a, c)
	case c.grant != nil:
		r.rival = rivalCameFirst
	}
}

// playLateOvertaking lets C take over once the lease in A's delayed request has expired, and
// then delivers that request. If it replaces C's expiry time, D acquires beside C. Each step
// waits for the one before, and D has all of C's lease, so load can only make A's lease older.
// If a step does not happen, the run has tested nothing and does not count.
func (r *run) playLateOvertaking(b, c, d *client) {
	// A's wait for B's lease shows how long a waiter respects one, with any grace period.
	respected := max(r.Lease, r.network.began.at-b.grant.at)
	r.sleep(respected + r.leases(0.1))

	r.acquire(c, acquiring)
	r.await(r.leases(takeoverLeases), func() bool { return !c.acquires() })
	if c.grant == nil { // A may have locked the record, but a starved server looks the same
		r.unreached = true
		return
	}
	r.rival = rivalAcquired

	r.deliverTargets()
	r.await(r.Lease, func() bool { return r.network.targetsAnswered() || !r.relies(c) })
	if !r.network.targetsAnswered() {
		r.unreached = true
		return
	}

	r.acquire(d, acquiring)
	inTime := r.awaitAttempt(d, c, nil)
	if !inTime && !c.lost {
		r.inconclusive = lateProbe(c, d)
	}

	// The shortened lease may not have ended at D's first attempt.
	r.await(r.Lease, func() bool { return !d.acquires() || !r.relies(c) })
	r.observe(c, d)
}

// playOvertaking lets C try while A is delayed, and then lets A go on.
func (r *run) playOvertaking(a, c *client) {
	began := r.network.began.at
	cpuWaitBefore := a.process.CPUWait() + c.process.CPUWait()
	loadDelay := func() time.Duration { return a.process.CPUWait() + c.process.CPUWait() - cpuWaitBefore + r.lag }

	r.acquire(c, acquiring)
	var tried time.Duration
	r.rival, tried = r.awaitRival(c)
	r.checkRivalInTime(tried-began, loadDelay())
	if r.rival != rivalBlocked { // a later attempt may succeed, once what A has written expires
		r.await(r.leases(takeoverLeases), func() bool { return !c.acquires() || a.grant != nil })
	}

	overtaken := c.grant != nil && a.acquires()
	resumed := r.now()
	r.heal()
	if overtaken {
		a.activity.restart(resumed)
		inTime := r.awaitAttempt(a, c, nil)
		// A starved client can time out although the response has arrived.
		mayHaveTimedOut := r.rival == rivalAcquired && a.grant == nil && a.lastClose > resumed && loadDelay() > r.leases(0.2)
		missedHold := !inTime && !c.lost
		if missedHold || mayHaveTimedOut {
			r.inconclusive = "A was too slow to finish its takeover while C held the lock; use a longer --lease or fewer --jobs"
		}
	}

	// If the late request has freed the lock, that shows only at the waiter's next attempt.
	r.await(r.Lease, func() bool { return !a.acquires() && !c.acquires() })
	r.observe(a, c)
}

// awaitRival waits for the outcome of C's attempt, and returns when the attempt ended.
func (r *run) awaitRival(c *client) (rivalOutcome, time.Duration) {
	unanswered := func() bool { return slices.ContainsFunc(c.exchanges, (*exchange).pending) }
	takesOver := func(x *exchange) bool { return hasShape(r.reference[takingOver], x.shape) }

	c.activity.restart(r.now())
	ended := r.await(r.leases(takeoverLeases), func() bool {
		quiet := r.leases(0.15) + r.traits.printDelay
		if unanswered() { // the server may only be slow
			quiet = r.leases(0.5)
		}
		return !c.acquires() || slices.ContainsFunc(c.exchanges, r.isRivalAttempt) && r.settled(c, quiet)
	})
	switch {
	case c.grant != nil:
		return rivalAcquired, c.grant.at
	case unanswered():
		return rivalBlocked, c.activity.since
	case !ended:
		return rivalWaits, r.now()
	case slices.ContainsFunc(c.exchanges, takesOver):
		return rivalRetries, c.activity.since
	}
	return rivalWaits, c.activity.since
}

// isRivalAttempt reports whether a request of C competes with A's takeover.
func (r *run) isRivalAttempt(x *exchange) bool {
	// A has changed nothing yet, so a C that only polls has not watched for long enough.
	if r.schedule == (Schedule{phase: takingOverJointly, exchange: 1, fault: delayRequest}) {
		return x.shape == r.network.shape
	}
	return x.sent >= r.network.began.at && !x.handshake && !x.periodic()
}

// checkRivalInTime rejects a run in which C's attempt outlasted A's timeout, or much of its
// validity. A then starts again, so a broken takeover would pass.
func (r *run) checkRivalInTime(took, loadDelay time.Duration) {
	limit := r.leases(0.5)
	if r.network.gaveUp > 0 {
		limit = min(limit, r.network.gaveUp)
	}
	switch {
	case took <= limit:
	case loadDelay > limit/2:
		r.inconclusive = "load kept C from trying during A's takeover; use a longer --lease or fewer --jobs"
	default:
		r.unreached = true
	}
}

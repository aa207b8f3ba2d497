package explore

import (
	"slices"
	"time"
)

// activity tells a client that has nothing left to do from one that load keeps from doing
// it. Waiting for a fixed time would let a starved client hide a bug.
type activity struct {
	since   time.Duration // the client's latest new request, or the response to it
	polls   int           // repeated requests since then
	asleep  time.Duration // since then, as far as it was sampled
	sampled time.Duration
}

func (a *activity) restart(now time.Duration) { *a = activity{since: now, sampled: now} }

// settled reports whether a client has only slept or polled for the time quiet.
func (r *run) settled(c *client, quiet time.Duration) bool {
	a, interval := &c.activity, max(tick, r.leases(0.02))
	if a.polls >= 2*len(r.Upstreams) && r.now() > a.since+quiet {
		return true
	}
	if gap := r.now() - a.sampled; gap >= interval {
		if !c.process.Busy() {
			a.asleep += min(gap, 2*interval)
		}
		a.sampled = r.now()
	}
	return a.asleep >= quiet
}

// awaitSettled waits until stop holds or a client has settled.
func (r *run) awaitSettled(c *client, quiet time.Duration, stop func() bool) {
	c.activity.restart(r.now())
	r.await(r.patience()+quiet, func() bool { return stop() || r.settled(c, quiet) })
}

// awaitAttempt waits until a client has acquired or has settled down to waiting, and
// reports whether that happened while the holder relied on the lock. It also returns if stop holds.
func (r *run) awaitAttempt(c, holder *client, stop func() bool) (inTime bool) {
	r.await(r.patience(), func() bool {
		if !r.relies(holder) || stop != nil && stop() {
			return true
		}
		inTime = r.hasAttempted(c)
		return inTime
	})
	return inTime
}

// hasAttempted reports whether a client has acquired, or has settled down to waiting.
func (r *run) hasAttempted(c *client) bool {
	quiet := r.leases(0.15) + r.traits.printDelay
	if slices.ContainsFunc(c.exchanges, r.overdue) {
		quiet += r.leases(0.15)
	}
	return !c.acquires() || slices.ContainsFunc(c.exchanges, (*exchange).novel) && r.settled(c, quiet)
}

// overdue reports whether a waiter's request has no response, although it does not
// usually block. The server may be starved too.
func (r *run) overdue(x *exchange) bool {
	prompt := func(p point) bool { return p.shape == x.shape && !p.blocks }
	return x.pending() && (slices.ContainsFunc(r.reference[waiting], prompt) || hasShape(r.reference[takingOver], x.shape))
}

package explore

import (
	"fmt"
	"slices"
	"time"
)

// play directs the clients through the run's schedule.
func (r *run) play() {
	a, b := r.clients[0], r.clients[min(1, len(r.clients)-1)]
	switch s := r.schedule; {
	case s.MinorityDown():
		r.playMinorityDown(a)
	case s.workload == solo:
		r.playSolo(a, b)
		return
	case s.Reaps():
		r.playReap(a, b)
		return
	case s.workload == handover:
		r.acquire(a, acquiring)
		r.awaitGrant(a)
		r.recordHeldKeys(a)
		r.release(a)
		r.awaitCall(a, func() bool { return a.phase == finished })
		r.acquire(b, acquiring)
		r.recordHeldKeys(b)
	case s.workload == contended || s.phase == waiting:
		r.playWaiter(a, b)
	case s.inTakeover():
		r.playTakeover(a, b, r.clients[2])
	case s.fault == "":
		r.acquire(a, acquiring)
		r.awaitGrant(a)
		r.acquire(b, acquiring)
		r.awaitGrant(b)
		r.observe(a, b)
	default:
		r.acquire(a, acquiring)
		r.awaitCall(a, func() bool { return r.network.hit() || a.phase == finished })
		r.playHolder(a, b)
	}
	r.heal()
	r.network.over, r.windsDown = true, true
	r.awaitCall(nil, func() bool { return !slices.ContainsFunc(r.clients, (*client).busy) })
}

// playMinorityDown lets A acquire a free lock without some servers. To exit instead is
// as bad as to wait for them.
func (r *run) playMinorityDown(a *client) {
	r.acquire(a, acquiring)
	r.inject(nil) // before any of A's traffic is handled
	if !r.awaitGrant(a) && r.stuck == nil {
		r.stuck = r.find(a.name, exited)
	}
}

// playHolder plays the rest of a schedule whose fault hits A as it acquires, holds or releases.
func (r *run) playHolder(a, b *client) {
	switch s := r.schedule; {
	case !r.network.hit():
	case s.ServerFault() != "":
		r.playServerFault(a, b)
	case s.outlastsHold:
		r.playPassingRival(a, b)
	default:
		r.awaitRound(a)
		r.playFault(a, b)
		r.probe(a, b)
	}
}

// awaitRound lets A send the fault's request to the other servers too. If B raced it
// there, the same schedule would play differently each time.
func (r *run) awaitRound(a *client) {
	r.awaitSettled(a, r.leases(0.04), func() bool {
		return r.schedule.exchange == 0 || r.sentToAllServers() || a.paused || a.phase == finished
	})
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
	case r.traits.Background && (c != r.clients[0] || r.network.active || r.network.hit() && r.schedule.outlastsHold):
		return never
	case r.traits.Background && r.network.hit(): // long enough to expire if the fault stopped the renewals
		return max(c.workFrom, r.network.began.at) + r.leases(1.5)
	case r.traits.Background && r.schedule.phase == releasing && !c.betweenRenewals(r.now(), r.pointOf(r.schedule).shape):
		return c.grant.at + r.leases(2.5)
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
	switch {
	case !r.network.hit():
		r.observe(a, b)
		return
	case r.schedule.outlastsHold: // no third client comes, whose release would wake A
		r.dismiss(b)
		r.heal()
		r.awaitGrant(a)
		return
	case r.schedule.outlastsWait:
		r.playLateRequest(a, b, r.clients[2])
		return
	}
	// If A harms B's grant as it handles the fault, A or C acquires beside B.
	c, holds := r.clients[2], r.relies(b)
	r.acquire(c, acquiring)
	if f := r.schedule.fault; f.kind() == "loss" || f.failsAtOnce() {
		r.awaitSettled(a, r.leases(0.1), func() bool { return !a.acquires() || !r.relies(b) })
		c.activity.restart(r.now())
	}
	if !r.awaitAttempt(c, b, nil) && holds {
		r.inconclusive = lateProbe(b, c)
	}
	r.observe(b, c)
	r.observe(b, a)
	r.release(b)
	r.playFault(a, c)
}

// playLateRequest delivers a waiter's request once it has acquired without it. If the
// request harms A's own grant, C acquires beside A.
func (r *run) playLateRequest(a, b, c *client) {
	r.dismiss(b)
	r.await(r.leases(takeoverLeases), func() bool {
		return !a.acquires() || r.network.gaveUp == 0 && r.now() > r.network.began.at+r.leases(1.2)
	})
	r.heal()
	if a.grant == nil { // it waits for the response, so nothing overtakes the request
		return
	}
	r.unreached = !r.hasTimeLeft(a)
	if r.unreached {
		return
	}
	r.acquire(c, acquiring)
	if !r.awaitAttempt(c, a, nil) {
		r.inconclusive = lateProbe(a, c)
	}
	r.observe(a, c)
}

// dismiss makes a holder release while a fault lasts. Its release may have to wait for a
// transaction that the fault keeps open.
func (r *run) dismiss(c *client) {
	r.release(c)
	r.awaitSettled(c, r.Lease, func() bool { return c.phase == finished })
}

// awaitTakeover waits, while a fault lasts, for the rival to acquire.
func (r *run) awaitTakeover(a, rival *client) bool {
	limit := r.leases(takeoverLeases)
	s := r.schedule
	hitsMinority := s.nodes != 0 && 2*len(s.nodes.members()) < len(r.Upstreams)
	if hitsMinority && s.fault != pause && s.then == "" {
		limit /= 2 // A may well keep the lock without a minority
	}
	acquired := r.await(limit, func() bool { return rival.grant != nil })
	if !a.paused {
		r.observe(a, rival)
	}
	return acquired
}

// takeoverLeases is the longest that a fault waits for the rival to acquire.
const takeoverLeases = 3

// playFault brings in the rival, lets the fault last until it has acquired, and lets A
// act on what it missed.
func (r *run) playFault(a, rival *client) {
	if r.schedule.fault == reset && r.retriesSlowly() { // its only attempt must not overtake the reset
		r.sleep(r.leases(0.05))
	}
	r.acquire(rival, acquiring)
	if s := r.schedule; r.network.active {
		if s.duration > 0 {
			r.sleep(r.network.began.at + s.duration - r.now())
			r.endDelay()
		}
		if s.then == refuse { // A's retry ends it
			r.await(r.leases(0.2), func() bool { return !r.network.active })
		}
		if r.leavesLeaseToExpire() && r.sendPunctualRival(a, rival) {
			return
		}
		if r.leavesLeaseToExpire() && s.duration > 0 {
			r.awaitPromptTakeover(a, rival)
		}
		if s.duration == 0 || s.then == partition {
			r.awaitTakeover(a, rival)
		}
	}
	r.heal()
	if !r.awaitGrant(rival) {
		return
	}
	r.awaitSettled(a, r.leases(0.15), func() bool { return a.phase == finished || !r.relies(rival) })
	r.observe(a, rival)
	r.release(a)
	r.awaitRelease(a, rival)
}

// awaitRelease waits for A's release, as long as it could harm the rival's grant.
func (r *run) awaitRelease(a, rival *client) {
	limit := r.leases(0.25)
	if r.traits.Background {
		limit = r.leases(3)
	}
	r.awaitSettled(a, limit, func() bool { return a.phase != releasing || !r.relies(rival) })
}

// playPassingRival lets B acquire and release before A's fault ends. A must notice that,
// although the lock is free again.
func (r *run) playPassingRival(a, b *client) {
	r.acquire(b, acquiring)
	if !r.awaitTakeover(a, b) {
		return
	}
	r.dismiss(b)
	if a.paused && a.traits.Explicit { // as if it had paused between its check and its call
		r.renew(a)
	}
	r.heal()
	r.awaitCall(a, func() bool { return a.phase == holding || a.phase == finished })
	if r.schedule.phase != acquiring {
		r.awaitSettled(a, r.observation(), func() bool { return a.phase != holding })
	}
	if len(r.clients) > 2 {
		r.acquire(r.clients[2], acquiring)
	}
}

// playServerFault makes a server forget A's lock, and lets B try.
func (r *run) playServerFault(a, b *client) {
	f, node := r.schedule.serverFault()
	if r.schedule.then != "" {
		r.await(r.leases(takeoverLeases), func() bool { return !a.acquires() })
		r.unreached = !r.hasTimeLeft(a)
		if r.unreached {
			return
		}
		r.network.second = r.logFault(f, r.schedule.thenNodes, nil)
	}
	if f == restart {
		r.operate(func() error { return r.Servers.Restart(node) })
	} else {
		r.operate(func() error { return r.Servers.StepClock(node, r.jump()) })
		defer r.operate(func() error { return r.Servers.StepClock(node, -r.jump()) })
	}
	r.acquire(b, acquiring)
	if !r.awaitAttempt(b, a, nil) {
		r.inconclusive = "A stopped relying on the lock before B had tried to acquire it; use a longer --lease"
	}
	r.observe(a, b)
}

// hasTimeLeft reports whether a rival can try to acquire while a client relies on the lock.
func (r *run) hasTimeLeft(c *client) bool { return r.relies(c) && c.until >= r.now()+r.leases(0.4) }

// operate acts on a server while the run goes on handling traffic.
func (r *run) operate(action func() error) {
	done := make(chan error, 1)
	go func() { done <- action() }()
	r.await(never, func() bool { return len(done) > 0 })
	if err := <-done; r.err == nil {
		r.err = err
	}
}

func lateProbe(holder, rival *client) string {
	return holder.name + " stopped relying on the lock before " + rival.name + " had tried to acquire it" + relieveLoad
}

// probe lets C try while B holds. If A has harmed B's grant, C acquires beside B.
func (r *run) probe(a, b *client) {
	if len(r.clients) < 3 || r.clients[2].phase != idle || b.grant == nil {
		return
	}
	c := r.clients[2]
	r.acquire(c, acquiring)
	if !r.awaitAttempt(c, b, nil) {
		r.inconclusive = lateProbe(b, c)
	}
	r.observe(b, c)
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
	r.stuck = r.log(c, blocked, fmt.Sprintf("%s has not printed %s after %v, although nobody holds the lock", c.name, c.expected(), r.patience()))
	return false
}

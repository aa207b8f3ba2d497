package locksim

import (
	"fmt"
	"slices"
)

// lateTakeoverLimit is what the races miss, because the rival retries as soon as a request is
// delayed. A record with Expires needs no such schedule: any change to another's lease is a violation.
const lateTakeoverLimit = "a late request that shortens the lease of a waiter that took over much later, " +
	"as GETSET can if the value holds the expiry time; lockcheck-live tries that"

// takeoverRaces runs the schedules in which A and B compete for a dead holder's lock. In the
// other workloads a crash leaves only one waiter, so even a blind overwrite would pass.
func (e *explorer) takeoverRaces() {
	for seed := 1; seed <= e.options.Seeds; seed++ {
		base := schedule{seed: seed, workload: deadHolder}
		w := e.run(base)
		if w == nil {
			return
		}
		e.record(base, w)
		e.takeoverRace = true
		if !w.takeover {
			e.notePartial(base, "neither waiter acquired")
		} else if e.options.delaysTakeovers() {
			e.delayTakeover(w)
		}
	}
}

// delayTakeover delays each request of a finished run up to the first waiter's success.
func (e *explorer) delayTakeover(w *World) {
	success := slices.IndexFunc(w.points, func(p point) bool { return p.phase != waiting })
	for i, p := range w.points[:max(0, success)] {
		// The last attempt may look like the earlier ones, but it finds the lease expired.
		inLastAttempt := p.at == w.points[success].at
		if p.repeat && !inLastAttempt {
			continue
		}
		for _, c := range w.faultsAt(i) {
			if c.kind == Delay {
				e.visit(w.schedule.then(c, p.hash), 0, 0)
			}
		}
	}
}

// playDeadHolder lets C acquire and crash, and then starts the two rivals.
func (w *World) playDeadHolder(newLock func(*Client) Lock) {
	a, b, c := w.addClient(newLock), w.addClient(newLock), w.addClient(newLock)
	w.runUntil(func() bool { return c.phase != waiting })
	if c.phase == waiting {
		return
	}
	c.phase, c.believes = crashed, false
	w.log(&event{client: c, label: string(Crash), fault: Crash, key: true, text: "C crashes with the lock"})

	a.interrupt()
	b.interrupt()
	w.runUntil(w.rivalsAreDone)
	w.checkWaitersRecover()
	w.takeover = a.phase != waiting || b.phase != waiting
	if w.takeover { // otherwise they may wait for a release, and no new client comes to send one
		w.awaitCalls()
	}
}

// checkWaitersRecover gives the waiters the further time that a new client gets in the other
// workloads. If one of them keeps trying in vain, the lock is stuck.
func (w *World) checkWaitersRecover() {
	before := len(w.points)
	w.runUntil(w.rivalsAreDone)
	for _, p := range w.points[before:] {
		if c := p.client; c.phase == waiting {
			w.note(c, "stuck", fmt.Sprintf("%s keeps trying, but has not acquired the lock after %d leases", c.Name, 2*patienceLeases))
			w.violate(Recoverable)
			return
		}
	}
}

// hurryRival makes the other waiter retry at once, before a delayed request of c times out.
func (w *World) hurryRival(c *Client) {
	if rival := w.clients[1-c.index]; rival.phase == waiting {
		rival.interrupt()
	}
}

// delaysTakeovers reports whether a delay may follow the holder's crash.
func (o settings) delaysTakeovers() bool { return !o.oneFault && slices.Contains(o.Kinds, Delay) }

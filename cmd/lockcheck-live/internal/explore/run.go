package explore

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"time"
)

// run is one execution of a schedule, with its own lock and processes. One goroutine
// handles all that happens in it, so its events have one order.
type run struct {
	*tester
	ctx      context.Context
	schedule Schedule
	matching matching
	inbox    chan func()
	closed   chan struct{}
	start    time.Time
	clients  []*client // A, which suffers the fault, then B, C and D
	events   []*event
	network  network
	claims   []claim
	ttls     []keyTTL
	losses   []loss
	rival    rivalOutcome // in a schedule of a takeover; 0 until C has tried

	otherKeys []string // see learnOtherKeys

	exitedInAcquire bool // a client did, so the code that follows its error has not run

	progress  time.Duration // when a client last changed its phase, or the fault ended
	turnBegan time.Duration // of the loop in await
	windsDown bool          // holders release at once
	lag       time.Duration // the longest time for which this goroutine was not run

	err          error  // ends the whole test
	failure      error  // the command failed without a fault, which load can cause too
	inconclusive string // why the run shows less than it should
	stall        string // the first sign that a server was slow, or that a request timed out without a fault
	unreached    bool   // A did not get into the state that the second fault or the rival needs
	stuck        *event // a call that did not return
}

// never is later than any time of a run.
const never = time.Duration(1 << 60)

const (
	tick      = 10 * time.Millisecond
	maxEvents = 200_000
)

func (r *run) now() time.Duration { return time.Since(r.start) }

// leases returns a multiple of the lease.
func (t *tester) leases(n float64) time.Duration { return time.Duration(n * float64(t.Lease)) }

// patience is how long a call may take once nothing stands in its way. Reconnecting
// takes seconds with some libraries, whatever the lease.
func (t *tester) patience() time.Duration { return max(t.leases(5), 10*time.Second) }

func (r *run) disturbed() bool { return r.lag > r.leases(tolerableStall) }

func (r *run) aborted() bool { return r.err != nil || r.failure != nil }

// post hands work to the run's goroutine.
func (r *run) post(work func()) {
	select {
	case r.inbox <- work:
	case <-r.closed:
	}
}

// await handles events until done holds, and reports whether that happened in time.
func (r *run) await(timeout time.Duration, done func() bool) bool {
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for deadline := r.now() + timeout; !r.aborted(); {
		last := r.now()
		r.turnBegan = last
		if done() {
			return true
		}
		if last >= deadline {
			return false
		}
		select {
		case work := <-r.inbox:
			work()
		case <-ticker.C:
		case <-r.ctx.Done():
			r.err = context.Cause(r.ctx)
		}
		for _, c := range r.clients {
			r.work(c)
		}
		r.lag = max(r.lag, r.now()-last-tick)
	}
	return false
}

func (r *run) sleep(d time.Duration) { r.await(d, func() bool { return false }) }

// hang is a failure that is not worth waiting for again.
type hang struct{ message string }

func (h *hang) Error() string { return h.message }

func (r *run) fail(err error) {
	if !r.aborted() {
		r.failure = err
	}
}

func newLockName() string { return "lockcheck" + strings.ToLower(rand.Text()[:12]) }

// execute runs a schedule, once a slot of playing is free, and leaves no process behind.
func (t *tester) execute(ctx context.Context, s Schedule, m matching, playing chan struct{}) *run {
	if s.inTakeover() && t.forTakeovers != nil {
		t = t.forTakeovers
	}
	if s.lease > 0 {
		own := *t
		own.Lease, t = s.lease, &own
	}
	r := &run{tester: t, ctx: ctx, schedule: s, matching: m, inbox: make(chan func(), 64), closed: make(chan struct{}), start: time.Now()}
	defer func() {
		close(r.closed)
		r.blameLease()
		for _, c := range r.clients {
			r.stopClient(c)
		}
	}()
	r.spawn(t.locks(s))
	if !r.take(playing) {
		return r
	}
	defer func() { <-playing }()
	r.lag = 0
	r.stall = ""
	r.play()
	for _, c := range r.clients {
		r.log(c, ended, "")
	}
	r.discardIfStepped(time.Now().Round(0).Sub(r.start.Round(0)) - r.now())
	return r
}

// discardIfStepped drops the evidence of a run during which the wall clock gained step on the
// monotonic one, because a command computes its validity from the wall clock.
func (r *run) discardIfStepped(step time.Duration) {
	if step.Abs() > r.leases(0.02)+r.lag {
		r.events = nil
		r.claims = nil
		r.ttls = nil
		r.losses = nil
		r.stuck = nil
		r.fail(errors.New("the system clock was stepped"))
	}
}

// blameLease turns each way in which a command can refuse a schedule's own lease into a
// failure of the run, so that it neither ends the test nor counts as a violation.
func (r *run) blameLease() {
	if r.schedule.lease == 0 || r.ctx.Err() != nil {
		return
	}
	switch {
	case r.aborted():
		r.failure, r.err = cmp.Or(r.failure, r.err), nil
	case r.clients[0].grant == nil:
		r.stuck = nil
		r.fail(errors.New("the command did not acquire a free lock"))
	case r.schedule.workload == longHold && r.traits.Explicit && !r.clients[0].hasRenewed:
		r.fail(errors.New("the command did not renew its lock"))
	}
}

// locks returns the lock of each client that a schedule needs.
func (t *tester) locks(s Schedule) []string {
	lock := newLockName()
	switch {
	case s.workload == solo:
		return []string{lock, newLockName()}
	case s.MinorityDown():
		return []string{lock}
	case s.phase == takingOverLate:
		return []string{lock, lock, lock, lock}
	case s.outlastsHold && s.phase == releasing: // C's token shows what the late release did
	case s.fault.kind() == "partition" && s.duration > 0 && s.phase != waiting, s.then == refuse: // it uses up B's lease
		return []string{lock, lock}
	case s.fault == "", s.outlastsHold, s.ServerFault() != "", s.fault == crash && s.phase != waiting: // a dead client harms nobody later
		return []string{lock, lock}
	}
	return []string{lock, lock, lock}
}

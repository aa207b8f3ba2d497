package explore

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// run is one execution of a schedule, with its own lock and processes. One goroutine
// handles all that happens in it, so its events have one order.
type run struct {
	*tester
	ctx      context.Context
	schedule Schedule
	inbox    chan func()
	closed   chan struct{}
	start    time.Time
	clients  []*client // A, which suffers the fault, then B and C
	events   []*event
	network  network

	progress  time.Duration // when a client last changed its phase, or the fault ended
	windsDown bool          // holders release at once
	lag       time.Duration // the longest time for which this goroutine was not run

	err          error  // ends the whole test
	failure      error  // the command failed without a fault, which load can cause too
	inconclusive string // why the run shows less than it should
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

func (r *run) disturbed() bool { return r.lag > r.leases(0.2) }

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

// spawn starts a client and waits until it is ready. Few start at a time, because that
// is where most runtimes spend their CPU time.
func (r *run) spawn(name, lock string) {
	if !r.await(never, func() bool {
		select {
		case r.startups <- struct{}{}:
			return true
		default:
			return false
		}
	}) {
		return
	}
	defer func() { <-r.startups }()
	c := &client{name: name, lock: lock, phase: starting, classifier: newClassifier(r.lexicon, lock), streams: map[*proxy.Conn]*stream{}}
	if c.tap, r.err = proxy.NewTap(r.Upstream, func(chunk proxy.Chunk) { r.post(func() { r.receive(c, chunk) }) }); r.err != nil {
		return
	}
	env := append(slices.Clip(r.Env), "LOCK_ADDR="+c.tap.Addr(), "LOCK_NAME="+lock, fmt.Sprint("LOCK_TTL_MS=", r.Lease.Milliseconds()), "PYTHONUNBUFFERED=1")
	if r.ClientEnv != nil {
		env = append(env, r.ClientEnv(c.tap.Addr())...)
	}
	var err error
	if c.process, err = command.Start(r.Command, env, func(out command.Output) { r.post(func() { r.read(c, out) }) }); err != nil {
		c.tap.Close()
		r.err = fmt.Errorf("the command does not start: %w", err)
		return
	}
	r.clients = append(r.clients, c)
	if !r.await(r.Timeout, func() bool { return c.phase != starting }) {
		r.fail(&hang{fmt.Sprintf("the command did not print ready within %v; does it flush its output? --timeout gives it longer", r.Timeout)})
	}
}

// hang is a failure that is not worth waiting for again.
type hang struct{ message string }

func (h *hang) Error() string { return h.message }

func (r *run) fail(err error) {
	if !r.aborted() {
		r.failure = err
	}
}

func newLockName() string { return "lockcheck" + strings.ToLower(rand.Text()[:12]) }

// execute runs a schedule and leaves no process behind.
func (t *tester) execute(ctx context.Context, s Schedule) *run {
	r := &run{tester: t, ctx: ctx, schedule: s, inbox: make(chan func(), 64), closed: make(chan struct{}), start: time.Now()}
	defer func() {
		close(r.closed)
		for _, c := range r.clients {
			c.process.Close()
			c.tap.Close()
		}
	}()
	lock := newLockName()
	r.spawn("A", lock)
	if s.workload == solo {
		lock = newLockName()
	}
	r.spawn("B", lock)
	if s.phase == waiting || s.fault != "" && s.fault != crash { // a dead client harms nobody later
		r.spawn("C", lock)
	}
	if r.aborted() {
		return r
	}
	r.lag = 0
	r.play()
	for _, c := range r.clients {
		r.log(c, ended, "")
	}
	// A command computes its validity from the wall clock.
	if step := time.Now().Round(0).Sub(r.start.Round(0)) - r.now(); step.Abs() > t.leases(0.02)+r.lag {
		r.events, r.stuck = nil, nil
		r.fail(errors.New("the system clock was stepped"))
	}
	return r
}

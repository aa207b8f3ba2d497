package explore

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// startCost is what the command needs before it prints ready.
type startCost struct{ cpu, sleep time.Duration }

// sleeps reports whether it pays to start other processes while one is not ready yet.
func (s startCost) sleeps() bool { return s.sleep > 100*time.Millisecond }

// lookahead returns how many runs must be starting, so that a command that sleeps before
// it is ready keeps that many jobs busy. A run plays for about two leases.
func (t *tester) lookahead(jobs int) int {
	if !t.traits.start.sleeps() {
		return 0
	}
	return int(math.Ceil(float64(jobs) * min(3, float64(t.traits.start.sleep)/float64(t.leases(2)))))
}

// take waits for a slot, which the caller must free.
func (r *run) take(slots chan struct{}) bool {
	return r.await(never, func() bool {
		select {
		case slots <- struct{}{}:
			return true
		default:
			return false
		}
	})
}

// spawn starts a client for each lock, and waits until all are ready. Few processes start
// at a time, because that is where most runtimes spend their CPU time, and one run after
// another, so that the first can play early.
func (r *run) spawn(locks []string) {
	if !r.take(r.spawning) {
		return
	}
	for i, lock := range locks {
		if r.take(r.startups) {
			r.err = r.startClient(string(rune('A'+i)), lock)
		}
	}
	<-r.spawning
	r.await(never, func() bool {
		return !slices.ContainsFunc(r.clients, func(c *client) bool { return c.phase == starting })
	})
}

// startClient passes the slot of startups that the caller has taken to the client.
func (r *run) startClient(name, lock string) error {
	c := &client{name: name, lock: lock, phase: starting, hasSlot: true, classifier: newClassifier(r.lexicon, lock), streams: map[*proxy.Conn]*stream{}}
	var addrs []string
	for node, upstream := range r.Upstreams {
		tap, err := proxy.NewTap(upstream, func(chunk proxy.Chunk) { r.post(func() { r.receive(c, node, chunk) }) })
		if err != nil {
			r.stopClient(c)
			return err
		}
		c.taps, addrs = append(c.taps, tap), append(addrs, tap.Addr())
	}
	// With several servers LOCK_ADDR is unset, so that a client of one cannot pass for a Redlock.
	env := slices.DeleteFunc(slices.Clone(r.Env), func(v string) bool { return strings.HasPrefix(v, "LOCK_ADDR=") })
	env = append(env, "LOCK_ADDRS="+strings.Join(addrs, ","), "LOCK_NAME="+lock, fmt.Sprint("LOCK_TTL_MS=", r.Lease.Milliseconds()), "PYTHONUNBUFFERED=1")
	if len(addrs) == 1 {
		env = append(env, "LOCK_ADDR="+addrs[0])
	}
	if r.ClientEnv != nil {
		env = append(env, r.ClientEnv(addrs[0])...)
	}
	process, err := command.Start(r.Command, env, func(out command.Output) { r.post(func() { r.read(c, out) }) })
	if err != nil {
		r.stopClient(c)
		return fmt.Errorf("the command does not start: %w", err)
	}
	c.process, c.started = process, r.now()
	r.clients = append(r.clients, c)
	return nil
}

// watchStart frees the slot of a starting client that sleeps. It keeps the slot for the CPU
// time of a start, which it may yet need.
func (r *run) watchStart(c *client) {
	elapsed, cost := r.now()-c.started, r.traits.start
	mayBeAsleep := cost.sleeps() && elapsed > cost.cpu
	if c.hasSlot && mayBeAsleep && !c.process.Busy() {
		r.freeSlot(c)
	}
	if elapsed > r.Timeout {
		r.fail(&hang{fmt.Sprintf("the command did not print ready within %v; does it flush its output? --timeout gives it longer", r.Timeout)})
	}
}

func (r *run) ready(c *client) {
	r.freeSlot(c)
	r.enter(c, idle)
	if r.schedule.workload != solo {
		return
	}
	if running, waiting := c.process.CPU(); running > 0 {
		c.traits.start = startCost{running, r.now() - c.started - running - waiting}
	}
}

func (r *run) freeSlot(c *client) {
	if c.hasSlot {
		c.hasSlot = false
		<-r.startups
	}
}

func (r *run) stopClient(c *client) {
	if c.process != nil {
		c.process.Close()
	}
	for _, tap := range c.taps {
		tap.Close()
	}
	r.freeSlot(c)
}

package explore

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// client is one process of the command, with its own proxy for each server.
type client struct {
	name, lock string
	process    *command.Process
	taps       []*proxy.Tap
	classifier *classifier
	streams    map[*proxy.Conn]*stream
	exchanges  []*exchange

	phase      phase
	traits     Traits
	grant      *event        // nil before it has acquired
	workFrom   time.Duration // when it acquired, was renewed on request, or resumed
	until      time.Duration
	lost       bool
	paused     bool
	hasRenewed bool
	heldKeys   []string // see recordHeldKeys
	activity   activity
	lastClose  time.Duration // of a connection, by the client

	started time.Duration
	hasSlot bool // of tester.startups

	cpuWaitBefore *time.Duration // the total when measureCPUWait first applied
	cpuWait       time.Duration  // since then

	cpuWaitAtAcquire time.Duration // the total; see watchRenewals

	stalls cpuStalls // since it was told to acquire
}

func (c *client) holds() bool { return c.phase == holding || c.phase == renewing }

func (c *client) acquires() bool { return c.phase == acquiring || c.phase == waiting }

func (c *client) names(data []byte) bool { return bytes.Contains(data, []byte(c.lock)) }

func (c *client) busy() bool { return c.phase != idle && c.phase != finished }

func (c *client) usesLock() bool { return c.phase != starting && c.busy() }

func (r *run) relies(c *client) bool { return c.holds() && !c.lost && r.now() < c.until }

func (r *run) shared(c *client) bool {
	return slices.ContainsFunc(r.clients, func(other *client) bool { return other != c && r.relies(other) })
}

func (r *run) enter(c *client, p phase) { c.phase, r.progress = p, r.now() }

func (r *run) acquire(c *client, p phase) {
	if c.phase == idle {
		r.watchRenewals(c)
		r.sampleCPU(c)
		r.log(c, toldAcquire, c.name+" is told to acquire")
		r.enter(c, p)
		c.process.Tell(command.Acquire)
	}
}

func (r *run) release(c *client) {
	if c.phase == holding {
		r.log(c, toldRelease, c.name+" is told to release")
		r.enter(c, releasing)
		c.process.Tell(command.Release)
	}
}

func (r *run) renew(c *client) {
	if c.phase == holding {
		r.log(c, toldRenew, c.name+" is told to renew")
		r.enter(c, renewing)
		c.process.Tell(command.Renew)
	}
}

// work tells a holder to renew or release when that is due.
func (r *run) work(c *client) {
	r.measureCPUWait(c)
	r.watchCPU(c)
	switch {
	case c.phase == starting:
		r.watchStart(c)
	case c.phase != holding || c.paused:
	case r.schedule.Reaps() && c == r.clients[0]: // its release must wait for B's grant
	case c.lost || r.now() >= r.endOfWork(c):
		r.release(c)
	case c.traits.Explicit && c == r.clients[0] && !c.hasRenewed && !r.network.hit() && r.relies(c) && r.now() >= c.workFrom+r.leases(0.3):
		r.renew(c)
	}
}

// measureCPUWait finds out how late load may make a client in saying that it has lost a
// lock that it shares or another has held, or in acquiring one that has been released.
func (r *run) measureCPUWait(c *client) {
	overtaken := func(other *client) bool { return other.grant != nil && other.grant.at > c.grant.at }
	shares := r.relies(c) && !c.paused && (r.shared(c) || slices.ContainsFunc(r.clients, overtaken))
	follows := r.schedule.workload == handover && c.acquires()
	if !shares && !follows {
		return
	}
	total := c.process.CPUWait()
	if c.cpuWaitBefore == nil {
		c.cpuWaitBefore = &total
	}
	c.cpuWait = max(c.cpuWait, total-*c.cpuWaitBefore)
}

// read handles a client's output.
func (r *run) read(c *client, out command.Output) {
	if out.Exit != "" {
		r.exit(c, out.Exit)
		return
	}
	m, err := command.Parse(out.Line, time.Now())
	if err == nil && c.phase != finished {
		err = r.apply(c, m)
	}
	if err != nil && r.err == nil {
		r.err = fmt.Errorf("the command printed %.60q: %w", out.Line, r.blameLauncher(c, err))
	}
}

// quietFlags keep the programs that start a command from writing to standard output.
var quietFlags = map[string]string{"npm": "--silent", "pnpm": "--silent", "yarn": "--silent", "make": "--silent", "mvn": "--quiet", "gradle": "--quiet", "gradlew": "--quiet"}

// blameLauncher explains an unexpected line that a program such as npm may have printed.
func (r *run) blameLauncher(c *client, err error) error {
	launcher := filepath.Base(r.Command[0])
	if flag := quietFlags[launcher]; flag != "" && c.phase == starting {
		return fmt.Errorf("%s writes to standard output too; run it as %[1]s %s %s", launcher, flag, strings.Join(r.Command[1:], " "))
	}
	return err
}

func (r *run) apply(c *client, m command.Message) error {
	until := never
	if !m.Until.IsZero() {
		until = m.Until.Sub(r.start)
	}
	switch {
	case m.Word == command.Ready && c.phase == starting:
		c.traits.Explicit = m.Renews
		r.ready(c)
	case m.Word == command.Acquired && c.acquires():
		c.grant = r.log(c, acquired, c.name+" has acquired")
		c.grant.until, c.grant.token = until, m.Token
		c.traits.Validity, c.traits.Tokens = until != never, m.Token != nil
		c.until, c.workFrom = until, c.grant.at
		r.enter(c, holding)
		r.checkClaim(c, c.grant, m.Until)
		if c == r.clients[0] && r.schedule.Point() == afterAcquired {
			r.inject(nil)
		}
	case m.Word == command.Renewed && c.holds():
		if c.traits.Validity && until == never {
			return errors.New("renewed needs until=MS, because acquired had it")
		}
		e := r.log(c, renewed, c.name+" has renewed")
		e.until, c.until = until, until
		r.checkClaim(c, e, m.Until)
		if c.phase == renewing {
			c.hasRenewed, c.workFrom = true, r.now()
			r.enter(c, holding)
		}
	case m.Word == command.Lost && c.holds():
		r.measureCPUWait(c)
		r.recordLoss(c, r.log(c, lost, c.name+" reports the lock lost"))
		r.network.notice(r, c)
		c.lost = true
		r.enter(c, holding)
	case m.Word == command.Released && c.phase == releasing:
		r.sampleCPU(c)
		r.log(c, released, c.name+" has released")
		r.enter(c, finished)
	case m.Word == command.Lost && c.acquires() && r.find(c.name, lostEarly) == nil:
		r.log(c, lostEarly, c.name+" prints lost before acquired, which does not count")
	case m.Word == command.Lost || m.Word == command.Renewed: // a background thread may be early or late
	default:
		return errors.New("expected " + c.expected())
	}
	return nil
}

// expected names the next line of a client.
func (c *client) expected() string {
	switch c.phase {
	case starting:
		return command.Ready
	case idle:
		return "it to wait for the line acquire"
	case holding:
		return "it to wait for the line release"
	case renewing:
		return "renewed or lost"
	case releasing:
		return command.Released
	}
	return command.Acquired
}

// exit handles the end of a process. After a fault, that is a way to handle an error.
func (r *run) exit(c *client, status string) {
	if c.phase == finished {
		return
	}
	r.log(c, exited, fmt.Sprintf("%s exits (%s)", c.name, r.hide(c.lock).Replace(status)))
	r.network.notice(r, c)
	// A release may fail once the lease is over, as it is after a long hold.
	excused := c == r.clients[0] && r.network.hit() || c.lost || c.phase == releasing && r.schedule.workload != handover
	blockedByFault := r.schedule.inTakeover() && r.network.active && slices.ContainsFunc(c.exchanges, (*exchange).pending)
	rivalGivesUp := r.schedule.Reaps() && c.name == "B" && c.acquires()
	if !excused && !blockedByFault && !rivalGivesUp {
		r.fail(fmt.Errorf("the command ended early (%s); expected %s", r.hide(c.lock).Replace(status), c.expected()))
	}
	r.exitedInAcquire = r.exitedInAcquire || c.acquires()
	r.enter(c, finished)
}

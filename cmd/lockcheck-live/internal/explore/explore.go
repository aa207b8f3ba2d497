// Package explore tests a lock client, given as a command, against a real server. It
// tries one fault at each exchange, in real time, and knows no wire protocol.
//
// A test first runs the command without faults to learn its exchanges (exchange.go)
// and plans the schedules (schedule.go). A run (run.go) plays one (workload.go) with
// up to three processes (client.go) behind proxies (network.go), and is then judged by
// the times of its events (judge.go).
package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
)

// Options describe a test.
type Options struct {
	Command   []string
	Env       []string
	ClientEnv func(addr string) []string // more variables, given a client's proxy; may be nil
	Upstream  string                     // host:port
	Server    string                     // its name in steps
	Lease     time.Duration
	Timeout   time.Duration // for the command to start, and for its first calls
	Jobs      int           // runs at a time
	Allow     []Property
	Require   []Property
	Replay    *Schedule                                               // run only this one
	Progress  func(finished, planned int, s Schedule, outcome string) // called after each run; may be nil
}

// Tolerates reports whether a violation of p leaves the test passing.
func (o *Options) Tolerates(p Property) bool {
	return slices.Contains(o.Allow, p) || p == ReleaseFrees && !slices.Contains(o.Require, p)
}

// attempts bounds the runs of a schedule that stays inconclusive, and the runs to
// confirm a violation.
const attempts = 4

type tester struct {
	Options
	lexicon  *lexicon
	traits   Traits
	startups chan struct{}

	finished, planned, retries int
}

// trial is a schedule with its latest run.
type trial struct {
	schedule Schedule
	run      *run
	judgement
	suspects map[Property]*Violation // from any of its runs
	problem  string                  // why the latest run is inconclusive, or ""
}

// Run tests a command. An error means that it could not be tested.
func Run(ctx context.Context, opt Options) (*Result, error) {
	t := &tester{Options: opt, lexicon: &lexicon{}, startups: make(chan struct{}, runtime.GOMAXPROCS(0))}
	result := &Result{Options: opt, Started: time.Now()}
	trials, undecided, err := t.explore(ctx)
	if err != nil {
		return nil, err
	}
	for _, tr := range trials {
		switch {
		case tr.missed() && tr.schedule.exchange > 1 && opt.Replay == nil:
			result.NotReached = append(result.NotReached, tr.schedule)
		case tr.problem != "":
			undecided = cmp.Or(undecided, fmt.Sprintf("schedule %v was inconclusive %d times: %s", tr.schedule, attempts, tr.problem))
		default:
			result.Ran = append(result.Ran, tr.schedule)
			if tr.takeover {
				result.Takeovers++
			}
		}
	}
	if result.Takeovers == 0 && opt.Replay == nil {
		undecided = cmp.Or(undecided, "in no schedule did a rival take the lock from its holder; does the command use LOCK_TTL_MS?")
	}
	for _, p := range Properties {
		f, err := t.decide(ctx, p, trials, undecided)
		if err != nil {
			return nil, err
		}
		result.Findings = append(result.Findings, f)
	}
	result.Traits, result.Retries, result.Elapsed = t.traits, t.retries, time.Since(result.Started)
	return result, nil
}

// explore runs the schedules. If it has to stop early, undecided says why.
func (t *tester) explore(ctx context.Context) (trials []*trial, undecided string, err error) {
	if undecided, err = t.calibrate(ctx); undecided != "" || err != nil {
		return nil, undecided, err
	}
	trials, err = t.try(ctx, Schedule{workload: plain}, Schedule{workload: contended}, Schedule{workload: handover})
	if err != nil {
		return nil, "", err
	}
	for _, tr := range trials {
		if tr.run.failure != nil && !tr.run.disturbed() {
			return nil, "", tr.run.failure
		}
		if tr.problem != "" {
			return trials, "", nil
		}
		for _, p := range []Property{MutualExclusion, Recoverable, CallsReturn} {
			if tr.violations[p] != nil {
				return trials, "no fault was tried, because " + string(p) + " is violated without one", nil
			}
		}
		for _, c := range tr.run.clients {
			t.lexicon.learn(c)
		}
	}
	exchanges := t.lexicon.distinct(trials[0].run.clients[0])
	exchanges[waiting] = t.lexicon.distinct(trials[1].run.clients[0])[waiting]
	if t.Replay != nil {
		trials, err = t.try(ctx, *t.Replay)
		return trials, "", err
	}
	faulted, err := t.try(ctx, append([]Schedule{{workload: longHold}}, plan(exchanges, t.Lease)...)...)
	if err != nil {
		return nil, "", err
	}
	// A request timeout makes the usual delays fail, so try one just below it.
	var shorter []Schedule
	for _, tr := range faulted {
		if s, timeout := tr.schedule, tr.run.network.gaveUp; s.delaysGrant() && s.duration == 0 && t.leases(0.05) < timeout && timeout < t.leases(0.6) {
			s.duration = (timeout * 7 / 10).Round(time.Millisecond)
			shorter = append(shorter, s)
		}
	}
	more, err := t.try(ctx, shorter...)
	return slices.Concat(trials, faulted, more), "", err
}

// calibrate learns the command's traits from a run on its own.
func (t *tester) calibrate(ctx context.Context) (undecided string, err error) {
	for range attempts {
		r := t.execute(ctx, Schedule{workload: solo})
		if h := (*hang)(nil); r.err != nil || errors.As(r.failure, &h) {
			return "", cmp.Or(r.err, r.failure)
		}
		undecided, err = "", r.failure
		if r.disturbed() {
			undecided, err = r.overload(), nil
		}
		if undecided != "" || err != nil {
			continue
		}
		a, b := r.clients[0], r.clients[1]
		learned := &lexicon{}
		learned.learn(a)
		learned.learn(b)
		// Runs at the same time would share the lock, and blame it for their own faults.
		if release := r.find("A", toldRelease); !learned.nameVisible && release != nil && b.grant.at > release.at {
			err = errors.New("the command does not seem to use LOCK_NAME: one lock had to wait for another")
			continue
		}
		t.lexicon, t.traits = learned, a.traits
		return "", nil
	}
	return undecided, err
}

func (r *run) overload() string {
	return fmt.Sprintf("the machine stalled the test for %s; use a longer --lease or fewer --jobs", seconds(r.lag))
}

// try runs schedules. It repeats the inconclusive ones, fewer at a time.
func (t *tester) try(ctx context.Context, schedules ...Schedule) ([]*trial, error) {
	var trials []*trial
	for _, s := range schedules {
		trials = append(trials, &trial{schedule: s, suspects: map[Property]*Violation{}})
	}
	pending := slices.Clone(trials)
	for attempt := 0; attempt < attempts && len(pending) > 0; attempt++ {
		if attempt > 0 {
			t.retries += len(pending)
		}
		if err := t.runAll(ctx, pending, max(1, t.Jobs/(attempt+1))); err != nil {
			return nil, err
		}
		pending = slices.DeleteFunc(pending, func(tr *trial) bool {
			for p := range tr.doubts {
				if !t.Tolerates(p) && !slices.ContainsFunc(trials, func(other *trial) bool { return other.suspects[p] != nil }) {
					return false
				}
			}
			return tr.problem == ""
		})
	}
	return trials, nil
}

func (t *tester) runAll(ctx context.Context, trials []*trial, jobs int) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var running sync.WaitGroup
	var mu sync.Mutex
	slots := make(chan struct{}, jobs)
	t.planned += len(trials)
	for _, tr := range trials {
		slots <- struct{}{}
		if ctx.Err() != nil {
			break
		}
		running.Go(func() {
			defer func() { <-slots }()
			r := t.execute(ctx, tr.schedule)
			if r.err != nil {
				cancel(r.err)
				return
			}
			tr.record(r)
			mu.Lock()
			defer mu.Unlock()
			if t.finished++; t.Progress != nil {
				t.Progress(t.finished, t.planned, tr.schedule, tr.outcome())
			}
		})
	}
	running.Wait()
	return context.Cause(ctx)
}

func (tr *trial) record(r *run) {
	tr.run, tr.judgement, tr.problem = r, r.judge(), r.inconclusive
	maps.Copy(tr.suspects, tr.violations)
	for _, c := range r.clients {
		if c.grant != nil && c.grant.until <= c.grant.at && (c.name != "A" || !r.network.hit()) {
			tr.problem = c.name + "'s validity had ended when it acquired; compute until anew for each attempt"
		}
	}
	switch {
	case r.disturbed():
		tr.problem = r.overload()
	case r.failure != nil:
		tr.problem = r.failure.Error()
	case r.stuck != nil && tr.schedule.fault != "" && !r.network.hit():
		tr.problem = "before the fault, " + r.stuck.text
	case tr.missed():
		tr.problem = "A did not send that request, or got no response"
	}
}

// outcome describes the latest run.
func (tr *trial) outcome() string {
	var parts []string
	for _, p := range Properties {
		if v := tr.violations[p]; v != nil {
			parts = append(parts, string(p)+": "+v.Summary)
		} else if doubt := tr.doubts[p]; doubt != "" {
			parts = append(parts, "inconclusive: "+doubt)
		}
	}
	if tr.problem != "" {
		parts = append(parts, "inconclusive: "+tr.problem)
	}
	return cmp.Or(strings.Join(parts, "; "), "no violation")
}

// missed reports whether a run that went well never came to the point of its fault.
func (tr *trial) missed() bool {
	return tr.schedule.fault != "" && !tr.run.network.hit() && !tr.run.disturbed() && tr.run.failure == nil && tr.run.stuck == nil
}

// decide confirms a violation of p by running its schedule again.
func (t *tester) decide(ctx context.Context, p Property, trials []*trial, undecided string) (Finding, error) {
	suspects := slices.DeleteFunc(slices.Clone(trials), func(tr *trial) bool { return tr.suspects[p] == nil })
	for i := 0; i < attempts && len(suspects) > 0; i++ {
		again := &trial{schedule: suspects[i%len(suspects)].schedule, suspects: map[Property]*Violation{}}
		if err := t.runAll(ctx, []*trial{again}, 1); err != nil {
			return Finding{}, err
		}
		if v := again.violations[p]; v != nil && t.Tolerates(p) {
			return Finding{Property: p, Status: Allowed, Violation: v}, nil
		} else if v != nil {
			return Finding{Property: p, Status: Violated, Violation: v}, nil
		}
	}
	var unconfirmed *Violation
	doubt := ""
	for _, tr := range trials {
		if tr.suspects[p] != nil {
			unconfirmed = tr.suspects[p]
			doubt = fmt.Sprintf("schedule %v violated %s once, but not again", tr.schedule, p)
		} else if tr.doubts[p] != "" {
			doubt = cmp.Or(doubt, fmt.Sprintf("in schedule %v, %s", tr.schedule, tr.doubts[p]))
		}
	}
	switch {
	case (p == NoStaleWrite || p == TokensRise) && !t.traits.Tokens && trials != nil:
		return Finding{Property: p, Status: NotChecked, Reason: "the command prints no token"}, nil
	case undecided != "" || doubt != "" && !t.Tolerates(p):
		return Finding{Property: p, Status: Undecided, Reason: cmp.Or(doubt, undecided), Violation: unconfirmed}, nil
	case doubt != "":
		return Finding{Property: p, Status: NotChecked, Reason: doubt}, nil
	case p == ReleaseFrees && t.Replay != nil && t.Replay.workload != handover:
		return Finding{Property: p, Status: NotChecked, Reason: "it needs the schedule " + handover}, nil
	}
	return Finding{Property: p, Status: NotFound}, nil
}

// Package pitfall finds mistakes in a model that change its verdict without showing in a
// counterexample:
//
//   - gaps.go: a step that no pause can precede;
//   - writes.go: a write that is one step with a check of the lock;
//   - restarts.go: a timer that a fault restarts by accident;
//   - expiry.go: a lease that cannot expire when the real one would;
//   - renewals.go: a renewal that succeeds when the real one would fail;
//   - properties.go: an invariant that no rule can break.
//
// They are read off the model's state graph without its clocks (graph.go), which timing
// only removes runs from, and off the variables that each rule uses (access.go).
package pitfall

import (
	"context"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// maxEdges bounds the time and memory of the analysis.
const maxEdges = 1_000_000

// Findings are the pitfalls of a model, each kind in the order of its rules.
type Findings struct {
	Inert         []Inert
	Gaps          []Gap
	CheckedWrites []CheckedWrite
	Restarts      []Restart
	LateStarts    []LateStart
	Unexpired     []Unexpired
	DeadEnds      []DeadEnd
	Unconditional []Unconditional
	Overdue       []Overdue
	// States is the number of states examined if that is not all of them, and otherwise 0.
	// A further state could close a gap.
	States int
	// Interrupted says that the context ended first, so that nothing was found.
	Interrupted bool
}

// Options describe the check whose result the findings qualify.
type Options struct {
	Safe  bool // it claims safety, so mistakes that hide runs matter
	Stuck bool // it violates a liveness property
	Timed bool
	Ranks bool
	// Properties are those that it checks.
	Properties []string
}

// Find analyses a configured and checked model. A model that does not compile has no
// findings, since its check reports that.
func Find(ctx context.Context, m *syntax.Model, s murphi.Settings, opt Options) Findings {
	return find(ctx, m, s, opt, maxEdges)
}

func find(ctx context.Context, m *syntax.Model, s murphi.Settings, opt Options, limit int) (found Findings) {
	if opt.Safe {
		found.Inert = inert(m, opt.Properties)
	}
	// The other mistakes are all about faults, and about a pause even if it is switched off.
	suspended := slices.ContainsFunc(m.Rules, suspends)
	timed := opt.Timed && (suspended || slices.ContainsFunc(m.Rules, stalls))
	if !timed && !(opt.Safe && suspended) && !(opt.Stuck && slices.ContainsFunc(m.Rules, stalls)) {
		return found
	}
	compile := vm.Options{Properties: []string{}}
	if !opt.Ranks {
		compile.Ranks = vm.Off
	}
	program, err := vm.Compile(m, compile)
	if err != nil {
		return found
	}
	g := explore(ctx, program, opt.Ranks, limit)
	if g.partial {
		found.States = len(g.visited)
	}
	expiries := g.expiries()
	if opt.Safe {
		found.Gaps, found.CheckedWrites, found.Unconditional = g.gaps(s), g.checkedWrites(expiries), g.unconditional(expiries)
	}
	if opt.Stuck {
		found.DeadEnds = g.deadEnds(expiries)
	}
	if opt.Timed {
		found.Restarts, found.LateStarts = g.restarts(s), g.lateStarts(expiries, s)
	}
	if opt.Safe && opt.Timed {
		found.Overdue = g.overdue(s)
	} else if opt.Safe {
		found.Unexpired = g.unexpired(expiries)
	}
	if ctx.Err() != nil {
		return Findings{Interrupted: true}
	}
	return found
}

func isFault(r *syntax.Rule) bool { return r.Ann.Fault != nil }

func isPause(r *syntax.Rule) bool { return isFault(r) && !r.Off && r.Ann.Fault.Kind == "pause" }

// stalls reports whether a rule stops a whole client, whether or not it is switched on.
func stalls(r *syntax.Rule) bool {
	return isFault(r) && (r.Ann.Fault.Kind == "pause" || r.Ann.Fault.Kind == "freeze")
}

// restartsTimer reports whether firing a rule sets the timer of another to 0.
func restartsTimer(r, timer *syntax.Rule) bool {
	return slices.ContainsFunc(r.Ann.Restarts, func(a *syntax.RestartAnn) bool { return a.Rule == timer.Name })
}

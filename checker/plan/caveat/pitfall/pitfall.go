// Package pitfall finds mistakes in a model that change its verdict without showing in a
// counterexample. It tests five things that are true of every real lock:
//
//   - pauses.go: a pause can come before any step of a client, and between a check and a write;
//   - timers.go: a timer keeps running in a pause, and only a renewal that succeeds restarts it;
//   - lease.go: a lease expires once nothing keeps it;
//   - writes.go: a client cannot take back a write that it has sent;
//   - properties.go, inert.go: storage accepts some write, and the invariants see every write.
//
// The tests use roles, the variables that each rule reads and writes (access.go), and a sample
// of the state graph without its clocks (graph.go), which timing only removes runs from.
package pitfall

import (
	"context"
	"reflect"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// The size of the sample, in edges. The first is small, because most models have no mistake.
const (
	firstSample   = 1_000
	largestSample = 512_000
	sampleGrowth  = 8
)

// Findings are the pitfalls of a model, each kind in the order of its rules.
type Findings struct {
	Inert         []Inert
	Unobserved    []Unobserved
	Withdrawn     []Withdrawn
	Gaps          []Gap
	CheckedWrites []CheckedWrite
	Restarts      []Restart
	Unconditional []Unconditional
	Overdue       []Overdue
	LateStarts    []LateStart
	Unexpired     []Unexpired
	DeadEnds      []DeadEnd
	// Unwritten is the rule that should apply writes, if storage never accepts one.
	Unwritten *syntax.Rule
	// States is the number of states examined if that is not all of them, and otherwise 0.
	// A further state could close a gap, or show a write.
	States int
	// Interrupted says that the context ended first, so that only Inert is known.
	Interrupted bool
}

// Options describe the check whose result the findings qualify.
type Options struct {
	Safe  bool // it claims safety, so mistakes that hide runs matter
	Stuck bool // it violates a liveness property
	Timed bool // it uses the durations, so mistakes in timers matter
	Ranks bool // it stores tokens only by their order
	// Refuses says that storage rejects a current holder. If it rejects them all, the data is safe only for that reason.
	Refuses bool
	// Properties are those that it checks, without the violated ones.
	Properties []string
}

// Find analyses a configured and checked model. A model that does not compile has no
// findings, since its check reports that.
func Find(ctx context.Context, m *syntax.Model, s murphi.Settings, opt Options) Findings {
	return find(ctx, m, s, opt, largestSample)
}

// find is [Find] with samples of at most maxEdges edges.
func find(ctx context.Context, m *syntax.Model, s murphi.Settings, opt Options, maxEdges int) (found Findings) {
	c := newCode(m)
	if c.needsSample(opt) {
		found = c.testSamples(ctx, s, opt, maxEdges)
	}

	// A gate may accept a violation of one invariant because another holds, so any verdict needs this.
	found.Inert = c.inert(opt.Properties)
	if opt.Safe && !found.Interrupted {
		found.Unobserved = c.unobserved(opt.Properties)
	}
	return found
}

// needsSample reports whether any test of the state graph applies. Those about writes need a SAFE
// or a refusal, and a delivery to storage. The others need a fault that holds up a client.
func (c *code) needsSample(opt Options) bool {
	rules := c.model.Rules
	holdsUpClients := slices.ContainsFunc(rules, suspends) || slices.ContainsFunc(rules, stalls)
	if opt.Safe || opt.Refuses {
		return holdsUpClients || slices.ContainsFunc(rules, c.delivers)
	}
	return holdsUpClients && (opt.Timed || opt.Stuck)
}

// testSamples tests larger and larger samples until one confirms the findings of the previous one,
// or the first has none. Only the whole graph confirms that something never happens.
func (c *code) testSamples(ctx context.Context, s murphi.Settings, opt Options, maxEdges int) Findings {
	compile := vm.Options{Properties: []string{}}
	if !opt.Ranks {
		compile.Ranks = vm.Off
	}
	program, err := vm.Compile(c.model, compile)
	if err != nil {
		return Findings{}
	}

	var previous Findings
	size := min(firstSample, maxEdges)
	for {
		g := sample(ctx, c, program, opt.Ranks, size)
		found := g.test(s, opt)
		if ctx.Err() != nil {
			return Findings{Interrupted: true}
		}
		if g.successors.NeedRoom { // a state did not fit, so take this sample again
			program = program.WithRoom().(*vm.Program)
			continue
		}

		needsWholeGraph := found.Gaps != nil || found.Unwritten != nil
		confirmed := !needsWholeGraph && reflect.DeepEqual(found, previous)
		if confirmed || !g.partial {
			return found
		}

		// Of what the largest sample cannot confirm, report plain gaps and a missing write, with the
		// sample's size. A gate must not pass a lock that was never seen to write.
		if size >= maxEdges {
			found.Gaps = slices.DeleteFunc(found.Gaps, func(gap Gap) bool { return gap.Diverted })
			found.States = len(g.visited)
			if found.Unwritten != nil {
				g.addRandomRuns()
				found.Unwritten = g.ineffectiveDelivery(opt.Refuses)
			}
			return found
		}
		previous = found
		size = min(size*sampleGrowth, maxEdges)
	}
}

// test looks in one sample for the mistakes that could have caused the check's result. A missing
// pause, for example, hides runs, so it casts doubt on a SAFE but not on an UNSAFE.
func (g *graph) test(s murphi.Settings, opt Options) (found Findings) {
	expiries := g.expiries()
	if opt.Safe {
		found.Gaps = g.gaps(s)
		found.CheckedWrites = g.checkedWrites(expiries)
		found.Withdrawn = g.withdrawn()
		found.Unconditional = g.unconditional(expiries)
	}
	if opt.Safe || opt.Refuses {
		found.Unwritten = g.ineffectiveDelivery(opt.Refuses)
	}
	if opt.Stuck {
		found.DeadEnds = g.deadEnds(expiries)
	}
	if opt.Timed {
		found.Restarts = g.restarts(s)
		found.LateStarts = g.lateStarts(expiries, s)
	}
	if opt.Safe && opt.Timed {
		found.Overdue = g.overdue(s)
	} else if opt.Safe {
		found.Unexpired = g.unexpired(expiries)
	}
	return found
}

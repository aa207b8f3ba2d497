package engine

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/counterexample"
	"lockcheck/model"
)

// WalkOptions say which random walks to make.
type WalkOptions struct {
	Seed  uint64
	Runs  int
	Steps int // the most that a run takes
}

// Simulate makes random walks through sys, which must be compiled without
// symmetry. A walk begins in a start state, and goes on by one of the steps that
// are possible, each equally likely, until none is or there were enough of
// them. What it meets depends on the seed alone. Each property that was violated
// gets the trace of the shortest walk that did so, up to there, replayed by the
// interpreter. The verdict is Unsafe or Incomplete: walks prove nothing.
//
// Liveness properties stay undecided, since a walk does not show what could
// have followed. A finished ctx ends the walks early.
func Simulate(ctx context.Context, sys model.System, opt Options, walks WalkOptions) (r *checker.Result, w *checker.Walks, err error) {
	err = withRoom(sys, &opt, func(sys model.System, _ int) (err error) {
		s := newSimulation(sys, &opt, walks)
		if !s.walk(ctx) {
			return bfs.ErrNeedRoom
		}
		r, w, err = s.result()
		return err
	})
	return r, w, err
}

// simulation is a number of walks.
type simulation struct {
	traceBuilder
	*bfs.Worker
	found    property.Findings // in the current walk
	opt      WalkOptions
	rules    []model.RuleInfo
	random   *rand.Rand
	walks    checker.Walks
	violated []checker.Hit // by row
	covered  []checker.Hit
	shortest []*counterexample.Path // by row
	distinct map[[sha256.Size]byte]bool
}

func newSimulation(sys model.System, opt *Options, walks WalkOptions) *simulation {
	s := newTraceBuilder(sys, opt)
	pool := bfs.NewPool(sys, s.table, 1, opt.Deadlock == checker.DeadlockStuttering)
	x := &simulation{traceBuilder: s, Worker: pool.Workers[0], opt: walks, rules: sys.Rules(), distinct: map[[sha256.Size]byte]bool{}}
	x.walks = checker.Walks{Seed: walks.Seed, Steps: walks.Steps}
	for _, c := range s.table.Rows {
		x.violated = append(x.violated, checker.Hit{Name: c.Name, First: property.Never})
	}
	for _, c := range s.table.Covers {
		x.covered = append(x.covered, checker.Hit{Name: c.Name, First: property.Never})
	}
	x.shortest = make([]*counterexample.Path, len(x.violated))
	if sys.CoverStmts() > 0 {
		// A machine that counts has a short cut that does not say which step
		// a cover statement held in.
		x.Scratch.WantCoverings, x.Scratch.Enabled, x.Scratch.Taken = true, nil, nil
	}
	return x
}

// walk makes all walks. It reports false if a state needs more room.
func (x *simulation) walk(ctx context.Context) bool {
	for run := range x.opt.Runs {
		if ctx.Err() != nil {
			break
		}
		x.random = rand.New(rand.NewPCG(x.opt.Seed, uint64(run)))
		x.found = property.NewFindings(x.table)
		p, ok := x.one()
		if !ok {
			return false
		}
		x.note(p)
	}
	return true
}

// one makes one walk.
func (x *simulation) one() (*counterexample.Path, bool) {
	out := &x.Scratch
	out.Reset()
	x.Machine.Starts(out)
	if out.NeedRoom {
		return nil, false
	}
	p := &counterexample.Path{}
	id, state := x.choose(0)
	p.Start = id
	for depth := 0; state != nil; depth++ {
		x.table.Record(x.Evaluate(state), depth, &x.found)
		x.Inspect(state, depth, &x.found)
		if out.NeedRoom {
			return nil, false
		}
		if depth == x.opt.Steps {
			return p, true
		}
		if id, state = x.choose(depth + 1); id == noStep {
			break
		}
		p.Steps = append(p.Steps, id)
	}
	x.walks.Ended++
	return p, true
}

// noStep is no number of an instance.
const noStep = ^uint32(0)

// optionalRedraws makes optional steps rare. Otherwise most walks would end early, because their clients leave.
const optionalRedraws = 3

func (x *simulation) isOptional(instance uint32) bool {
	return x.rules[x.sys.Instance(instance).Rule].Optional
}

// choose takes one of the steps in Scratch, to the given depth. The state is nil
// if the step fails, or if there is none to take.
func (x *simulation) choose(depth int) (uint32, []uint64) {
	out := &x.Scratch
	for _, c := range out.GuardCovers {
		x.found.Reach(x.table.FirstCoverStmt+c, depth)
	}
	ids := slices.Clone(out.Instances)
	for i := range out.Failures {
		if f := &out.Failures[i]; !f.InGuard {
			ids = append(ids, f.Instance)
		}
	}
	if len(ids) == 0 {
		return noStep, nil
	}
	i := x.random.IntN(len(ids))
	for redraws := 0; depth > 0 && redraws < optionalRedraws && x.isOptional(ids[i]); redraws++ {
		i = x.random.IntN(len(ids))
	}
	for _, c := range out.Coverings {
		if c.Instance == ids[i] {
			x.found.Reach(x.table.FirstCoverStmt+c.Statement, depth)
		}
	}
	if i < len(out.Instances) {
		return ids[i], slices.Clone(out.States[i*x.sys.Words() : (i+1)*x.sys.Words()])
	}
	for j := range out.Failures {
		if f := &out.Failures[j]; !f.InGuard && f.Instance == ids[i] {
			x.found.Violate(x.table.FailureRow(&f.Failure), depth)
			break
		}
	}
	return ids[i], nil
}

// note counts what a walk has met.
func (x *simulation) note(p *counterexample.Path) {
	x.walks.Runs++
	bytes := binary.LittleEndian.AppendUint32(nil, p.Start)
	for _, id := range p.Steps {
		bytes = binary.LittleEndian.AppendUint32(bytes, id)
	}
	x.distinct[sha256.Sum256(bytes)] = true
	for row, depth := range x.found.Violated {
		if countHit(&x.violated[row], depth) {
			x.shortest[row] = &counterexample.Path{Start: p.Start, Steps: slices.Clone(p.Steps[:min(depth, len(p.Steps))])}
		}
	}
	for i, depth := range x.found.Reached {
		countHit(&x.covered[i], depth)
	}
}

// countHit counts a run, and reports whether it is the shortest one yet.
func countHit(h *checker.Hit, depth int) bool {
	if depth == property.Never {
		return false
	}
	h.Runs++
	shorter := depth < h.First
	h.First = min(h.First, depth)
	return shorter
}

func (x *simulation) result() (*checker.Result, *checker.Walks, error) {
	if p := x.shortest[x.table.SpecRow]; p != nil {
		t, err := x.replay(x.table.SpecRow, x.traceOf(p), nil)
		if err != nil {
			return nil, nil, err
		}
		return nil, nil, newSpecError(t)
	}
	r := &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitWalks, Depth: -1}}
	for row, c := range x.table.Rows[:x.table.SpecRow] {
		p := checker.PropertyResult{Name: c.Name, Kind: c.Kind}
		if walk := x.shortest[row]; walk != nil {
			t, err := x.replay(row, x.traceOf(walk), nil)
			if err != nil {
				return nil, nil, err
			}
			t.Idle = x.idle(row, t)
			p.Decision, p.Depth, p.Trace = checker.Violated, len(walk.Steps), t
			r.Verdict = checker.Unsafe
		}
		r.Properties = append(r.Properties, p)
		if c.Kind != property.Liveness {
			x.walks.Violated = append(x.walks.Violated, x.violated[row])
		}
	}
	for i := range x.covered {
		c := checker.CoverResult{Name: x.covered[i].Name, Reached: x.covered[i].Runs > 0}
		if c.Reached {
			c.Depth = x.covered[i].First
		}
		r.Covers = append(r.Covers, c)
	}
	x.walks.Covered, x.walks.Distinct = x.covered, len(x.distinct)
	return r, &x.walks, nil
}

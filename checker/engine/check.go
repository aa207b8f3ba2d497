package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"runtime/debug"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/counterexample"
	"lockcheck/checker/visited"
	"lockcheck/model"
)

// Check searches the states of sys and decides every property that it was
// compiled with, every assert statement, run-time errors and, if requested,
// deadlocks. A finished ctx gives an incomplete result, not an error.
//
// An error means that there is no result: a [*SpecError] if the model is
// invalid, an [*InternalError] if lockcheck has a bug.
func Check(ctx context.Context, sys model.System, opt Options) (r *checker.Result, err error) {
	var m *visited.Manifest
	if opt.Run != nil {
		if m, err = visited.OpenRun(opt.Run, sys.Words()); err != nil {
			return nil, err
		}
	}
	err = withRoom(sys, &opt, func(sys model.System, restarts int) (err error) {
		switch {
		case m == nil:
		case restarts < m.Restarts:
			return bfs.ErrNeedRoom // the checkpoint uses a wider layout
		case restarts > m.Restarts:
			if m, err = visited.RestartRun(opt.Run, restarts, sys.Words()); err != nil {
				return err
			}
		}
		c := &pipeline{traceBuilder: newTraceBuilder(sys, &opt), restarts: restarts}
		r, err = c.run(ctx, m)
		return err
	})
	return r, err
}

// maxRestarts bounds how often the state layout is widened. Each restart at
// least doubles the room for ordinals, so needing more is a bug.
const maxRestarts = 16

// withRoom calls f with ever wider layouts of sys until it no longer returns
// [bfs.ErrNeedRoom]. It turns panics into an [*InternalError].
func withRoom(sys model.System, opt *Options, f func(sys model.System, restarts int) error) (err error) {
	name := modelName(opt.Tree)
	defer func() {
		switch p := recover().(type) {
		case nil:
		case *property.CountError:
			err = p
		default:
			err = &checker.InternalError{Model: name, Reason: fmt.Sprint(p), Stack: debug.Stack()}
		}
	}()
	for restarts := range maxRestarts {
		err := f(sys, restarts)
		if p, ok := errors.AsType[*bfs.Panic](err); ok {
			return &checker.InternalError{Model: name, Rule: p.Rule, State: p.State, Reason: p.Reason, Stack: p.Stack}
		}
		if !errors.Is(err, bfs.ErrNeedRoom) {
			return err
		}
		roomier, ok := sys.(model.Roomier)
		if !ok {
			break
		}
		sys = roomier.WithRoom()
	}
	return &checker.InternalError{Model: name, Reason: bfs.ErrNeedRoom.Error()}
}

// pipeline runs the phases of a check: search, liveness, counterexamples.
type pipeline struct {
	traceBuilder
	restarts int
	search   *bfs.Result
	live     *liveness.Analysis
	slicing  slicing
}

// decide finds which properties are violated, and at which depth.
func (c *pipeline) decide(ctx context.Context, m *visited.Manifest) (err error) {
	pool := bfs.NewPool(c.sys, c.table, c.opt.workers(), c.opt.Deadlock == checker.DeadlockStuttering)
	opt := c.searchOptions(m)
	c.slicing.opt = *c.opt
	opt.Shortcut = func(r *bfs.Result, depth int) (bool, error) {
		if finished, err := c.slicing.attempt(ctx, r, depth); finished || err != nil {
			return finished, err
		}
		return c.stopIfEnough(r, depth), nil
	}
	if c.search, err = bfs.Run(ctx, pool, opt); err != nil {
		return err
	}
	if c.search.Complete && c.table.Has(property.Liveness) && c.search.Found.Violated[c.table.SpecRow] == property.Never {
		c.live, err = liveness.Decide(ctx, c.search, c.opt.livenessLimits(), func(level int, open int64) {
			c.report(c.search, checker.Progress{Phase: checker.PhaseLiveness, Level: level, Undecided: open})
		})
	}
	return err
}

// stopIfEnough asks [Options.Enough] before a level is expanded, and reports whether the search ends.
func (c *pipeline) stopIfEnough(s *bfs.Result, depth int) bool {
	if c.opt.Enough == nil || s.Found.Any() {
		return false
	}
	stopped := *s
	stopped.Limit = &bfs.Limit{Kind: checker.LimitBudget, Value: strconv.FormatInt(s.States, 10), Depth: depth - 1}
	if !c.opt.Enough(c.resultOf(&stopped, &stopped), c.sys, spareMemory(c.opt.Memory, s)) {
		return false
	}
	s.Limit = stopped.Limit
	return true
}

func (c *pipeline) run(ctx context.Context, m *visited.Manifest) (*checker.Result, error) {
	if err := c.decide(ctx, m); err != nil {
		return nil, err
	}
	if row := c.table.SpecRow; c.search.Found.Violated[row] != property.Never {
		var p checker.PropertyResult
		if err := c.addTrace(ctx, &p, row); err != nil {
			return nil, err
		}
		return nil, newSpecError(p.Trace)
	}
	r := c.resultOf(cmp.Or(c.slicing.result, c.search), c.search)
	for row := range r.Properties {
		if p := &r.Properties[row]; p.Decision == checker.Violated && !c.opt.NoTraces {
			if err := c.addTrace(ctx, p, row); err != nil {
				return nil, err
			}
		}
	}
	return r, nil
}

func (c *pipeline) searchOptions(m *visited.Manifest) bfs.Options {
	o := c.opt
	return bfs.Options{
		Store:    visited.Config{Memory: o.Memory, Spill: o.Spill, Run: o.Run, Cache: o.Cache, Tuning: o.tuning},
		Manifest: m, Cluster: o.Cluster, Layout: c.restarts,
		First: o.First, Decisive: o.Decisive, ViolationBudget: o.ViolationBudget, Awaited: o.Awaited,
		MaxStates: o.MaxStates, MaxDepth: o.MaxDepth,
		Progress: func(s *bfs.Result, level int, frontier int64, newRatio float64) {
			c.report(s, checker.Progress{Phase: checker.PhaseSearch, Level: level, Frontier: frontier, NewRatio: newRatio})
		},
	}
}

// report completes p and passes it to the caller's callback.
func (c *pipeline) report(s *bfs.Result, p checker.Progress) {
	if c.opt.Progress == nil {
		return
	}
	p.States, p.Transitions, p.Memory = s.States, s.Transitions, s.Store.Resident()
	p.Violated = c.table.FirstViolated(&s.Found)
	if p.Phase == checker.PhaseSearch {
		p.Stored = s.Store.Stored()
		if p.Level > 0 && c.opt.Cluster == nil { // a cluster's levels are not in this store
			p.Growth = float64(s.Store.LevelLen(p.Level)) / float64(s.Store.LevelLen(p.Level-1))
		}
	}
	c.opt.Progress(p)
}

// resultOf returns the decisions and counts, without traces. s is the main search, or the slice that finished it.
func (c *pipeline) resultOf(s, main *bfs.Result) *checker.Result {
	r := &checker.Result{Limit: (*checker.Limit)(s.Limit), States: s.States, Transitions: s.Transitions, Sliced: s != main}
	r.Depth = max(1, s.Store.Levels(), main.Store.Levels()) - 1
	if r.Limit == nil && s.TopBit {
		r.Limit = c.tokenLimit(r.Depth)
	}
	for i, row := range c.table.Rows[:c.table.SpecRow] {
		p := checker.PropertyResult{Name: row.Name, Kind: row.Kind}
		switch d := s.Found.Violated[i]; {
		case d != property.Never:
			p.Decision, p.Depth = checker.Violated, d
		case s.Complete && r.Limit == nil:
			p.Decision = checker.Holds
		}
		r.Properties = append(r.Properties, p)
	}
	for i, cover := range c.table.Covers {
		cr := checker.CoverResult{Name: cover.Name}
		if d := s.Found.Reached[i]; d != property.Never {
			cr.Reached, cr.Depth = true, d
		}
		r.Covers = append(r.Covers, cr)
	}
	for i, rule := range c.sys.Rules() {
		r.Rules = append(r.Rules, checker.RuleCount{
			Name: rule.Name, Off: rule.Off, Optional: rule.Optional,
			Enabled: int64(s.Enabled[i]), Taken: int64(s.Taken[i]),
		})
	}
	conclude(r, s.Found.Any(), c.opt)
	return r
}

// addTrace reconstructs and replays the counterexample of a violated row.
func (c *pipeline) addTrace(ctx context.Context, p *checker.PropertyResult, row int) error {
	t, err := c.findTrace(ctx, p, row)
	if bug, ok := errors.AsType[counterexample.Inconsistency](err); ok {
		return c.internalError(row, bug.Error())
	}
	if err == nil {
		p.Trace, err = c.replay(row, t, nil)
	}
	return err
}

// findTrace returns the requested trace, and sets p.Shortest if it was asked for.
func (c *pipeline) findTrace(ctx context.Context, p *checker.PropertyResult, row int) (*checker.Trace, error) {
	g, err := counterexample.Build(counterexample.Config{
		Result: c.search, Liveness: c.live, Tree: c.opt.Tree, Ranks: c.opt.Ranks,
		Progress: func(level int) { c.report(c.search, checker.Progress{Phase: checker.PhaseTrace, Level: level}) },
	}, row)
	if err != nil {
		return nil, err
	}
	best, err := g.Best()
	if err != nil {
		return nil, err
	}
	first := c.traceOf(best)
	c.reorder(row, first, nil)
	next := c.opt.Next
	if row == c.table.SpecRow || !c.opt.AllShortest && next <= 0 {
		return first, nil
	}
	counts, err := g.Count(ctx)
	if err != nil {
		return nil, err
	}
	if counts == nil {
		return first, nil
	}
	p.Shortest = &checker.Shortest{Runs: counts.Runs, Classes: counts.Classes}
	if next > 0 && counts.Classes.Cmp(big.NewInt(int64(next))) > 0 {
		path, err := g.Nth(ctx, next)
		if err != nil {
			return nil, err
		}
		if path != nil {
			p.Shortest.Shown = next
			return c.nthTrace(first, best, path), nil
		}
	}
	return first, nil
}

package plan

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/internal/recent"
)

// resultBytes is about the size of a result without traces.
const resultBytes = 8 << 10

// once returns the result that a search of the plan's program has had before, or else calls run. details and
// the search's limits must determine that result. run also reports whether other plans may have it.
func (s search) once(ctx context.Context, details string, run func() (_ *checker.Result, isShared bool, _ error)) (*checker.Result, error) {
	if mayEndEarly := ctx.Err() != nil || s.Timeout > 0; mayEndEarly {
		res, _, err := run()
		return res, err
	}

	var err error
	key := sharedKey{s.plan.compiled.id, "result", fmt.Sprintln(details, s.MaxStates, s.Memory, s.InMemory)}
	res := recent.Get(shared, key, func() (*checker.Result, int64) {
		res, isShared, runErr := run()
		if err = runErr; err != nil || !isShared || res.CutShort() {
			return res, recent.Discard
		}
		return res, resultBytes
	})
	if err != nil {
		return nil, err
	}
	return copyOf(res), nil
}

// runTimedOnce is [search.run] for a timed search that others of the same program may have run. Without
// a violation, its result does not depend on when it would stop, or on whether it would make traces.
func (s search) runTimedOnce(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	if err := p.Compile(); err != nil {
		return nil, err
	}
	details := fmt.Sprintln("timed", p.System.Rules(), p.delays(), p.Deadlock, s.options().Strict, s.MaxZonesOfState)
	res, err := s.once(ctx, details, func() (*checker.Result, bool, error) {
		res, err := s.run(ctx)
		return res, err == nil && res.Verdict != checker.Unsafe, err
	})
	if err != nil || !checker.AnyHolds(res.Properties) {
		return res, err
	}
	return res, p.crossCheck(0) // an advisory search has skipped that
}

// runUntimedOnce is [search.runUntimed], but a search without traces takes a SAFE that any search of the same
// program and rules has had. A repaired lock is often another row of the table. The main search of a verdict
// makes traces, so it always runs.
func (s search) runUntimedOnce(ctx context.Context) (*checker.Result, error) {
	p, opt := s.plan, s.options()
	key := sharedKey{p.compiled.id, "safe", fmt.Sprintln(p.System.Rules(), p.Deadlock, opt.Strict, opt.SliceAfter, opt.SliceEarly)}
	mayEndEarly := ctx.Err() != nil || s.Timeout > 0 || s.MaxDepth != nil || s.enough != nil
	if s.NoTraces && !mayEndEarly {
		known, isKnown := recent.Find[*checker.Result](shared, key)
		if isKnown && known.States < s.MaxStates {
			return copyOf(known), nil
		}
	}

	res, err := s.runUntimed(ctx)
	if err == nil && res.Verdict == checker.Safe && !res.Sliced {
		recent.Get(shared, key, func() (*checker.Result, int64) { return copyOf(res), resultBytes })
	}
	return res, err
}

// copyOf returns a result that can be changed apart from res, other than in its traces.
func copyOf(res *checker.Result) *checker.Result {
	other := new(*res)
	other.Properties = slices.Clone(res.Properties)
	other.Covers = slices.Clone(res.Covers)
	other.Rules = slices.Clone(res.Rules)
	if res.Limit != nil {
		other.Limit = new(*res.Limit)
	}
	return other
}

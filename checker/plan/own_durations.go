package plan

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Each untimed check of a user's model is confirmed by a small search with the model's own durations. A
// table needs dozens, which differ only in their faults, so they share a model, a program and their results.

// planTimed plans a timed request for p's target.
func (p *Plan) planTimed(req request.Request) (*Plan, error) {
	hasSiblings := p.varies || request.IsCell(&p.Request)
	if !hasSiblings || p.DurationNeed() != report.BestEffort || slices.ContainsFunc(p.Settings.Faults, hasBudget) {
		return p.Target.Plan(req)
	}

	q, err := planFrom(p.Target.planAgain, req, func(resolved *Plan) *Plan {
		if donor := p.family.timed.Load(); donor != nil && resolved.fits(donor, anyFaults) {
			return donor
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	p.family.timed.CompareAndSwap(nil, new(*q))
	// Even the first uses the shared program, so that no result depends on which one that is.
	q.varies = !slices.ContainsFunc(q.Settings.Faults, hasBudget)
	return q, nil
}

// runTimedOnce is [search.run] for a timed search that others of the same program may have run. Without
// a violation, its result depends only on the rules that are on, their delays and the limits.
func (s search) runTimedOnce(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	if err := p.Compile(); err != nil {
		return nil, err
	}
	key := fmt.Sprint(p.System.Rules(), p.delays(), p.Deadlock, s.MaxStates, s.MaxZonesOfState)
	if known, ok := p.compiled.harmless.Load(key); ok {
		return copyOf(known.(*checker.Result)), p.crossCheck(0)
	}

	res, err := s.run(ctx)
	if err == nil && res.Verdict != checker.Unsafe && !res.CutShort() {
		p.compiled.harmless.Store(key, copyOf(res))
	}
	return res, err
}

// copyOf returns a result whose decisions can be changed apart from those of res.
func copyOf(res *checker.Result) *checker.Result {
	other := new(*res)
	other.Properties = slices.Clone(res.Properties)
	return other
}

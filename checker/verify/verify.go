package verify

import (
	"context"
	"errors"

	"lockcheck/checker/advice"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
)

// Check checks a library protocol, a product or a model file, as
// "lockcheck check" does. The report has the verdict, a shortest counterexample
// for each violated property, the repairs that were tried and, for a timed
// check, the margin.
func Check(ctx context.Context, name string, options ...Option) (*report.Report, error) {
	t, err := plan.Open(name)
	if err != nil {
		return nil, err
	}
	t.AllowBrokenTokens()
	p, err := verdict.Plan(t, NewRequest(options...))
	if err != nil {
		return nil, err
	}
	final, err := verdict.Check(ctx, p, verdict.Question{})
	if err != nil {
		return nil, err
	}
	r := final.Report()
	r.Notes = append(r.Notes, p.FlagWarningsBesideResult()...)
	if err := advice.Complete(ctx, p, r, advice.Details{Repairs: true, FixBesideSafe: true}); err != nil {
		return nil, err
	}
	return r, nil
}

// Simulate takes random walks through an untimed model. The verdict is UNSAFE or
// INCOMPLETE, never SAFE. The request must set NoSymmetry, because a walk visits
// concrete states.
func Simulate(ctx context.Context, p *plan.Plan, opt engine.WalkOptions) (*report.Report, error) {
	switch {
	case p.Request.HasRequirements():
		return nil, request.RefuseRequirements(&p.Request, "a simulation")
	case p.Request.Timed:
		return nil, request.Invalid("timing", "bounded", errors.New("simulate ignores clocks; omit --timing bounded, or use `lockcheck check`"))
	case p.Symmetry:
		return nil, request.Invalid("symmetry", "on", errors.New("a simulation needs --symmetry off"))
	}
	if err := p.RequireExactClients("simulate"); err != nil {
		return nil, err
	}
	if err := p.Compile(); err != nil {
		return nil, err
	}
	res, walks, err := engine.Simulate(ctx, p.System, p.TraceOptions(), opt)
	if err != nil {
		return nil, err
	}
	p.SortBySeverity(res)
	r := describe.Request(p)
	r.Result, r.Walks, r.Origin = res, walks, report.Simulated
	return r, nil
}

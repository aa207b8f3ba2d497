package verify

import (
	"context"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Check checks a library protocol, a product or a model file, as
// "lockcheck check" does. The report has the verdict, a shortest counterexample
// for each violated property, the repairs that were tried and, for a timed
// check, the margin.
func Check(ctx context.Context, name string, options ...Option) (*report.Report, error) {
	t, err := Open(name)
	if err != nil {
		return nil, err
	}
	t.AllowBrokenTokens()
	p, err := t.Plan(NewRequest(options...))
	if err != nil {
		return nil, err
	}
	r, err := p.Check(ctx)
	if err != nil {
		return nil, err
	}
	r.Notes = append(r.Notes, p.FlagWarningsBesideResult()...)
	if err := p.Complete(ctx, r, Details{Repairs: true, FixBesideSafe: true}); err != nil {
		return nil, err
	}
	return r, nil
}

// Plan is the second stage of a check: it applies a request to the target. Its error is a [*RequestError]
// or a [*ModelError]. One about a value in a config file also wraps a [*report.SourceError].
func (t *Target) Plan(req request.Request) (*Plan, error) { return t.plan(req, nil) }

// plan is Plan. It first offers the resolved plan to reuse, if that is set, which reports
// whether it supplied the model.
func (t *Target) plan(req request.Request, reuse func(*Plan) bool) (*Plan, error) {
	t, read, err := t.prepare(req)
	if err != nil {
		return nil, err
	}
	p, err := t.planSettled(Settle(read), reuse)
	if err == nil && read.Unsettled != nil {
		p.unsettled = &read
	}
	return p, err
}

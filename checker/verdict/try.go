package verdict

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// A Trial is what the searches of a request find if it is taken as it stands. It is no verdict, because
// nothing has looked for a gap or behind a default. So only advice and figures may use one.
type Trial struct {
	plan.Answer
	describe func(context.Context) *report.Report
}

// Try is [plan.Plan.Try] for advice that shows the run which it finds. Like a check, it holds its answer to the
// request's durations and requirements, and at the extent [WorstHarm] it looks for lost data behind a lesser harm.
func Try(ctx context.Context, p *plan.Plan, limits request.Limits, extent Extent) (Trial, error) {
	if err := validate(p); err != nil {
		return Trial{}, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	if !p.Request.HasRequirements() {
		d, err := searchAsGiven(ctx, p, plan.Settings{Limits: limits}, extent)
		return Trial{plan.Answer{Result: d.res, Plan: p}, d.describe}, err
	}

	r, err := withRequirements(ctx, p, func(safety *plan.Plan, s plan.Settings) (draft, error) {
		return searchAsGiven(ctx, safety, s, WorstHarm)
	})
	if err != nil {
		return Trial{}, err
	}
	return Trial{plan.Answer{Result: r.Result, Plan: p}, func(context.Context) *report.Report { return r }}, nil
}

// TryDefaults holds the answer of an advice's search to the searches that [Check] adds for a third client,
// fenced reads and a stuck lock. If one of them finds a violation, the result has that.
func TryDefaults(ctx context.Context, p *plan.Plan, res *checker.Result) (*checker.Result, error) {
	d, err := searchBehind(ctx, draft{plan: p, res: res}, defaults)
	return d.res, err
}

// Describe returns the report with which advice shows the trial's runs beside a verdict.
func (t Trial) Describe(ctx context.Context) *report.Report {
	ctx, cancel := plan.WithTimeout(ctx, t.Plan.Request.Timeout)
	defer cancel()
	return t.describe(ctx)
}

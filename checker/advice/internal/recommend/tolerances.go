package recommend

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
)

// Tolerances is advice.Tolerances. A diagnosis needs it too.
func Tolerances(ctx context.Context, p *plan.Plan) (*report.Tolerances, error) {
	p, err := verdict.ForFigures(p)
	if err != nil {
		return nil, err
	}
	if err := p.RequireExactClients("threshold"); err != nil {
		return nil, err
	}
	if !p.Request.Timed {
		return nil, request.Invalid("timing", "any", errors.New("tolerances need --timing bounded"))
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	// The verdict comes first, so that the figures cannot use up its time.
	verdictOfCheck, undecided, err := checkRequirements(ctx, p)
	if err != nil {
		return nil, err
	}

	// Progress reports show the figures that are known so far.
	survey := limits.NewSurvey(ctx, p)
	survey.OnFigure = func(partial *report.Tolerances) { p.SetKnown(partial.Known()) }
	defer p.SetKnown("")

	tolerances, err := survey.Tolerances()
	if err != nil {
		return nil, err
	}
	if err := availability.AddFigures(ctx, p, tolerances); err != nil {
		return nil, err
	}
	tolerances.Missed = verdictOfCheck == checker.Unsafe
	if err := Add(ctx, p, survey, tolerances); err != nil {
		return nil, err
	}
	if undecided == nil && !tolerances.Unsafe {
		undecided = LimitOfFigures(ctx, p)
	}
	tolerances.Met = verdictOfCheck == checker.Safe && undecided == nil
	tolerances.Limit = cmp.Or(undecided, tolerances.Limit)
	return tolerances, nil
}

// checkRequirements runs the check of whatever the user requires, so that threshold agrees with the command
// check. It returns the verdict, and why that is INCOMPLETE. Without a requirement, it gives no reason.
func checkRequirements(ctx context.Context, p *plan.Plan) (checker.Verdict, *checker.Limit, error) {
	if !IsAsked(p) {
		return checker.Incomplete, nil, nil
	}
	req := p.Current()
	switch {
	case request.HasSizedFault(&req):
	case req.HasRequirements() && cmp.Or(req.Faults, "none") == "none": // a check of availability alone
		req.Faults = ""
		req.Timed = false
	default: // the default faults may last any time
		req.Faults = cmp.Or(req.Faults, "none")
	}

	var final verdict.Final
	check, err := verdict.Replan(p, req)
	if err == nil {
		final, err = verdict.Check(ctx, check, verdict.Question{OnlyVerdict: true})
	}
	if errors.As(err, new(*request.RequestError)) { // the model cannot answer it, but the figures are still of use
		return checker.Incomplete, report.Undecided(phrase.OneLine(err.Error())), nil
	}
	if err != nil {
		return checker.Incomplete, nil, err
	}

	r := final.Report()
	if r.Result.Verdict != checker.Incomplete {
		return r.Result.Verdict, nil, nil
	}
	return checker.Incomplete, cmp.Or(r.Result.Limit, report.Undecided("the check of your requirements did not finish")), nil
}

// LimitOfFigures says why the safe figures of an analysis prove nothing about the user's lock, or returns nil.
func LimitOfFigures(ctx context.Context, p *plan.Plan) *checker.Limit {
	gaps := slices.Concat(p.Request.Gaps, caveat.ModelGap(ctx, &p.Config, nil), caveat.GapsOfFigures(ctx, &p.Config))
	if len(gaps) == 0 {
		return nil
	}
	return report.Undecided(report.GapText(gaps))
}

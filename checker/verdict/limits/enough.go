package limits

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// Enough finds how long the pause or delay of an untimed counterexample has to last with the check's
// durations. It returns nil if the run has neither, if the length does not decide the violation, or
// if the budget runs out.
func Enough(ctx context.Context, check *plan.Plan, violation *checker.PropertyResult) (*report.SufficientFault, error) {
	kind := holdUpOf(violation.Trace)
	if kind == "" || !hasShorthand(check, kind) || violation.Kind == "liveness" {
		return nil, nil
	}
	o, err := NewPlainSurvey(ctx, check, budget.QuickLimit).under(kind)
	if err != nil || !slices.Contains(o.Properties, violation.Name) { // it has no timed counterpart
		return nil, nil
	}

	o.properties = []string{violation.Name}
	limit := o.limitOf(kind, check.BoundFlag(kind))
	_, err = o.Outcome()
	hasThreshold := limit.LastSafe != "" && limit.FirstUnsafe != "" && !limit.Undecided && !limit.Sampled
	if err != nil || !hasThreshold {
		return nil, err
	}

	return &report.SufficientFault{
		Fault:      kind,
		Length:     limit.FirstUnsafe,
		JobTime:    relevantJobTime(o.Plan),
		BoundGiven: check.Given(limit.Flag),
		Claim:      o.Claim(violation.Name, true, map[string]string{limit.Flag: limit.FirstUnsafe}),
	}, nil
}

// holdUpOf returns the first pause or delay in a trace, as a kind of fault, or "".
func holdUpOf(trace *checker.Trace) string {
	for _, step := range trace.Steps {
		if step.Fault == "pause" || step.Fault == "delay" {
			return step.Fault
		}
	}
	return ""
}

// hasShorthand reports whether --pause or --delay gives the length of a kind of fault. A freeze has
// no such flag, and a model may have taken the name for a duration of its own.
func hasShorthand(check *plan.Plan, kind string) bool {
	return check.BoundFlag(kind) != "" && kind != "freeze" && check.FlagOf(kind) == ""
}

// relevantJobTime returns how long the job of a timed check takes, or "" if that adds nothing to a pause.
func relevantJobTime(timed *plan.Plan) string {
	total := timed.JobTime()
	if total == nil || total.Sign() == 0 || !relevance.Uses(&timed.Config, timed.FlagOf("work")) {
		return ""
	}
	return murphi.TimeSpan.Text(total)
}

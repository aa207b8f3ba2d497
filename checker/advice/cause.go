package advice

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// addCause finds out which faults the violation of a report needs.
func addCause(ctx context.Context, check *plan.Plan, r *report.Report) error {
	return cmp.Or(addFaultless(ctx, check, r), cause.AddNeededFaults(ctx, check, r))
}

// addFaultless sets r.Faultless and, if the violation that is shown needs no fault, r.FaultlessRun.
func addFaultless(ctx context.Context, check *plan.Plan, r *report.Report) error {
	if r.FaultlessRun != nil {
		return nil
	}
	if err := cause.AddFaultless(ctx, check, r); err != nil || !r.Faultless.Violated {
		return err
	}
	property := r.Violation().Name
	wantsShortest := r.AllShortest || r.Next > 0
	if r.Faultless.Property != property || wantsShortest {
		return nil
	}

	change := plan.WithFaults(&check.Config, "none")
	change.Task = "--faults none"
	changes := []plan.Change{change}
	if r.IgnoredTimers && r.Violation().Kind != "liveness" { // a run that keeps to the timers says more
		change.Timed = true
		changes = slices.Insert(changes, 0, change)
	}
	for _, change := range changes {
		run, err := runViolating(ctx, check, change, property)
		if run != nil && isRuledOutInTime(check, r, run.Violation()) {
			r.Faultless = report.Claim{}
			return nil
		}
		if run != nil || err != nil {
			r.FaultlessRun = run
			return err
		}
	}
	return nil
}

// isRuledOutInTime reports whether a report shows a stuck lock behind a timed check, whose durations do
// not allow the run of another violation.
func isRuledOutInTime(check *plan.Plan, r *report.Report, other *checker.PropertyResult) bool {
	isBehindTimedCheck := r.Result.Varied != nil && r.Result.Varied.Stuck
	return isBehindTimedCheck && check.StuckInTime(other.Trace, other.Name) != plan.Found
}

// runViolating returns the report of a changed check that shows a violation of the property, or nil.
func runViolating(ctx context.Context, check *plan.Plan, change plan.Change, property string) (*report.Report, error) {
	// The command selects the property only if it would otherwise show another.
	for _, selected := range [][]string{nil, {property}} {
		change.Properties = selected
		changed, err := check.With(change)
		if err != nil {
			return nil, nil
		}
		changed.Typed.MaxDepth, changed.Typed.MaxStates = nil, 0 // its command must reach the longer run
		limits := request.Limits{MaxStates: budget.FaultlessRun.States, Headline: true, Workers: check.Request.Workers}
		trial, err := verdict.Try(ctx, changed, limits, verdict.WorstHarm)
		if err != nil {
			return nil, checker.Bug(err)
		}
		run := trial.Describe(ctx)
		if shown := run.Violation(); shown != nil && shown.Name == property {
			return run, nil
		}
	}
	return nil, nil
}

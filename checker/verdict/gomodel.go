package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// CheckGoModel is [Check] for a model in Go. sys is its system for the request.
func CheckGoModel(ctx context.Context, c plan.GoPlan, sys *gosystem.System) (Final, error) {
	r, err := decideGoModel(ctx, c, sys)
	if err != nil {
		return Final{}, err
	}
	if err := addGoCaveats(c, sys, r); err != nil {
		return Final{}, err
	}
	if note := sys.NoteOnGoals(r); note != "" && !c.IsCell() { // a table would repeat it for each column
		r.Notes = append(r.Notes, note)
	}
	return finish(r, slices.Concat(c.Request.Gaps, caveat.IdleFaultGaps(&c.Request, r.IdleFaults))), nil
}

// decideGoModel runs the searches for the verdict and the worst harm.
func decideGoModel(ctx context.Context, c plan.GoPlan, sys *gosystem.System) (*report.Report, error) {
	r, err := c.Run(ctx, sys)
	if err != nil {
		return nil, err
	}
	evidence := report.Evidence{Model: r.Model, Own: r.Result}

	// Two holders appear some steps before a stale write, and must not hide it. A table follows up by itself.
	harm := slices.IndexFunc(r.Result.Properties, func(p checker.PropertyResult) bool { return words.LosesData(p.Name) })
	harmIsOpen := harm >= 0 && r.Result.Properties[harm].Decision == checker.Undecided
	if harmIsOpen && endedAtLimit(r, checker.LimitBudget) && !c.IsCell() {
		longer := c.Try(ctx, plan.Change{}, plan.Effort{Budget: budget.LossInGoModel, Until: []string{r.Result.Properties[harm].Name}})
		if longer.Err != nil {
			return nil, longer.Err
		}
		evidence.Further = []report.Finding{{Result: longer.Result, Runs: report.SameRuns}}
	}

	r.Result, _ = report.Decide(evidence)
	r.Tool = plan.Tool
	if endedAtLimit(r, checker.LimitBudget) {
		r.DecideWith = `verify.Properties("all")`
	}
	return r, nil
}

// addGoCaveats says what was not tested for the properties that hold, or why a search may never end.
func addGoCaveats(c plan.GoPlan, sys *gosystem.System, r *report.Report) error {
	besideViolation := r.Result.Verdict == checker.Unsafe && r.UpholdsSomething()
	if r.Result.Verdict == checker.Safe || besideViolation {
		gosystem.WarnOfUnreached(r)
		return sys.WarnOfIdleSteps(r, c.IsCell())
	}

	if sys.LoopsUndecided() { // the states are finite, so no field keeps growing
		r.Notes = append(r.Notes, "The search for loops did not finish. verify.Fair() needs all states and steps in memory.")
		return nil
	}
	if endedAtLimit(r, checker.LimitTime, checker.LimitStates, checker.LimitMemory, checker.LimitDisk) {
		if note := sys.GrowingField(); note != "" {
			r.Notes = append(r.Notes, note)
		}
	}
	return nil
}

func endedAtLimit(r *report.Report, kinds ...string) bool {
	return r.Result.Limit != nil && slices.Contains(kinds, r.Result.Limit.Kind)
}

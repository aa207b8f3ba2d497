package durations

import (
	"context"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
)

// Confirm holds the answer of an untimed search to the request's durations, as a check would. Otherwise
// advice could print a command as SAFE that is UNSAFE when the user runs it. If the durations overturn
// the answer, its traces are those of a timed search.
func Confirm(ctx context.Context, own plan.Answer) plan.Answer {
	if own.Err != nil || own.PlainTypes != nil || own.Plan.SkipsDefaults() {
		return own
	}

	steps := verdictSteps()
	if own.Effort.Budget != (budget.Size{}) {
		steps = adviceSteps()
	}
	evidence, err := inquire(ctx, own.Plan, own.Result, own.Plan.SettingsFor(own.Effort), steps)
	if err != nil {
		return plan.Refusal(own.Plan, err)
	}

	confirmed := own
	confirmed.Result, _ = report.Decide(evidence)
	if !own.Effort.NoTraces {
		return confirmed
	}

	confirmed.Rules = own.Rules // callers number them by the plan's model
	for _, finding := range evidence.Further {
		confirmed.Zones = max(confirmed.Zones, finding.Result.Zones) // they count against the budget
		confirmed.LeapZones = max(confirmed.LeapZones, finding.Result.LeapZones)
	}
	return confirmed
}

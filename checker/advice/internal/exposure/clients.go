package exposure

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/probe"
)

// WithExtraClient returns the most severe harm that a short search finds in a SAFE check with one
// more client, or nil. The effect has no Kind.
func WithExtraClient(ctx context.Context, check *plan.Plan) (*report.FaultEffect, error) {
	flag := check.FlagOf("clients")
	clients, err := strconv.Atoi(check.Settings.Params[flag])
	if err != nil || !subject.MayNeedExtraClient(&check.Config) || budget.Spent(ctx) {
		return nil, nil
	}

	size := params{flag: strconv.Itoa(clients + 1)}
	flags := phrase.Flags(size)
	change := plan.Change{Task: flags, Params: size, Safety: true, Probe: true, Advisory: true, OnlyHarms: !check.Request.Timed}
	answer := probe.Try(ctx, check, change, plan.Effort{Budget: budget.ExtraClient, Headline: true})

	// A step that fails with more clients is a limit of the model, and no harm of the lock.
	violated := slices.DeleteFunc(answer.Violated(), func(name string) bool { return name == report.RunTimeError })
	if len(violated) == 0 {
		return nil, answer.Bug()
	}

	effect := &report.FaultEffect{Outcome: report.Minor, Property: violated[0], Flags: flags, Claim: answer.Plan.Claim(violated[0], true, nil)}
	if slices.Contains(words.Severe(answer.Plan.Properties), effect.Property) {
		effect.Outcome = report.Breaks
	}
	return effect, nil
}

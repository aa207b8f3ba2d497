package exposure

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/model/murphi/syntax"
)

// WithExtraClient returns the most severe harm that a short search finds in a SAFE check with one
// more client, or nil. The effect has no Kind.
func WithExtraClient(ctx context.Context, check subject.Check) (*report.FaultEffect, error) {
	flag := check.FlagOf("clients")
	clients, err := strconv.Atoi(check.Settings.Params[flag])
	if err != nil || !MayNeedExtraClient(check) || probe.Spent(ctx) {
		return nil, nil
	}

	size := params{flag: strconv.Itoa(clients + 1)}
	flags := phrase.Flags(size)
	larger, err := check.With(subject.Change{Task: flags, Params: size, Safety: true, Probe: true, Advisory: true, OnlyHarms: !check.Request.Timed})
	if err != nil { // the model allows no more clients
		return nil, nil
	}

	answer, err := probe.Decide(ctx, larger, subject.Effort{States: extraClientLimit(check), Headline: true})

	// A step that fails with more clients is a limit of the model, and no harm of the lock.
	violated := slices.DeleteFunc(answer.Violated(), func(name string) bool { return name == report.RunTimeError })
	if len(violated) == 0 {
		return nil, probe.Bug(err)
	}

	effect := &report.FaultEffect{Outcome: report.Minor, Property: violated[0], Flags: flags, Claim: larger.Claim(violated[0], true, nil)}
	if slices.Contains(words.Severe(larger.Properties), effect.Property) {
		effect.Outcome = report.Breaks
	}
	return effect, nil
}

func extraClientLimit(check subject.Check) int64 {
	if check.Request.Timed {
		return probe.ExtraClientStates / probe.ZoneCost
	}
	return probe.ExtraClientStates
}

// MayNeedExtraClient reports whether a harm may need more clients than the check has. In a queue, a
// waiter can mistake the exit of the waiter before it for its turn, which takes three. A user's
// model may have such a race too. A proof covers any number.
func MayNeedExtraClient(check subject.Check) bool {
	hasQueue := slices.ContainsFunc(check.Model.Vars, func(v *syntax.VarDecl) bool { return v.Role == "queue" })
	return (hasQueue || !check.Library) && !check.Request.Prove
}

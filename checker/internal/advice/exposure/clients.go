package exposure

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// extraClientStates bounds the search with one more client. A whole search has some twenty times
// the states of the verdict, but the known races of three clients take a short run.
const extraClientStates = 25_000

// WithExtraClient returns the most severe harm that a short search finds in a SAFE check with one
// more client, or nil. The effect has no Kind.
func WithExtraClient(ctx context.Context, check subject.Check) (*report.FaultEffect, error) {
	flag := check.FlagOf("clients")
	clients, err := strconv.Atoi(check.Settings.Params[flag])
	if err != nil || !mayNeedExtraClient(check) || probe.Spent(ctx) {
		return nil, nil
	}

	size := params{flag: strconv.Itoa(clients + 1)}
	flags := phrase.Flags(size)
	larger, err := check.With(subject.Change{Task: flags, Params: size, Safety: true, Probe: true, Advisory: true, OnlyHarms: !check.Asked.Timed})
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
	if check.Asked.Timed {
		return extraClientStates / probe.ZoneCost
	}
	return extraClientStates
}

// LossWithThirdClient implements the method of that name in package verify. It is the search of
// [WithExtraClient] without what lost data does not depend on, so it gets at least as far.
func LossWithThirdClient(ctx context.Context, check subject.Check) (*report.Report, error) {
	flag := check.FlagOf("clients")
	twoByDefault := check.Settings.Params[flag] == "2" && !check.Given(flag) && check.Variant[flag] == ""
	aboutData := slices.DeleteFunc(slices.Clone(check.Properties), func(name string) bool { return !words.LosesData(name) })
	if !twoByDefault || len(aboutData) == 0 || !mayNeedExtraClient(check) {
		return nil, nil
	}

	size := params{flag: "3"}
	change := subject.Change{Task: phrase.Flags(size), Params: size, Properties: aboutData, Safety: true, Advisory: true, OnlyHarms: !check.Asked.Timed}
	found, gaveUp, err := searchForLoss(ctx, check, change, extraClientLimit(check))
	if !gaveUp || len(check.Settings.Faults) < 2 {
		return found, err
	}

	// Many faults can use up the budget before the race that one of them causes, and adding a
	// fault must not turn a failure into a pass.
	for _, fault := range check.Settings.Faults {
		found, _, err = searchForLoss(ctx, check, withOnly(check, change, fault), extraClientLimit(check))
		if found != nil || err != nil {
			break
		}
	}
	return found, err
}

// withOnly restricts a change to one of the check's faults. A timed search can afford that only once.
func withOnly(check subject.Check, change subject.Change, fault murphi.FaultBudget) subject.Change {
	if check.Asked.Timed {
		change.Timed = true // this drops --pause and --delay
		fault.Max = 1
		if length, isBounded := check.DurationOf(check.BoundFlag(fault.Kind)); isBounded {
			change.Durations = params{length.Flag: length.Text}
		}
	}
	change.Faults = listed([]murphi.FaultBudget{fault})
	return change
}

// searchForLoss returns a report if the changed check violates one of its properties, or is cut short.
// gaveUp says that it has reached its limit on states instead.
func searchForLoss(ctx context.Context, check subject.Check, change subject.Change, states int64) (found *report.Report, gaveUp bool, err error) {
	larger, err := check.With(change)
	if err != nil { // the model allows no more clients
		return nil, false, nil
	}
	res, err := larger.Search(ctx, subject.Effort{States: states, Headline: true, Sliced: true})
	if err != nil {
		return nil, false, probe.Bug(err)
	}

	lost := slices.IndexFunc(change.Properties, probe.Of(larger.Model, res).Violates)
	switch {
	case lost >= 0:
		found = larger.Report(res)
		found.Command = larger.CommandWith(change.Params, change.Properties[lost])
		return found, false, nil
	case !report.Reproducible(res):
		return check.Report(&checker.Result{Verdict: checker.Incomplete, Limit: res.Limit}), false, nil
	}
	return nil, res.Limit != nil, nil
}

// mayNeedExtraClient reports whether a harm may need more clients than the check has. In a queue, a
// waiter can mistake the exit of the waiter before it for its turn, which takes three. A user's
// model may have such a race too. A proof covers any number.
func mayNeedExtraClient(check subject.Check) bool {
	hasQueue := slices.ContainsFunc(check.Model.Vars, func(v *syntax.VarDecl) bool { return v.Role == "queue" })
	return (hasQueue || !check.Library) && !check.Asked.Prove
}

package assumption

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/probe"
)

// EffectOfOverrun says what overrunning work does to the properties that hold in a result.
func EffectOfOverrun(ctx context.Context, c *plan.Plan, res *checker.Result) subject.Overrun {
	claimed := claimedProperties(res)
	if claimed == nil || !mayOverrun(&c.Config) {
		return subject.OverrunUnknown
	}

	params := map[string]string{caveat.HoldFlag: caveat.HoldOverruns}
	overrunning := plan.Change{Task: phrase.Flags(params), Params: params, Safety: c.Request.Prove, Advisory: true}
	answer := probe.Try(ctx, c, overrunning, plan.Effort{Budget: budget.Overrun, First: res.Verdict == checker.Safe})

	isOpen := func(property string) bool { return !answer.Holds(property) }
	switch {
	case slices.ContainsFunc(claimed, answer.Violates):
		return subject.OverrunBreaks
	case slices.ContainsFunc(claimed, isOpen):
		return subject.OverrunUnknown
	case c.Request.Prove || c.ForAnyClients: // the search had only some number of clients
		return subject.OverrunUnknown
	}
	return subject.OverrunHarmless
}

// EffectOfOverrunUnder is [EffectOfOverrun] for a table in which each of some faults occurs alone.
func EffectOfOverrunUnder(ctx context.Context, c *plan.Plan, kinds []string) subject.Overrun {
	if !mayOverrun(&c.Config) {
		return subject.OverrunUnknown
	}
	combined := subject.OverrunHarmless
	for _, kind := range kinds {
		change := plan.WithFaults(&c.Config, kind)
		change.Advisory = true
		answer := probe.Try(ctx, c, change, plan.Effort{Budget: budget.Overrun})
		if answer.Outcome() == plan.Refused { // the request needs its own faults
			combined = subject.OverrunUnknown
			continue
		}

		switch effect := EffectOfOverrun(ctx, answer.Plan, answer.Result); effect {
		case subject.OverrunBreaks:
			return effect
		case subject.OverrunUnknown:
			combined = effect
		}
	}
	return combined
}

// mayOverrun reports whether a check takes the work to fit the lease, and has a parameter that lifts that.
func mayOverrun(c *subject.Config) bool {
	workFits := !c.Request.Timed && c.Settings.Params[caveat.HoldFlag] != caveat.HoldOverruns
	return workFits && c.Catalogued() && c.Offers(caveat.HoldFlag, caveat.HoldOverruns) && relevance.Uses(c, caveat.HoldFlag)
}

// claimedProperties returns those that hold in a SAFE, or beside a harm that loses no data.
func claimedProperties(res *checker.Result) (names []string) {
	losesData := slices.ContainsFunc(res.Violated(), words.LosesData)
	if res.Verdict == checker.Incomplete || losesData {
		return nil
	}
	for _, property := range res.Properties {
		if property.Decision == checker.Holds {
			names = append(names, property.Name)
		}
	}
	return names
}

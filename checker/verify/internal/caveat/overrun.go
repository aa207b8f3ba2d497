package caveat

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/checker/verify/internal/subject/relevance"
	"lockcheck/specs"
)

// This file decides whether a result rests on work that finishes within the lease. Fencing alone does
// not settle that: a fenced job that reads first can still lose an update if it overruns.

// The parameter with which a library model, or a copy of one, lets the work outlast the lease.
const holdFlag, holdOverruns = "hold", "overruns"

// overrunStates bounds the search with overrunning work.
const overrunStates = 50_000

// EffectOfOverrun says what overrunning work does to the properties that hold in a result.
func EffectOfOverrun(ctx context.Context, c subject.Check, res *checker.Result) subject.Overrun {
	claimed := claimedProperties(res)
	if claimed == nil || !mayOverrun(c.Config) {
		return subject.OverrunUnknown
	}

	params := map[string]string{holdFlag: holdOverruns}
	overrunning, err := c.With(subject.Change{Task: phrase.Flags(params), Params: params, Safety: c.Request.Prove, Advisory: true})
	if err != nil { // the product cannot overrun
		return subject.OverrunUnknown
	}

	// After an error, the answer decides nothing.
	answer, _ := probe.Decide(ctx, overrunning, subject.Effort{States: overrunStates, First: res.Verdict == checker.Safe})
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
func EffectOfOverrunUnder(ctx context.Context, c subject.Check, kinds []string) subject.Overrun {
	if !mayOverrun(c.Config) {
		return subject.OverrunUnknown
	}
	combined := subject.OverrunHarmless
	for _, kind := range kinds {
		change := subject.WithFaults(c.Config, kind)
		change.Advisory = true
		faulty, err := c.With(change)
		if err != nil { // the request needs its own faults
			combined = subject.OverrunUnknown
			continue
		}

		answer, _ := probe.Decide(ctx, faulty, subject.Effort{States: overrunStates})
		switch effect := EffectOfOverrun(ctx, faulty, answer.Result); effect {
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
	workFits := !c.Request.Timed && c.Settings.Params[holdFlag] != holdOverruns
	return workFits && c.Catalogued() && c.Offers(holdFlag, holdOverruns) && relevance.Uses(c, holdFlag)
}

// claimedProperties returns those that hold in a SAFE, or beside a harm that loses no data.
func claimedProperties(res *checker.Result) (names []string) {
	losesData := slices.ContainsFunc(probe.Answer{Result: res}.Violated(), words.LosesData)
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

// withWorkAssumption corrects the main assumption of a check by the effect of overrunning work.
func (c check) withWorkAssumption(main report.CaveatList) report.CaveatList {
	isAboutWork := func(caveat report.Caveat) bool { return caveat.About == report.AboutWorkInLease }
	switch {
	case c.Overrun == subject.OverrunHarmless && !c.renews(): // a model's own assumption is about renewals too
		return slices.DeleteFunc(main, isAboutWork)
	case c.Overrun == subject.OverrunBreaks && !slices.ContainsFunc(main, isAboutWork):
		return slices.Concat(workAssumption(c.spec()), main)
	}
	return main
}

func (c check) renews() bool {
	renewal := Renewal(c.Config)
	return renewal == nil || renewal.Every != ""
}

// spec returns the library's file of the check's lock, or of the lock that it is a copy of.
func (c check) spec() string {
	if c.Library {
		return c.Entry.Spec
	}
	original, _ := specs.Find(c.Model.Head.BasedOn.Name)
	return original.Spec
}

// workAssumption returns that caveat in the words of the first entry of a spec that has it.
func workAssumption(spec string) report.CaveatList {
	entries, _ := specs.Entries() // the check has loaded them
	for _, entry := range entries {
		if entry.Spec == spec && boundsWork(entry.Assumes) {
			return report.CaveatList{caveatOf(entry.Assumes)}
		}
	}
	return nil
}

func boundsWork(assumes specs.Assumption) bool { return assumes.Unless[holdFlag] == holdOverruns }

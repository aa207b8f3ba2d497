package exposure

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// otherFaults returns what each fault that a SAFE left out does beside the check's own.
//
// Holding each to the durations takes a second, larger search. Text only lists the harms, so for a
// guarded lock it can do without. But if no fault breaks the lock, text promises that no single
// fault does, and that must hold with the durations.
func (t *table) otherFaults(ctx context.Context) []report.FaultEffect {
	if !t.check.Asked.ShortAdvice || !t.durationsRarelyMatter() {
		return t.column(ctx, scenario{beside: true})
	}

	harms := &table{check: t.check, budget: t.budget, kinds: t.kinds, onlyHarms: true}
	effects := harms.column(ctx, scenario{beside: true})
	t.recordBug(harms.err)
	if len(report.WithOutcome(effects, report.Breaks)) > 0 {
		return effects
	}
	return probe.Map(ctx, t.check.Config, effects, t.confirmAlone)
}

// durationsRarelyMatter reports whether an untimed check of a guarded lock has durations, of a kind
// that is unlikely to add a harm. A lease is one. The time for which a restarted Redlock node stays
// away is not, because fencing does not make up for it.
func (t *table) durationsRarelyMatter() bool {
	check := t.check
	if check.Asked.Timed || !t.guarded(nil) {
		return false
	}

	lease := check.FlagOf("lease")
	givenBesideLease := func(d murphi.DurationSetting) bool { return d.Flag != lease && check.Given(d.Flag) }
	if slices.ContainsFunc(check.Settings.Durations, givenBesideLease) {
		return caveat.Coverage(check.Config, nil) == report.AllDurations
	}
	hasOwnDefaults := !check.Library && len(check.Settings.Durations) > 0
	return check.Given(lease) || hasOwnDefaults
}

// confirmAlone returns an effect that was found without the durations, unless with them the fault
// alone breaks the lock or is undecided.
func (t *table) confirmAlone(ctx context.Context, effect report.FaultEffect) report.FaultEffect {
	if !effect.Spares() || t.keepsSevereProperties(ctx, effect.Kind) {
		return effect
	}

	alone := t.search(ctx, scenario{fault: effect.Kind}).FaultEffect
	if alone.Outcome != report.Breaks && alone.Outcome != report.NotDecided {
		return effect
	}
	alone.Kind = effect.Kind
	return alone
}

// keepsSevereProperties reports whether a search for only those properties shows that they hold under
// one kind of fault. It runs on a slice of the model, which is much smaller. A user's model needs a
// timed search, which cannot be sliced, so it is not tried.
func (t *table) keepsSevereProperties(ctx context.Context, kind string) bool {
	if !t.check.Library {
		return false
	}
	change := t.withFault(kind, nil)
	change.Properties = words.Severe(t.check.Properties)
	check, ok := t.derive(ctx, scenario{}, change)
	if !ok {
		return false
	}

	answer, err := probe.Decide(ctx, check, subject.Effort{States: t.budget.alone, First: true, Sliced: true})
	t.recordBug(err)
	return answer.Verdict == checker.Safe
}

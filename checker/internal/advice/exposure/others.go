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
// Holding each combination to the durations takes a second, larger search. So for a guarded lock it
// looks for harms without them, and then confirms only what the output promises: that a fault alone
// does not break the lock.
func (t *table) otherFaults(ctx context.Context) []report.FaultEffect {
	// JSON version 2 gives every fault's outcome. A lock of the library can afford the exact one,
	// because its second search is usually untimed.
	listsEveryFault := !t.check.Asked.ShortAdvice
	exact := listsEveryFault && t.check.Library
	if exact || !t.durationsRarelyMatter() {
		return t.column(ctx, scenario{beside: true})
	}

	harms := &table{check: t.check, budget: t.budget, kinds: t.kinds, onlyHarms: true}
	effects := harms.column(ctx, scenario{beside: true})
	t.recordBug(harms.err)

	// Text promises that no other single fault breaks the lock, unless it lists one that does.
	someBreak := len(report.WithOutcome(effects, report.Breaks)) > 0
	if someBreak && !listsEveryFault {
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

// confirmAlone checks an effect that was found without the durations. It returns the effect of the
// fault alone with them, unless that shows less.
func (t *table) confirmAlone(ctx context.Context, effect report.FaultEffect) report.FaultEffect {
	if !effect.Spares() || t.keepsSevereProperties(ctx, effect.Kind) {
		return effect
	}

	alone := t.search(ctx, scenario{fault: effect.Kind}).FaultEffect
	neverFires := alone.Outcome == report.NotModelled || alone.Outcome == report.Immune
	keepsLesserHarm := effect.Outcome == report.Minor && alone.Spares()
	if neverFires || keepsLesserHarm {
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

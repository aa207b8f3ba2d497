package exposure

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
)

// otherFaults returns what each fault that a SAFE left out does beside the check's own.
//
// Holding each combination to the durations takes a second, larger search. So where that is
// unnecessary or too costly, it looks for harms without them, and then tries each fault alone with them.
func (t *table) otherFaults(ctx context.Context) []report.FaultEffect {
	covered := caveat.Coverage(&t.check.Config, nil) == report.AllDurations
	if !t.defersDurations(covered) {
		return t.column(ctx, scenario{beside: true})
	}

	harms := &table{check: t.check, budget: t.budget, kinds: t.kinds, onlyHarms: true}
	effects := harms.column(ctx, scenario{beside: true})
	t.recordBug(harms.err)

	// With that coverage, the searches beside the check's pauses have included the durations. One may
	// have been too large, which matters only if the output says that a fault does no harm.
	someBreak := len(report.WithOutcome(effects, report.Breaks)) > 0
	listsOnlyHarms := t.check.Request.ShortAdvice && someBreak
	if covered && listsOnlyHarms {
		return effects
	}
	return probe.Map(ctx, &t.check.Config, effects, t.confirmAlone)
}

// defersDurations reports whether an untimed check of a guarded lock looks for harms without its
// durations first. covered says that the check's own faults stand for any durations.
func (t *table) defersDurations(covered bool) bool {
	check := t.check
	if check.Request.Timed || !t.guarded(nil) {
		return false
	}

	given := func(d murphi.DurationSetting) bool { return check.Given(d.Flag) }
	if check.Library {
		// Without that coverage, a guard does not make up for the durations: enough delayed messages
		// outlast Chubby's lock-delay. JSON gives every outcome, so it is always exact.
		return covered && check.Request.ShortAdvice && slices.ContainsFunc(check.Settings.Durations, given)
	}

	// A user's model needs a timed search, which is too large for every combination of faults.
	lease := check.FlagOf("lease")
	givenBesideLease := func(d murphi.DurationSetting) bool { return d.Flag != lease && given(d) }
	if slices.ContainsFunc(check.Settings.Durations, givenBesideLease) {
		return covered
	}
	return len(check.Settings.Durations) > 0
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

	answer := probe.Decide(ctx, check, plan.Effort{Budget: budget.Of(t.budget.Alone.States), First: true, Sliced: true})
	t.recordBug(answer.Err)
	return answer.Verdict == checker.Safe
}

// clearHarmsOfOwnFaults acquits each fault of a harm that the check's own faults do without it. A proof does
// not look for a stuck lock, but the searches of the other faults do.
func (t *table) clearHarmsOfOwnFaults(ctx context.Context, effects []report.FaultEffect) {
	isUnproved := func(effect report.FaultEffect) bool {
		return effect.Property != "" && !slices.Contains(t.check.Properties, effect.Property)
	}
	if !slices.ContainsFunc(effects, isUnproved) {
		return
	}

	answer := plan.Undecided()
	if own, ok := t.derive(ctx, scenario{}, plan.WithFaults(&t.check.Config, murphi.FaultList(t.check.Settings.Faults))); ok {
		answer = t.classify(ctx, own, t.budget.Alone).answer
	}
	for i, effect := range effects {
		if isUnproved(effect) && answer.Violates(effect.Property) {
			effects[i] = report.FaultEffect{Kind: effect.Kind, Outcome: report.Harmless, Trial: &report.Trial{}}
		}
	}
}

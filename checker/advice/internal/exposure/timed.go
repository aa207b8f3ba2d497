package exposure

import (
	"context"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/limits"
	"lockcheck/model/murphi"
)

// A timed SAFE names the harmless faults too. This file keeps that list true and complete.

// tryLongJob corrects the effects that are harmless only because the check's default job takes no time.
// For example, a partition ends a database session only after minutes.
func (t *table) tryLongJob(ctx context.Context, effects []report.FaultEffect) {
	if !caveat.AssumesJobTime(&t.check.Config) || report.WithOutcome(effects, report.Harmless) == nil {
		return
	}
	length := murphi.TimeSpan.Text(limits.LongJobTime(t.check))
	long, err := t.check.With(plan.Change{Task: "a long job", Durations: params{request.JobTimeFlag: length}})
	if err != nil { // the model takes no --job-time
		return
	}

	longJob := newTable(long, t.budget)
	for i, effect := range effects {
		if effect.Outcome != report.Harmless {
			continue
		}
		if harm := longJob.search(ctx, scenario{fault: effect.Kind}).FaultEffect; harm.Outcome == report.Breaks {
			harm.Kind = effect.Kind
			harm.Flags += " --" + request.JobTimeFlag + " " + length
			effects[i] = harm
		}
	}
	t.recordBug(longJob.err)
}

// immuneWithoutRules returns the faults that cannot affect the lock, and that neither the model nor the request has.
func (t *table) immuneWithoutRules() (immune []report.FaultEffect) {
	for _, kind := range subject.FaultKinds(t.check.Model, t.check.Entry, t.check.Settings.Params) {
		if !slices.Contains(t.check.Model.FaultKinds(), kind) && !slices.Contains(t.check.Immune, kind) {
			effect := t.unfired(scenario{fault: kind}).FaultEffect
			effect.Kind = kind
			immune = append(immune, effect)
		}
	}
	return immune
}

// furtherPause returns what one more pause than a timed check allows does, or nil unless that is harmful.
// Pauses add up, and a client that has had one is likely to have another.
func (t *table) furtherPause(ctx context.Context) *report.FaultEffect {
	faults := slices.Clone(t.check.Settings.Faults)
	i := slices.IndexFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == "pause" && f.Max > 0 })
	if !t.check.Request.Timed || i < 0 {
		return nil
	}
	faults[i].Max++

	list := murphi.FaultList(faults)
	paused, ok := t.derive(ctx, scenario{}, plan.WithFaults(&t.check.Config, list))
	if !ok {
		return nil
	}
	effect := t.classify(ctx, paused, t.budget.Alone).FaultEffect
	if effect.Outcome != report.Breaks && effect.Outcome != report.Minor {
		return nil
	}
	effect.Kind = "pause"
	effect.Flags = "--faults " + list
	return &effect
}

package exposure

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// bothActWithoutFault returns how two clients of a user's model can both act as holder although nothing
// fails, as when one takes the lock from a healthy holder. It returns nil if it finds no way.
func (t *table) bothActWithoutFault(ctx context.Context) *report.FaultEffect {
	if t.check.Library || slices.Contains(t.check.Properties, words.MutualExclusion) {
		return nil
	}
	change := plan.WithFaults(&t.check.Config, "none")
	change.Properties = []string{words.MutualExclusion}
	faultless, ok := t.derive(ctx, scenario{}, change)
	if !ok { // the model does not say who acts as holder
		return nil
	}

	effect := t.classify(ctx, faultless, t.budget.Alone).FaultEffect
	if effect.Property != words.MutualExclusion {
		return nil
	}
	effect.Flags = "--faults none --property " + words.MutualExclusion
	return &effect
}

// bothAct returns how two clients can both act as holder although storage guards their writes.
// It returns nil if it finds no way, or if the verdict is about mutual exclusion already.
func (t *table) bothAct(ctx context.Context) *report.FaultEffect {
	// A model that gets the property only by name has the general warning, which needs no search.
	isDeclared := slices.ContainsFunc(t.check.Model.Properties, func(r *syntax.Rule) bool { return r.Title == words.MutualExclusion })
	if !isDeclared || !t.guarded(nil) || slices.Contains(t.check.Properties, words.MutualExclusion) {
		return nil
	}
	effect := t.firstHarm(ctx, nil, words.MutualExclusion, []string{"pause", "partition"})
	if effect.Outcome != report.Breaks {
		return nil
	}
	effect.Flags = strings.TrimSpace("--property " + words.MutualExclusion + " " + effect.Flags)
	return &effect
}

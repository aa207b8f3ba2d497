package limits

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
)

// Leaps may finish a search in its first level, for which a meter charges nothing else.
func TestLeapsCountAgainstBudgets(t *testing.T) {
	ctx := budget.Shared(t.Context(), 1000)
	m := &meter{ctx: ctx, Left: 500}
	m.observe(checker.Progress{LeapTransitions: 400})
	transitionsPerState := budget.Of(1).Transitions()
	if shared, _ := budget.Left(ctx); m.Left != 100 || shared != 1000-400/transitionsPerState || m.Stopped() {
		t.Errorf("the meter has %d left, and the budget %d", m.Left, shared)
	}
	m.observe(checker.Progress{LeapTransitions: 101})
	if !m.Stopped() {
		t.Errorf("the meter goes on with %d left", m.Left)
	}

	if split, whole := budget.Work(&checker.Result{Zones: 10, LeapZones: 90}), budget.Work(&checker.Result{Zones: 100}); split != whole {
		t.Errorf("100 zones cost %d with leaps, and %d without", split, whole)
	}
}

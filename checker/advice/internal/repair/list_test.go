package repair_test

import (
	"testing"

	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verify/plantest"
)

func TestOnlyALargeCheckGetsTheSmallerBudget(t *testing.T) {
	for flags, want := range map[string]budget.Size{
		"faults=pause,delay,crash":          budget.OtherRepair,
		"faults=pause,delay,crash,failover": budget.UnlikelyRepair,
		"pause=45s":                         budget.UnlikelyRepair,
	} {
		check := plantest.Plan(plantest.Library("ttl"), flags)
		if got := repair.SideBudget(check, budget.OtherRepair); got != want {
			t.Errorf("%s: got %v, want %v", flags, got, want)
		}
		if got := repair.SideBudget(check, budget.Size{}); got != (budget.Size{}) {
			t.Errorf("%s: a search without a limit gets %v", flags, got)
		}
	}
}

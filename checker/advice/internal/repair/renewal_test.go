package repair_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

// Without a guard, ShedLock has three repairs. They make six sets, of which three renew. Two pairs are skipped,
// because one of their repairs cannot matter.
func TestRenewalIsNotTriedAgainstPausesOfAnyLength(t *testing.T) {
	for words, want := range map[string]string{"faults=pause": "2", "faults=clock-jump": "4"} {
		p := plantest.Plan(plantest.Library("shedlock-jdbc"), words)
		search := repair.New(p, plantest.Must(plantest.Verdict(t.Context(), p)).Violation(), repair.Quick)
		ctx := budget.Shared(t.Context(), budget.AdviceWork)
		if err := search.Fix(ctx, &report.Exposure{}); err != nil {
			t.Fatal(err)
		}

		// These searches are so small that together they cost less than one more would.
		left, _ := budget.Left(ctx)
		plantest.Equal(t, "searches with "+words, (budget.AdviceWork-left)/budget.Work(&checker.Result{}), want)
	}
}

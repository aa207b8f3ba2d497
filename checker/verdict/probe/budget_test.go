package probe_test

import (
	"context"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict/probe"
)

func TestSharesOfABudgetDoNotDependOnWorkers(t *testing.T) {
	for _, workers := range []int64{1, 2, 8} {
		ctx, c := budget.Shared(t.Context(), 1000), &subject.Config{}
		c.Request.Workers = workers
		shares := probe.Map(ctx, c, []int64{100, 0, 300, 200, 50, 400}, func(ctx context.Context, work int64) int64 {
			defer budget.Spend(ctx, work)
			return budget.Allowance(ctx, budget.Size{}).States
		})
		if want := []int64{250, 250, 250, 250, 200, 200}; !slices.Equal(shares, want) {
			t.Errorf("%d workers get the shares %v, want %v", workers, shares, want)
		}
		// This check has no model, so searching it would panic.
		if a := probe.Decide(ctx, nil, plan.Effort{}); a.Err != nil || a.Verdict != checker.Incomplete {
			t.Errorf("a spent budget gives %v, %v", a.Verdict, a.Err)
		}
		budget.Grant(ctx, 80)
		if allowed := budget.Allowance(ctx, budget.Of(50)); allowed.Zones != 20 || allowed.States != 50 {
			t.Errorf("a grant allows %d zones and %d states, want 20 and 50", allowed.Zones, allowed.States)
		}
	}
}

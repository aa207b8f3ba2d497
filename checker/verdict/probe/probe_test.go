package probe_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verdict/probe"
	"lockcheck/checker/verify/plantest"
)

func TestCachedAnswerIsThatOfASearchWithTheSameBudget(t *testing.T) {
	for name, c := range map[string]struct {
		result   checker.Result
		searches int
	}{
		"whole":  {checker.Result{Verdict: checker.Safe, States: 100}, 2},
		"sliced": {checker.Result{Verdict: checker.Safe, States: 10, Sliced: true}, 3}, // its size does not tell which budgets suffice
	} {
		// The check is SAFE, and needs a budget of 100 states.
		searches := 0
		target := plantest.Text(plantest.Counter)
		target.Engine = plantest.Engine(func(_ *plan.Plan, s plan.Settings) (*checker.Result, error) {
			searches++
			if s.MaxStates < 100 {
				return &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitStates}}, nil
			}
			return &c.result, nil
		})
		check := plantest.Plan(target, "")

		for _, states := range []int64{200, 99, 100, 200, 99} {
			a := probe.Decide(t.Context(), check, plan.Effort{Budget: budget.Of(states)})
			if a.Err != nil || (a.Verdict == checker.Safe) != (states >= 100) {
				t.Errorf("%s, budget %d: %v, %v", name, states, a.Verdict, a.Err)
			}
		}
		if searches != c.searches {
			t.Errorf("%s: %d searches, want %d", name, searches, c.searches)
		}
	}
}

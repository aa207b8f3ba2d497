package probe_test

import (
	"context"
	"sync"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/internal/probe"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
)

// safeRunner is a SAFE check that needs a budget of 100 states, and then gives its result.
type safeRunner struct {
	plan.Runner
	result   checker.Result
	searches int
}

func (*safeRunner) Key() string { return "check" }

func (r *safeRunner) Search(_ context.Context, e plan.Effort) (*checker.Result, error) {
	if r.searches++; e.States < 100 {
		return &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitStates}}, nil
	}
	return &r.result, nil
}

func TestCachedAnswerIsThatOfASearchWithTheSameBudget(t *testing.T) {
	for name, c := range map[string]struct {
		result   checker.Result
		searches int
	}{
		"whole":  {checker.Result{Verdict: checker.Safe, States: 100}, 2},
		"sliced": {checker.Result{Verdict: checker.Safe, States: 10, Sliced: true}, 3}, // its size does not tell which budgets suffice
	} {
		r := &safeRunner{result: c.result}
		check := *plan.Plan{Config: &subject.Config{Cache: new(sync.Map)}, Runner: r}
		for _, budget := range []int64{200, 99, 100, 200, 99} {
			a, err := probe.Decide(t.Context(), check, plan.Effort{States: budget})
			if err != nil || (a.Verdict == checker.Safe) != (budget >= 100) {
				t.Errorf("%s, budget %d: %v, %v", name, budget, a.Verdict, err)
			}
		}
		if r.searches != c.searches {
			t.Errorf("%s: %d searches, want %d", name, r.searches, c.searches)
		}
	}
}

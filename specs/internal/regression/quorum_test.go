package regression_test

import (
	"strconv"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

// Half of an even number of nodes is no majority: two clients could each have one half.
func TestRedlockWithAnEvenNumberOfNodesIsSafeWithoutFaults(t *testing.T) {
	redlock, err := plan.Library("redlock")
	if err != nil {
		t.Fatal(err)
	}
	for _, nodes := range []int{2, 4} {
		p, err := verdict.Plan(redlock, verify.NewRequest(verify.Faults("none"), verify.Param("nodes", strconv.Itoa(nodes))))
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Try(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%d nodes are %v", nodes, r.Result.Verdict)
		}
	}
}

package baseline

import (
	"testing"

	"lockcheck/checker"
)

func TestSuiteThatOutgrowsItsLimitDoesNotPass(t *testing.T) {
	limited := &checker.Result{
		Verdict: checker.Unsafe,
		Limit:   &checker.Limit{Kind: checker.LimitStates},
		Properties: []checker.PropertyResult{
			{Name: "grant-exclusion", Decision: checker.Violated},
			{Name: "balance-is-right", Decision: checker.Undecided},
		},
	}
	for holds, unfinished := range map[string]bool{"balance-is-right": true, "": false} {
		stored := reference{Check: Check{Counts: countsOf(limited), Holds: holds}}
		var j judgement
		stored.compareCounts(limited, &j)
		if j.Unfinished != unfinished {
			t.Errorf("with %q stored as holding: %+v", holds, j)
		}
	}
}

package report_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestOnlyAViolationThatGuardsDataLosesIt(t *testing.T) {
	for facts, want := range map[string]bool{
		"-no-stale-write":                   true,
		"+no-stale-write; -balance":         true, // the user's own invariant may stand for data
		"+no-stale-write; -grant-exclusion": false,
		"?no-stale-write; -grant-exclusion": false,
	} {
		if got := reportWith(facts).LosesData(); got != want {
			t.Errorf("%s: got %t", facts, got)
		}
	}
}

// reportWith returns a report whose invariants hold (+), are violated (-) or are undecided (?).
func reportWith(facts string) *report.Report {
	res := &checker.Result{Verdict: checker.Safe}
	for fact := range strings.SplitSeq(facts, "; ") {
		decision := checker.Decision(strings.IndexByte(marks, fact[0]))
		res.Properties = append(res.Properties, checker.PropertyResult{Name: fact[1:], Kind: "invariant", Decision: decision})
		if decision == checker.Violated {
			res.Verdict = checker.Unsafe
		}
	}
	return &report.Report{Result: res}
}

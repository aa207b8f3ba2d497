package text

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/term"
)

func TestLongFailureRepeatsItsTitleInATerminal(t *testing.T) {
	for failures, wantTitles := range map[int]int{1: 1, 30: 2} {
		comparison := &report.Comparison{}
		for i := range failures {
			comparison.Checks = append(comparison.Checks, report.Compared{
				Name:        strings.Repeat("x", i+1),
				Report:      &report.Report{Result: &checker.Result{Verdict: checker.Safe}},
				Differences: []report.Difference{{From: "suite", Severity: report.Error}},
			})
		}
		m := &report.Matrix{Selected: true, Gate: &report.Gate{Comparison: comparison, Expect: "unsafe"}}

		var screen strings.Builder
		if err := Matrix(&screen, m, term.TextOptions{VerdictLast: true}); err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(screen.String(), "FAILED"); got != wantTitles {
			t.Errorf("%d failures have %d titles:\n%s", failures, got, &screen)
		}
	}
}

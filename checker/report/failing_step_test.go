package report_test

import (
	"testing"

	"lockcheck/checker/report"
)

func TestFiguresAfterARunTimeErrorAreIncomplete(t *testing.T) {
	for violated, want := range map[string]bool{report.RunTimeError: true, "no-stale-write": false} {
		check := &report.Report{Result: result(violated), CaveatList: report.CaveatList{{Step: violated}}}
		for name, figures := range map[string]interface{ IsIncomplete() bool }{
			"tolerances": &report.Tolerances{Request: check},
			"met":        &report.Tolerances{Request: check, Met: true},
			"threshold":  &report.Threshold{Beyond: check},
			"map":        &report.Map{Question: check},
		} {
			if got := figures.IsIncomplete(); got != want {
				t.Errorf("%s after %s: incomplete is %t", name, violated, got)
			}
		}
		if missed := (&report.Tolerances{Request: check, Missed: true}); missed.IsIncomplete() {
			t.Errorf("%s leaves a requirement open that is missed", violated)
		}
	}
}

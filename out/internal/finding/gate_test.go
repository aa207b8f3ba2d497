package finding

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestTableWarnings(t *testing.T) {
	const lostUpdate = "mine: A job that reads first can lose an update."
	const dropped = "With --pause, the other faults were not checked: crash and failover. Run the table without --pause too."

	safe := report.Compared{Report: &report.Report{Result: &checker.Result{Verdict: checker.Safe}}}
	m := &report.Matrix{
		Rows:      []report.MatrixRow{{Protocol: "mine", Reading: &report.ReadingJob{Outcome: report.Breaks}}},
		Gate:      &report.Gate{Comparison: &report.Comparison{Checks: []report.Compared{safe}}},
		SizeFlags: []string{"--pause"}, DroppedFaults: []string{"crash", "failover"},
	}
	if got := TableWarnings(m); !slices.Equal(got, []string{lostUpdate, dropped}) {
		t.Errorf("a gate that passes: %q", got)
	}

	m.Gate.Checks[0].Differences = []report.Difference{{Severity: report.Error}}
	if got := TableWarnings(m); !slices.Equal(got, []string{dropped}) {
		t.Errorf("a gate that fails: %q", got)
	}
}

func TestExpectationNamesItsSource(t *testing.T) {
	unexpected := report.Difference{From: "suite", Kind: "verdict", Want: "safe"}
	for want, check := range map[string]report.Compared{
		"--expect safe does not hold": {Cell: report.CellID{Protocol: "ttl", Faults: "pause"}},
		"the suite expects SAFE":      {At: report.Place{File: "locks.yaml", Line: 3}},
		"expected SAFE":               {},
	} {
		if got := expectation(&check, unexpected); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestUpdateIsRecommendedOnlyIfItWouldPass(t *testing.T) {
	changed := report.Compared{Differences: []report.Difference{{From: "baseline", Severity: report.Error}}}
	for _, fails := range []bool{false, true} {
		gate := &report.Gate{Comparison: &report.Comparison{Checks: []report.Compared{changed}, Baseline: "b.json"}, FailsAfterUpdate: fails}
		notes := strings.Join(GateOf(&report.Matrix{Gate: gate}).Notes, " ")
		if strings.Contains(notes, "--update-baseline") == fails {
			t.Errorf("an update fails: %v, but got %q", fails, notes)
		}
	}
}

func TestPassNamesItsJobAboveARowThatLosesData(t *testing.T) {
	for verdict, want := range map[string]bool{"unsafe": true, "safe": false} {
		m := &report.Matrix{
			Rows: []report.MatrixRow{{Protocol: "mine", ReadingWork: &report.MatrixCell{Verdict: verdict}}},
			Gate: &report.Gate{Comparison: &report.Comparison{}, Expect: report.NoDataLoss},
		}
		if title := GateOf(m).Title; strings.Contains(title, "for a job that only writes") != want {
			t.Errorf("above a row that is %s: %s", verdict, title)
		}
	}
}

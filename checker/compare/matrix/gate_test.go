package matrix

import (
	"strings"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
)

func TestWhatEachKindOfGateDependsOn(t *testing.T) {
	type meaning struct{ gate, onlyStores, harm, liveness bool }
	for _, c := range []struct {
		req  Request
		want meaning
	}{
		{Request{}, meaning{}},
		{Request{Expect: "safe"}, meaning{gate: true, liveness: true}},
		{Request{Expect: "unsafe"}, meaning{gate: true, liveness: true}},
		{Request{Expect: report.NoDataLoss}, meaning{gate: true, harm: true}},
		{Request{Baseline: true}, meaning{gate: true, onlyStores: true, harm: true, liveness: true}},
		{Request{Baseline: true, Stored: &baseline.Baseline{}}, meaning{gate: true, harm: true, liveness: true}},
		{Request{Baseline: true, Expect: report.NoDataLoss}, meaning{gate: true, harm: true, liveness: true}},
	} {
		if got := (meaning{c.req.isGate(), c.req.onlyStores(), c.req.gatesHarm(), c.req.gatesLiveness()}); got != c.want {
			t.Errorf("--expect %q, baseline %t: got %+v, want %+v", c.req.Expect, c.req.Baseline, got, c.want)
		}
	}
}

func TestCellWithAGapCannotPass(t *testing.T) {
	for _, gaps := range [][]gap{nil, {{setting: setting{"writes", "2"}}}} {
		c := cellOf("pause", safeResult())
		c.result.Wanted.Verdict = "safe"
		c.gaps = gaps
		c.judge()
		lacks := gaps != nil
		if c.result.Open() != lacks || (c.Qualifier.Mark == report.Untested) != lacks || len(c.result.Caveats) != len(gaps) {
			t.Errorf("gaps %v: got %+v and %+v", gaps, c.Qualifier, c.result)
		}
	}
}

func TestFaultOfAnyLengthDoesNotFailAGateOnAShortOne(t *testing.T) {
	safe, keepsData := report.Wanted{Verdict: "safe"}, report.Wanted{NoDataLoss: true}
	for name, tt := range map[string]struct {
		anyLength   bool
		result      *report.Compared
		wanted      report.Wanted
		fails, open bool
	}{
		"the length that was asked": {false, lostData(), safe, true, false},
		"safe for any length":       {true, safeResult(), safe, false, false},
		"a lesser harm":             {true, lesserHarm(), safe, false, true},
		"a harm that is accepted":   {true, lesserHarm(), keepsData, false, false},
		"lost data":                 {true, lostData(), keepsData, false, true},
	} {
		c := cellOf("pause", tt.result)
		c.anyLength = tt.anyLength
		c.result.Wanted = tt.wanted
		c.judge()
		if c.result.Failed() != tt.fails || c.result.Open() != tt.open {
			t.Errorf("%s: got %+v", name, c.result)
		}
	}
}

func TestTableHasAnOutcomeOnlyIfItIsHeldToSomething(t *testing.T) {
	t.Chdir(t.TempDir())
	file := withEdits(t)
	for _, c := range []struct {
		expect   string
		baseline bool
		want     string
	}{
		{"", false, ""},
		{"", true, ""},
		{"unsafe", false, "passes"},
		{"unsafe", true, "passes"},
		{"safe", false, "FAILED: --expect safe does not hold in 3 of 3 cells."},
		{report.NoDataLoss, false, "FAILED: --expect no-data-loss does not hold in 2 of 3 cells."},
	} {
		req := tableOf("pause,failover", file)
		req.Expect, req.Baseline = c.expect, c.baseline
		table, _ := runTable(t, req)
		got := ""
		if table.Gate != nil && table.Gate.Passes() {
			got = "passes"
		} else if table.Gate != nil {
			got = strings.Join(table.Gate.Notes, "\n")
		}
		if got != c.want || table.Failed != strings.HasPrefix(c.want, "FAILED") {
			t.Errorf("%+v: got %q, failed %t", c, got, table.Failed)
		}
	}
}

func TestUpdateDoesNotCureAModelWithoutCells(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("pause", modelFile(t, "pauses", "", "pause"), modelFile(t, "crashes", "", "crash"))
	req.Baseline, req.Stored = true, &baseline.Baseline{}
	if table, _ := runTable(t, req); !table.Gate.FailsAfterUpdate {
		t.Errorf("got %+v", table.Gate)
	}
}

func TestModelWithoutFaultsIsToldToAddNone(t *testing.T) {
	t.Chdir(t.TempDir())
	table := layOut(t, tableOf("pause", modelFile(t, "pauses", "", "pause"), modelFile(t, "bare", "")))
	checks := table.uncheckedModels()
	if len(checks) != 1 || checks[0].At.File != "bare.murphi" || !strings.HasSuffix(checks[0].Untested, "add none to --faults") {
		t.Errorf("got %+v", checks)
	}
}

func TestFailureNotesSayWhatTheTableDoesNotShow(t *testing.T) {
	verdict := report.Difference{Severity: report.Error, From: "suite", Kind: "verdict", Want: "safe", Got: "unsafe"}
	changed := report.Difference{Severity: report.Error, From: "baseline", Kind: "cell", Want: "SAFE", Got: "UNSAFE"}
	type differences = []report.Difference
	slow := report.CellID{Faults: report.SlowWork}
	caveats := report.CaveatList{{Kind: report.CaveatAssumed}}
	for _, c := range []struct {
		result report.Compared
		want   string
	}{
		{report.Compared{}, ""},
		{report.Compared{Differences: differences{verdict}}, ""},
		{report.Compared{Differences: differences{changed}}, "FAILED: c was SAFE, now UNSAFE."},
		{report.Compared{Differences: differences{verdict, changed}}, "FAILED: c was SAFE, now UNSAFE."},
		{report.Compared{Cell: slow}, ""},
		{report.Compared{Cell: slow, Differences: differences{verdict}}, "FAILED: c: verdict: UNSAFE, expected SAFE."},
		{report.Compared{Untested: "pause never fired"}, "INCOMPLETE: c: pause never fired."},
		{report.Compared{Caveats: caveats}, ""},
		{report.Compared{Caveats: caveats, FailOn: []report.CaveatKind{report.CaveatAssumed}}, "is SAFE with a caveat of --fail-on assumed."},
	} {
		c.result.Name, c.result.Report = "c", safeResult().Report
		if got := strings.Join(failureNotes(&c.result), "\n"); !matches(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

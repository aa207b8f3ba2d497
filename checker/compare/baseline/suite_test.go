package baseline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func stopped(kind string) *checker.Result {
	return with(result(), func(r *checker.Result) {
		r.Verdict, r.Limit, r.Properties[0].Decision = checker.Incomplete, &checker.Limit{Kind: kind}, checker.Undecided
	})
}

func TestCountsAreComparedOnlyIfBothAreReproducible(t *testing.T) {
	for kind, want := range map[string]report.Tally{checker.LimitStates: fails, checker.LimitTime: passes, checker.LimitMemory: passes, checker.LimitDisk: passes} {
		b, err := OfSuite(comparison(with(result("p"), func(r *checker.Result) { r.States, r.Limit = 5, &checker.Limit{Kind: kind} })))
		if err != nil {
			t.Fatal(err)
		}
		now := comparison(result("p"))
		if b.Compare(now, true); now.Tally() != want {
			t.Errorf("after the limit %s: got %+v, want %+v", kind, now.Tally(), want)
		}
	}
}

func TestDifferencesNameWhatChanged(t *testing.T) {
	before, now := result("p", "q"), result("p", "r")
	before.Rules = []checker.RuleCount{{Name: "Kept", Taken: 1}, {Name: "Lost", Taken: 1}, {Name: "New"}}
	now.Rules = []checker.RuleCount{{Name: "Kept", Taken: 2}, {Name: "Lost"}, {Name: "New", Taken: 1}}
	now.Depth, now.Properties[1].Depth = 4, 1
	b, err := OfSuite(comparison(before))
	if err != nil {
		t.Fatal(err)
	}
	b.Checks = append(b.Checks, Check{Name: "removed"})
	c := comparison(now)
	c.Checks = append(c.Checks, report.Compared{Name: "added", Report: c.Checks[0].Report, Wanted: report.Wanted{Verdict: "safe"}})
	c.Checks[1].Judge()
	b.Compare(c, false)
	var got []string
	for _, d := range slices.Concat(c.Checks[0].Differences, c.Checks[1].Differences) {
		got = append(got, fmt.Sprint(d.Severity, " ", d))
	}
	want := []string{
		"warning depth: 4, in the baseline 0",
		"warning shortest trace of p: 1 step, in the baseline 3 steps",
		"error q: not violated, in the baseline violated",
		"error r: violated, in the baseline not violated",
		"warning rule Lost is never taken, the baseline has it taken",
		"warning rule New is taken, the baseline has it never taken",
		"error verdict: UNSAFE, expected SAFE",
		"warning the baseline has no such check",
	}
	if !slices.Equal(got, want) || !slices.Equal(c.Surplus, []string{"removed"}) {
		t.Errorf("got %q and the surplus %q, want %q", got, c.Surplus, want)
	}
}

// A search can find a violation and still stop before it knows the most severe one.
func TestUndecidedCellFailsOnlyIfItIsNewlyUnsafe(t *testing.T) {
	for _, c := range []struct {
		was, now string
		want     report.Tally
	}{{"SAFE", "unsafe", fails}, {"UNSAFE (p)", "unsafe", open}, {"SAFE", "incomplete", open}} {
		b, got := &Baseline{Checks: []Check{{Name: "a", Cell: c.was, Verdict: strings.ToLower(strings.Fields(c.was)[0])}}}, comparison(stopped(checker.LimitStates))
		if b.CompareTable(&report.Matrix{Rows: []report.MatrixRow{{Cells: []report.MatrixCell{{Verdict: c.now}}}}}, got); got.Tally() != c.want {
			t.Errorf("%s to %s: got %+v, want %+v", c.was, c.now, got.Tally(), c.want)
		}
	}
}

// Beside a violation, a search may stop before it decides the properties that are less severe.
func TestCellRecordsThePropertiesThatAreSureToHold(t *testing.T) {
	for property, want := range map[string]string{"": "fifo,no-lost-write", "recoverable": "no-lost-write", "no-stale-write": ""} {
		res, cell := result(), report.MatrixCell{Verdict: "safe"}
		if property != "" {
			res, cell = result(property), report.MatrixCell{Verdict: "unsafe", Property: property}
		}
		res.Properties = append(res.Properties, checker.PropertyResult{Name: "fifo", Decision: checker.Holds})
		table := &report.Matrix{Rows: []report.MatrixRow{{Cells: []report.MatrixCell{cell}}}}
		b, err := OfTable(table, comparison(res))
		if err != nil {
			t.Fatal(err)
		}
		res.Properties = res.Properties[1:]
		now := comparison(res)
		if b.CompareTable(table, now); b.Checks[0].Holds != want || now.Checks[0].Failed() != (want != "") {
			t.Errorf("%+v records %q, and without no-lost-write differs in %v", cell, b.Checks[0].Holds, now.Checks[0].Differences)
		}
	}
}

func TestCellSaysIfItIsVacuous(t *testing.T) {
	vacuous := report.CaveatList{{Kind: report.CaveatVacuous}}
	cases := []struct {
		report.MatrixCell
		caveats report.CaveatList
		want    string
	}{
		{report.MatrixCell{Verdict: "safe"}, nil, "SAFE"},
		{report.MatrixCell{Verdict: "safe"}, vacuous, "SAFE (vacuous)"},
		{report.MatrixCell{Verdict: "safe"}, report.CaveatList{{About: report.AboutNoWrite}}, "SAFE (vacuous)"},
		{report.MatrixCell{Verdict: "safe", Qualifier: report.Qualifier{Mark: report.Untested}}, vacuous, "SAFE (untested, vacuous)"},
		{report.MatrixCell{Verdict: "safe", Qualifier: report.Qualifier{Mark: report.NotApplicable}}, vacuous, "SAFE (n/a)"},
		{report.MatrixCell{Verdict: "unsafe", Property: "p"}, vacuous, "UNSAFE (p)"},
	}
	table, checks := &report.Matrix{}, &report.Comparison{}
	for i, c := range cases {
		table.Rows = append(table.Rows, report.MatrixRow{Cells: []report.MatrixCell{c.MatrixCell}})
		checks.Checks = append(checks.Checks, report.Compared{Name: fmt.Sprint(i), Caveats: c.caveats, Report: &report.Report{Result: result(), CaveatList: c.caveats}})
	}
	b, err := OfTable(table, checks)
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range cases {
		if got := b.Checks[i].Cell; got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestSliceIsNotComparedWithABaselineWithoutCounts(t *testing.T) {
	b, c := &Baseline{Checks: []Check{{Name: "a", Verdict: "safe"}}}, comparison(with(result(), func(r *checker.Result) { r.Sliced = true }))
	if b.Compare(c, true); c.Tally() != passes || b.Uncompared != nil {
		t.Errorf("got %+v, without comparing %v", c.Tally(), b.Uncompared)
	}
}

func TestTableStoresOnlyAGapAboutScope(t *testing.T) {
	for kind, want := range map[checker.GapKind]bool{
		checker.GapUntested: true, checker.GapWeakened: true, checker.GapUnused: true, checker.GapJobTime: true,
		checker.GapVacuous: false, checker.GapConfig: false, checker.GapModel: false,
	} {
		table, checks := murphiCell.run("+a")
		check := &checks.Checks[0]
		check.Report.Result = report.WithGaps(check.Report.Result, checker.Gap{Kind: kind, Why: "why", Fix: "fix"})
		check.Wanted.Verdict = "safe" // which any gap leaves open
		check.Judge()
		if _, err := OfTable(table, checks); (err == nil) != want {
			t.Errorf("%s: got %v", kind, err)
		}
	}
}

func TestCheckWithoutAResultIsNotStored(t *testing.T) {
	skipped := &report.Comparison{Checks: []report.Compared{{Name: "a"}}}
	for _, c := range []*report.Comparison{skipped, comparison(stopped(checker.LimitInterrupt))} {
		if b, err := OfSuite(c); err == nil {
			t.Errorf("stored %+v", b)
		}
		if b, err := OfTable(&report.Matrix{}, c); err == nil {
			t.Errorf("stored the table %+v", b)
		}
	}
}

package describe

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// withReport gives a cell of a row its report.
func withReport(row report.MatrixRow, faults string, r *report.Report) report.MatrixRow {
	r.Result = &checker.Result{}
	row.Cell(faults).Check = &report.Compared{Report: r, Caveats: r.CaveatList}
	return row
}

// cellNotes returns the texts of the notes of a cell.
func cellNotes(table *Table, c *report.MatrixCell) (notes []string) {
	for _, number := range table.notes[c] {
		notes = append(notes, table.Notes[number-1])
	}
	return notes
}

func TestCellHasItsOwnConditionsAndOmissionsAsNotes(t *testing.T) {
	atomic, kept := report.Assumed("the check is atomic", ""), report.Assumed("the data is kept", "")
	row := lock("a", "ssr")
	row = withReport(row, "pause", &report.Report{OtherConditions: []report.Condition{atomic, kept}})
	row = withReport(row, "crash", &report.Report{OtherConditions: []report.Condition{atomic}, Omissions: []string{"retries"}})
	row = withReport(row, "all", &report.Report{OtherConditions: []report.Condition{atomic, kept}, Omissions: []string{"retries"}})
	table := TableOf(&report.Matrix{Selected: true, Rows: []report.MatrixRow{row}})

	for faults, want := range map[string][]string{
		"pause": {"if the data is kept"},
		"crash": {"the model leaves out retries"},
		"all":   {"if the data is kept", "the model leaves out retries"},
	} {
		if got := cellNotes(table, row.Cell(faults)); !slices.Equal(got, want) {
			t.Errorf("%s has the notes %q, want %q", faults, got, want)
		}
	}
	if got := table.Facts[0]; got.Label != "Assumes" || !slices.Equal(got.Texts, []string{"a: the check is atomic"}) {
		t.Errorf("the column has %v", got)
	}
}

func TestRowStatesTheFlagsThatItAdds(t *testing.T) {
	a, b := lock("a", "sss"), lock("b", "sss")
	a.ReadingWork = &report.MatrixCell{Verdict: "safe", Flags: &report.CellFlags{Added: []string{"--faults all", "--reads fenced"}, Omitted: []string{"--property"}}}
	b.ReadingWork = &report.MatrixCell{Verdict: "safe", Flags: &report.CellFlags{Added: []string{"--faults all"}, Omitted: []string{"--property"}}}
	table := TableOf(&report.Matrix{Selected: true, Rows: []report.MatrixRow{a, b}})

	label := table.Grid.Rows[len(table.Grid.Rows)-1].Label()
	want := []string{"with --faults all; with --reads fenced for a; without --property"}
	if label != "job reads (--workload rmw)^1" || !slices.Equal(table.Notes, want) {
		t.Errorf("the row %q has the notes %q", label, table.Notes)
	}
}

func TestImmunityHasItsConditionInTheHeadline(t *testing.T) {
	immune := report.MatrixCell{Faults: "failover", Verdict: "safe", Qualifier: report.Qualifier{Mark: report.NotApplicable, Why: "it has no replicas"}}
	library := report.MatrixRow{Protocol: "a", Backend: "Redis", Cells: []report.MatrixCell{immune}}
	library = withReport(library, "failover", &report.Report{OtherConditions: []report.Condition{report.Assumed("no node has a replica", "")}})
	own := report.MatrixRow{Protocol: "mine.murphi", Cells: []report.MatrixCell{immune}}
	table := TableOf(&report.Matrix{Selected: true, Rows: []report.MatrixRow{library, own}})

	const want = "In these checks, a is not affected if no node has a replica; mine.murphi is not affected if it has no replicas."
	if table.Headline != want {
		t.Errorf("got  %s\nwant %s", table.Headline, want)
	}
	if want := []string{"if no node has a replica", "if it has no replicas"}; !slices.Equal(table.Notes, want) {
		t.Errorf("the notes are %q", table.Notes)
	}
}

func TestAssumptionsExceptTheRowsForOtherJobs(t *testing.T) {
	inLease := report.Assumed("the work fits", "")
	inLease.BoundsWork = true
	a, b := lock("a", "sss"), lock("b", "sss")
	for _, faults := range []string{"pause", "crash", "all"} {
		a = withReport(a, faults, &report.Report{OtherConditions: []report.Condition{inLease}})
	}
	a.Workload, a.Writes = "write", "1"
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{a, b}}
	wantLines(t, TableOf(m).Facts[:1], "Assumes: the job is one write for a", "Assumes: a: the work fits")

	m.Rows[0].SlowWork = &report.MatrixCell{Verdict: "safe"}
	m.Rows[0].ReadingWork = &report.MatrixCell{Verdict: "safe"}
	table := TableOf(m)
	wantLines(t, table.Facts[:1],
		"Assumes: the job is one write for a, except in the row for a job that reads",
		"Assumes: a: the work fits, except in the row for a job over the lease")
	if why := table.Legend[len(table.Legend)-1]; why.Word != notChecked || !strings.Contains(why.Meaning, "model of your own") {
		t.Errorf("the legend ends with %v", why)
	}
}

func TestGateWithSomeFaultsNamesEveryLock(t *testing.T) {
	own, library := lock("mine.murphi", "sss"), lock("b", "sss")
	own.Backend, library.Backend = "", "Redis"
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{own, library}, Gate: &report.Gate{Comparison: &report.Comparison{}}}
	if got := TableOf(m).Headline; got != "In these checks, mine.murphi and b are SAFE." {
		t.Error(got)
	}
}

func TestExcerptKeepsTheConditionsOfTheRowsThatItOmits(t *testing.T) {
	row := withReport(lock("a", "ssr"), "pause", &report.Report{OtherConditions: []report.Condition{report.Assumed("the data is kept", "")}})
	excerpt := ExcerptOf(&report.Matrix{Selected: true, Rows: []report.MatrixRow{row}})
	if rows := excerpt.Grid.Rows; len(rows) != 1 || rows[0].Heading != "all" {
		t.Errorf("the rows are %v", rows)
	}
	wantLines(t, excerpt.Facts[:1], "Assumes: a under pause: the data is kept")
}

func TestTableNamesTheLocksThatSkipTheSearchForAStuckLock(t *testing.T) {
	skips := func() *report.Report {
		return &report.Report{Skipped: []report.Skipped{{Name: "recoverable", Flags: "--timing any"}}}
	}
	m := &report.Matrix{Selected: true, Rows: []report.MatrixRow{
		withReport(lock("a", "sss"), "pause", skips()),
		withReport(lock("b", "sss"), "pause", &report.Report{}),
		withReport(lock("c", "Uss"), "pause", skips()),
	}}
	if got, want := lines(TableOf(m).Facts), "Checked: not whether a can get stuck (--timing any)"; !slices.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLegendExplainsWhyALockHasNoSettings(t *testing.T) {
	for word, offer := range map[string]report.Offer{"none found": {Impossible: true}, "unknown": {}} {
		candidate := report.Candidate{MatrixRow: lock("ttl", "UsU"), Offer: &offer}
		m := &report.Matrix{Rows: []report.MatrixRow{candidate.MatrixRow}, Choice: &report.Choice{Locks: []report.Candidate{candidate}}}
		if terms := requirementTerms(m); len(terms) != 1 || terms[0].Word != word {
			t.Errorf("the legend of %q is %v", word, terms)
		}
	}
}

package matrix

import (
	"bytes"
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
)

// A failover grants this lock twice, and a pause makes a write stale. Its other properties hold.
const tinyModel = `--! protocol tiny "A lock with known harms"
var twice, stale, wrong: boolean; count: 0..40;
startstate begin twice := false; stale := false; wrong := false; count := 0; end;
rule "Count" true ==> begin assert count <= 40 "in range"; count := (count + 1) % 30; end;
rule "Corrupt" count = 35 & (twice | stale) ==> begin wrong := true; end;
rule "Failover"  --! fault failover
  !twice ==> begin twice := true; end;
rule "Pause"  --! fault pause
  !stale ==> begin stale := true; end;
--! severity 1
invariant "no-stale-write" !stale;
--! severity 2
invariant "grant-exclusion" !twice;
--! severity 3
invariant "right, to the cent" !wrong;
`

// withEdits writes the tiny model after replacing pairs of texts, and returns its name.
func withEdits(t *testing.T, pairs ...string) string {
	t.Helper()
	text := tinyModel
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the model lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	if err := os.WriteFile("tiny.murphi", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return "tiny.murphi"
}

// runGate runs a table that is stored in a baseline, or compared with req.Stored.
func runGate(ctx context.Context, t *testing.T, req Request) (*Table, *report.Comparison) {
	t.Helper()
	req.Baseline = true
	table := layOut(t, req)
	b := batch.New(&table.Suite, batch.Options{Baseline: true})
	if err := table.Run(ctx, b, func(int) {}); err != nil || b.ModelError() != nil {
		t.Fatal(err, b.ModelError())
	}
	return table, b.Comparison
}

// store returns the baseline of a table, as it is read back from a file.
func store(t *testing.T, req Request) *baseline.Baseline {
	t.Helper()
	table, checks := runGate(t.Context(), t, req)
	stored, err := baseline.OfTable(&table.Matrix, checks)
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := stored.Write(&file); err != nil {
		t.Fatal(err)
	}
	stored, err = baseline.Parse(file.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	return stored
}

func tableOf(faults string, protocols ...string) Request {
	req := Request{Protocols: protocols}
	req.Faults = faults
	return req
}

func TestBaselineWatchesPropertiesBesideAViolation(t *testing.T) {
	t.Chdir(t.TempDir())
	const own = "right, to the cent"
	for _, faults := range []string{"failover", "pause", "all", ""} {
		req := tableOf(faults, withEdits(t))
		req.Stored = store(t, req)
		for _, cell := range req.Stored.Checks {
			if len(cell.Watched([]string{own, report.RunTimeError})) != 2 {
				t.Errorf("%s upholds only %q", cell.Name, cell.Holds)
			}
		}

		for _, c := range []struct {
			name  string
			edits []string
			want  string
		}{
			{"no edit", nil, ""},
			{"a renamed rule", []string{`"Count"`, `"Tick"`}, ""},
			{"a new invariant", []string{"--! severity 1", `invariant "low" count < 31;` + "\n--! severity 1"}, ""},
			{"a placeholder", []string{"--! severity 1", `invariant "todo" true;` + "\n--! severity 1"}, ""},
			{"a violation", []string{"count = 35", "count = 25"}, "no longer upholds right"},
			{"a deletion", []string{"--! severity 3\n" + `invariant "right, to the cent" !wrong;`, ""}, "no longer upholds right"},
			{"a constant", []string{"!wrong;", "true;"}, "no rule can violate right"},
		} {
			withEdits(t, c.edits...)
			table, checks := runGate(t.Context(), t, req)
			if table.Failed != (c.want != "") || table.Failed && !strings.Contains(strings.Join(table.Gate.Notes, "\n"), c.want) {
				t.Errorf("faults %q, %s: %q", faults, c.name, table.Gate.Notes)
			}

			last := checks.Checks[len(checks.Checks)-1]
			showsOwn := slices.ContainsFunc(last.Report.Result.Properties, func(p checker.PropertyResult) bool { return p.Name == own && p.Trace != nil })
			if c.name == "a violation" && !showsOwn {
				t.Errorf("faults %q: %s has no counterexample of the broken property", faults, last.Name)
			}
		}
	}
}

func TestBaselineBlamesAnAssertionBeforeTheRunThatItEnds(t *testing.T) {
	t.Chdir(t.TempDir())
	goal := []string{"--! severity 1", "--! severity 4\nliveness \"restarts\" count = 0;\n--! severity 1"}
	req := tableOf("failover", withEdits(t, goal...))
	req.Stored = store(t, req)

	withEdits(t, append(goal, "count <= 40", "count <= 20")...)
	_, checks := runGate(t.Context(), t, req)
	if got := checks.Checks[0].Differences; len(got) != 1 || got[0].Name != "in range" {
		t.Errorf("got the differences %+v", got)
	}
}

// A request cannot select either of these properties.
func TestBaselineWatchesPropertiesThatCannotBeSelected(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("pause", withEdits(t, ` "in range"`, "",
		"var twice", "const CLIENTS: 2;  --! param clients 1..4 \"clients\"\nvar twice", "--! severity 3", "--! severity 3 min-clients 3"))
	cell := store(t, req).Checks[0]
	if cell.Watched([]string{"right, to the cent"}) == nil || !strings.Contains(cell.Holds, "assert at") {
		t.Errorf("it upholds only %q", cell.Holds)
	}
}

func TestUnnamedPropertiesMayMove(t *testing.T) {
	t.Chdir(t.TempDir())
	unnamed := []string{` "in range"`, "", `"right, to the cent" `, ""}
	newLine := []string{"var twice", "\nvar twice"}
	for _, faults := range []string{"none", "failover", "pause"} {
		req := tableOf(faults, withEdits(t, unnamed...))
		req.Stored = store(t, req)
		for _, c := range []struct {
			name  string
			edits []string
			fails bool
		}{
			{"a new line", nil, false},
			{"an earlier invariant", []string{"--! severity 1", `invariant "low" count < 31;` + "\n--! severity 1"}, false},
			{"a deletion", []string{"assert count <= 40;", ""}, true},
			{"a violation", []string{"count <= 40", "count <= 20"}, true},
			{"a violation beside a new assertion", []string{"assert count <= 40;", "assert count <= 40;\nassert count <= 20;"}, true},
		} {
			withEdits(t, slices.Concat(unnamed, newLine, c.edits)...)
			if table, checks := runGate(t.Context(), t, req); table.Failed != c.fails {
				t.Errorf("faults %q, %s: %q, %+v", faults, c.name, table.Gate.Notes, checks.Tally())
			}
		}
	}
}

func TestUndecidedStoredPropertyDoesNotPass(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("pause", withEdits(t))
	req.Stored = store(t, req)
	req.MaxStates = 10
	if _, checks := runGate(t.Context(), t, req); checks.Tally().Open != 1 {
		t.Errorf("got %+v", checks.Tally())
	}

	// The same limit does not keep a table from being stored.
	req.Stored = nil
	table, _ := runGate(t.Context(), t, req)
	if !strings.Contains(strings.Join(table.Notes, "\n"), "The baseline does not watch") || store(t, req).Checks[0].Holds != "" {
		t.Errorf("got the notes %q", table.Notes)
	}
}

// In a user's model, the size of one job says nothing about that of the other.
func TestBaselineWatchesAReadingJobThatIsSmallerThanThePlainOne(t *testing.T) {
	t.Chdir(t.TempDir())
	const jobs = `type workload_t: enum { write, rmw };
const WORKLOAD: write;  --! param workload "the job"
var load: 0..9999; twice`
	const work = `rule "Work" load < (WORKLOAD = write ? 9999 : 2999) ==> begin load := load + 1; end;
invariant "loaded" load + count < 10050;
--! severity 1`
	req := tableOf("pause", withEdits(t, "var twice", jobs, "begin twice := false;", "begin load := 0; twice := false;", "--! severity 1", work))
	req.MaxStates = 300_000 // the reading job needs fewer, but more than the search that names its violation
	cells := store(t, req).Checks
	if len(cells) != 2 || cells[0].Holds != "" || !strings.Contains(cells[1].Holds, "right, to the cent") {
		t.Errorf("want only the cell of the reading job to uphold properties, got %+v", cells)
	}
}

// Older baselines list a constant invariant among those that hold.
func TestOlderBaselineWithAConstantInvariant(t *testing.T) {
	t.Chdir(t.TempDir())
	const hazard = "cover \"counts\"  --! hazard\n  count = 1;\n--! severity 1"
	req := tableOf("none", withEdits(t, "--! severity 1", hazard, `"right, to the cent" !wrong`, `"todo" true`))
	for _, c := range []struct {
		name, cell, reaches string
		fails               bool
	}{
		{"release 0.8.0", "SAFE", "", false},
		{"release 0.9.0", "SAFE (vacuous)", "counts", false},
		{"release 0.9.0, while it could fail", "SAFE", "counts", true},
	} {
		req.Stored = &baseline.Baseline{Checks: []baseline.Check{
			{Name: "tiny.murphi --faults none", Verdict: "safe", Cell: c.cell, Holds: "no-stale-write,todo", Reaches: c.reaches},
		}}
		if table, _ := runGate(t.Context(), t, req); table.Failed != c.fails {
			t.Errorf("%s: %q", c.name, table.Gate.Notes)
		}
	}
}

func TestStoredCellDoesNotDependOnOtherColumns(t *testing.T) {
	t.Chdir(t.TempDir())
	safe := withEdits(t, "!twice ==> begin twice := true", "count = 1 ==> begin twice := count > 35; count := 0",
		"!stale ==> begin stale := true", "count = 2 ==> begin stale := count > 35; count := 0")
	other := strings.Replace(tinyModel, "fault failover", "fault crash", 1)
	if err := os.WriteFile("other.murphi", []byte(other), 0o644); err != nil {
		t.Fatal(err)
	}

	both := tableOf("all", "other.murphi", safe)
	both.Stored = store(t, both)
	alone := store(t, tableOf("all", safe))
	if changes := alone.Changes(both.Stored); len(changes) != 1 || !strings.HasPrefix(changes[0], "other.murphi") {
		t.Errorf("removing a column gives the changes %q", changes)
	}

	both.Stored.Checks[1].Cell = "SAFE (partial)" // as older releases stored it
	if table, _ := runGate(t.Context(), t, both); table.Failed {
		t.Errorf("an older baseline fails: %q", table.Gate.Notes)
	}
}

func TestCommaInANameHidesNoDeletion(t *testing.T) {
	t.Chdir(t.TempDir())
	adding := func(names ...string) string {
		text := ""
		for _, name := range names {
			text += `invariant "` + name + `" count < 31;` + "\n"
		}
		return withEdits(t, "--! severity 1", text+"--! severity 1")
	}
	for _, other := range []string{"low, always", "low,always", "always,low"} {
		req := tableOf("none", adding("low", other))
		req.Stored = store(t, req)
		for _, kept := range [][]string{{"low", other}, {"low"}, {other}} {
			adding(kept...)
			if table, _ := runGate(t.Context(), t, req); table.Failed != (len(kept) == 1) {
				t.Errorf("%q are left of low and %q: %q", kept, other, table.Gate.Notes)
			}
		}
	}
}

func TestNewViolationBesideAStoredOneIsNamed(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("", withEdits(t))
	req.Stored = store(t, req)
	names := func() bool {
		table, _ := runGate(t.Context(), t, req)
		return strings.Contains(strings.Join(table.Notes, "\n"), `--faults failover also violates "mine"`)
	}

	withEdits(t, "!wrong;", "!wrong;\ninvariant \"mine\" !twice | count < 20;")
	if !names() {
		t.Error("no note names the new invariant")
	}
	req.Stored = nil
	req.Stored = store(t, req)
	if names() {
		t.Error("the note outlasts an update")
	}
}

func TestBrokenPropertyFailsBesideUndecidedOnes(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, stored := range []string{"stale := count > 35", "twice := true; stale := count > 35"} {
		req := tableOf("pause", withEdits(t, "stale := true", stored))
		req.Stored = store(t, req)
		withEdits(t)
		req.MaxStates = 10 // leaves the other properties undecided
		if _, checks := runGate(t.Context(), t, req); !checks.Checks[0].Failed() {
			t.Errorf("stored with %q, it does not fail", stored)
		}
	}
}

func TestGateShowsABrokenPropertyOnlyIfThatIsItsOneFailure(t *testing.T) {
	broken, other := report.Difference{Name: twoGrants}, report.Difference{Name: staleWrite}
	for i, tt := range []struct {
		differences []report.Difference
		want        string
	}{
		{[]report.Difference{broken}, twoGrants},
		{[]report.Difference{other}, staleWrite},
		{[]report.Difference{broken, other}, staleWrite},
	} {
		c := cellOf("all", lostData())
		r := rowOf("m", c)
		namedTable(Request{Baseline: true}).openInquiries(r)
		r.recall(map[*report.MatrixCell]baseline.Check{c.MatrixCell: {Holds: twoGrants}})
		err := verdict.Pursue(inquiriesOf(r.cells), func(searches []verdict.FollowUp) error {
			for _, search := range searches {
				search.Record(lesserHarm())
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		c.result.Differences = tt.differences
		r.explainChange(c, c.result)
		if inGate, inTable := c.result.Report.Violation().Name, c.Check.Report.Violation().Name; inGate != tt.want || inTable != staleWrite {
			t.Errorf("case %d: the gate shows %s, and the table %s", i, inGate, inTable)
		}
	}
}

// The cell's own search stops at the stale write, long before the step that fails.
func TestRunTimeErrorAfterTheViolationIsNotStored(t *testing.T) {
	t.Chdir(t.TempDir())
	file := withEdits(t, `count = 35 & (twice | stale) ==> begin wrong := true;`, `count = 25 & stale ==> begin error "late";`)
	table, checks := runGate(t.Context(), t, tableOf("pause", file))
	if _, err := baseline.OfTable(&table.Matrix, checks); !strings.HasSuffix(errorText(err), report.CorrectRunTimeError) {
		t.Errorf("got %v", err)
	}
}

package matrix

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// lateFlaw violates a property in its first step, and has another flaw only after more states than a cell visits.
func lateFlaw(t *testing.T, violated, flaw string) string {
	t.Helper()
	text := strings.NewReplacer("VIOLATED", violated, "FLAW", flaw).Replace(`--! protocol late "A late flaw"
var x, y: 0..400; stale, twice, jammed: boolean;
startstate begin x := 0; y := 0; stale := false; twice := false; jammed := false; end;
rule "Pause"  --! fault pause
  x = 0 & y = 0 ==> begin VIOLATED := true; end;
rule "Right" x < 400 & !jammed ==> begin x := x + 1; end;
rule "Up" y < 400 & !jammed ==> begin y := y + 1; end;
rule "Never" x + y > 800 ==> begin stale := true; end;
rule "Corner" x = 400 & y = 400 & VIOLATED & !jammed ==> begin FLAW end;
invariant "no-stale-write" !stale;  --! severity 1
invariant "grant-exclusion" !twice;  --! severity 2
liveness "recoverable" !jammed;  --! severity 3
`)
	file := filepath.Join(t.TempDir(), "late.murphi")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestViolationThatATableAcceptsHidesNoOtherFlaw(t *testing.T) {
	const overflows, jams = "x := x + 1;", "jammed := true;"
	for _, c := range []struct{ violated, flaw, expect, want, note string }{
		{"stale", "", report.AnyResult, "unsafe", ""},
		{"stale", overflows, report.AnyResult, "unsafe!", "run-time error"},
		{"stale", overflows, "unsafe", "unsafe!", "run-time error"},
		{"twice", "", "", "unsafe", ""},
		{"twice", jams, "", "unsafe!", "can get stuck for good"},
		{"twice", jams, report.NoDataLoss, "unsafe", ""},
	} {
		table, _ := runTable(t, Request{Protocols: []string{lateFlaw(t, c.violated, c.flaw)}, Expect: c.expect, Request: request.Request{Faults: "pause"}})
		says := table.Failure + table.rows[0].cells[0].result.Untested
		if got := verdictsOf(table); got != c.want || !matches(says, c.note) {
			t.Errorf("%+v: got %s, and %q", c, got, says)
		}
	}
}

func TestTableSaysIfItsSearchForARunTimeErrorRunsOut(t *testing.T) {
	limited := request.Request{Faults: "pause", Limits: request.Limits{MaxStates: 100}}
	table, _ := runTable(t, Request{Protocols: []string{lateFlaw(t, "stale", "x := x + 1;")}, Expect: report.AnyResult, Request: limited})
	if got := verdictsOf(table); got != "unsafe" || !hasNote(table, "only a partial search for run-time errors") {
		t.Errorf("got %s with the notes %q", got, table.Notes)
	}
}

func TestSearchesThatRanOutGetOneNote(t *testing.T) {
	table, _ := runTable(t, Request{Protocols: []string{"zkqueue-fencing", "etcd-fencing"}, Request: request.Request{Faults: "pause,delay"}})
	notes := strings.Join(table.Notes, "\n")
	if strings.Count(notes, "3 clients") != 1 || !strings.Contains(notes, "3 clients for zkqueue-fencing and etcd-fencing") {
		t.Errorf("the notes are %s", notes)
	}
}

package matrix

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/request"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func layOut(t testing.TB, req Request) *Table {
	t.Helper()
	table, err := New(req)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// decide runs a matrix and requires a verdict in every cell.
func decide(t testing.TB, req Request) *Table {
	t.Helper()
	table := layOut(t, req)
	b := batch.New(&table.Suite, batch.Options{})
	if err := table.Run(t.Context(), b, func(int) {}); err != nil {
		t.Fatal(err)
	}
	if b.Comparison.Tally().Open > 0 {
		t.Fatalf("undecided cells: %v %q", b.ModelError(), table.Notes)
	}
	return table
}

// matchCatalogue compares cells with the results of complete searches.
func matchCatalogue(t *testing.T, table *Table) {
	t.Helper()
	entries, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	compared := 0
	for _, row := range table.Rows {
		for _, want := range entries[slices.Index(specs.Names(), row.Protocol)].Rows {
			c := row.Cell(want.Faults)
			if c == nil || !want.Plain() || row.Guard != "" || slices.Contains(table.reduced, row.Protocol) {
				continue
			}
			compared++
			if c.Verdict != want.Verdict || c.Verdict == "unsafe" && (c.Property != want.Violated[0] || c.Steps != want.Length) {
				t.Errorf("got %+v, want %+v", *c, want)
			}
		}
	}
	if compared < 10 {
		t.Errorf("only %d cells were compared", compared)
	}
}

func TestCellsMatchCatalogue(t *testing.T) {
	var wholeLibrary []string
	protocols := effort.LargeRows(t, []string{"lease", "ttl"}, wholeLibrary)
	matchCatalogue(t, decide(t, Request{Protocols: protocols}))
}

func TestLibraryHasEveryProtocolAndNoLimit(t *testing.T) {
	table := layOut(t, Request{})
	var names []string
	for _, row := range table.Rows {
		names = append(names, row.Name())
	}
	for _, want := range append(specs.Names(), "ttl --guard seal") {
		if !slices.Contains(names, want) {
			t.Errorf("no row for %s", want)
		}
	}
	// Only the first protocol of a spec has other guards, and a blind write has none that compares.
	for _, unwanted := range []string{"ttl-watchdog --guard seal", "ttl --guard none", "ttl --guard compare-version"} {
		if slices.Contains(names, unwanted) {
			t.Errorf("there is a row for %s", unwanted)
		}
	}
	if hasNote(table, "Left out") || !hasNote(table, "Where one fault suffices") {
		t.Errorf("got the notes %q", table.Notes)
	}
	if !slices.Contains(table.reduced, "redlock") || slices.Contains(table.reduced[1:], table.reduced[0]) {
		t.Errorf("these have a small cluster: %q", table.reduced)
	}
	for _, c := range table.Suite.Checks {
		if c.Request.MaxStates != 0 || !c.Request.Headline {
			t.Fatalf("%s: limits %+v", c.Name, c.Request.Limits)
		}
	}
}

func TestFaultSets(t *testing.T) {
	for list, want := range map[string]string{
		"pause":          "ttl:pause",
		"default":        "ttl:default lease:default",
		"none,crash":     "ttl:none ttl:crash lease:none lease:crash",
		"Pause=1, crash": "ttl:pause=1 ttl:crash ttl:pause=1,crash lease:crash lease:crash",
	} {
		var got []string
		for _, c := range layOut(t, Request{Protocols: []string{"ttl", "lease", "TTL"}, Request: request.Request{Faults: list}}).Suite.Checks {
			got = append(got, c.Protocol.Text+":"+c.Request.Faults)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %s, want %s", list, got, want)
		}
	}
}

func BenchmarkFourProtocols(b *testing.B) {
	for b.Loop() {
		decide(b, Request{Protocols: []string{"ttl", "ttl-fencing", "redlock", "zkqueue"}})
	}
}

// Its last cell is the largest. With idle cores, it shows whether that cell uses them.
func BenchmarkCoreTableWithThreeClients(b *testing.B) {
	req := Request{Protocols: []string{"ttl", "ttl-fencing", "redlock", "zkqueue", "zkqueue-fencing"}}
	req.Params = map[string]string{"clients": "3"}
	for b.Loop() {
		table := layOut(b, req)
		if err := table.Run(b.Context(), batch.New(&table.Suite, batch.Options{Infer: true}), func(int) {}); err != nil {
			b.Fatal(err)
		}
	}
}

// The search of all faults stops at the minor violation, long before the severe one.
func TestCombinedFaultsNameTheMostSevereViolation(t *testing.T) {
	file := filepath.Join(t.TempDir(), "m.murphi")
	const model = `var n: 0..9; x, y, z: 0..47;
		startstate n := 0; x := 0; y := 0; z := 0; end;
		rule "Pause" --! fault pause
		  n < 9 ==> n := n + 1; end;
		ruleset i: 1..47 do
		  rule "Lose" --! fault loss
		    x = 0 ==> x := i; end;
		  rule "Crash" --! fault crash
		    y = 0 ==> y := i; end;
		  rule "Crash again" --! fault crash
		    z = 0 ==> z := i; end;
		end;
		--! severity 1
		invariant "severe" n < 9;
		--! severity 2
		invariant "minor" x = 0;`
	if err := os.WriteFile(file, []byte(model), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, infer := range []bool{false, true} {
		for faults, want := range map[string]string{"": "severe", "loss,pause,crash": "severe", "none,loss,crash": "minor"} {
			table := layOut(t, Request{Protocols: []string{file}, Request: request.Request{Faults: faults}})
			b := batch.New(&table.Suite, batch.Options{Infer: infer, Jobs: 4})
			if err := table.Run(t.Context(), b, func(int) {}); err != nil {
				t.Fatal(err)
			}
			c := table.Rows[0].Cells[len(table.Suite.Checks)-1]
			searched := c.Check.Seconds > 0
			if c.Property != want || c.Check.Report.Violation().Name != want || searched == (infer && want == "severe") {
				t.Errorf("%q, infer %t: searched %t, got %+v", faults, infer, searched, c)
			}
			if searched && want == "severe" && (c.Steps != 9 || c.Why == "" || !strings.HasSuffix(c.Command, "--faults pause")) {
				t.Errorf("%q: %+v does not say where its length is from", faults, c)
			}
		}
	}
}

package librarycheck

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// unreached returns the covers that a safe answer never exercised.
func unreached(v *clitest.Result) []string {
	var names []string
	for _, c := range v.Covers {
		if v.Verdict != "unsafe" && !c.Reached {
			names = append(names, c.Name)
		}
	}
	return names
}

// measured returns a row with the numbers of an answer.
func measured(v *clitest.Result, row specs.Expect) specs.Expect {
	row.States, row.Transitions, row.Depth = int64(v.States), int64(v.Transitions), v.Depth
	row.Length, row.Unreached = 0, unreached(v)
	if len(row.Violated) > 0 {
		row.Length = v.Length(row.Violated[0])
	}
	return row
}

// dues counts what due was asked, with go test -short.
var dues int

// largestCatalogueRow is a number of states.
func largestCatalogueRow() int64 { return effort.Size[int64](1_000, 3_000, 10_000, 1<<40) }

// due reports whether a check with so many states is due: one with very many
// waits for a higher level, and short tests look at a sample.
func due(states int64) bool {
	if testing.Short() {
		dues++
		return states <= 1000 && dues%20 == 0
	}
	return states <= largestCatalogueRow()
}

// TestCatalogue checks the rows of specs/expected. The level standard takes the small
// default rows, and the other small rows of a few protocols; extended takes
// those of up to 10,000 states. With -update it fills in the numbers, never the verdicts.
func TestCatalogue(t *testing.T) {
	entries, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	name := func(e specs.Measured) string { return e.Name }
	whole := effort.NamedRows(t, entries, name, "ttl", "row-lease")
	verdict := func(e specs.Measured) string { return e.Verdict }
	for _, e := range effort.SampleRows(t, 30, entries, verdict) {
		everyRow := slices.ContainsFunc(whole, func(w specs.Measured) bool { return w.Name == e.Name })
		found := map[place]specs.Expect{}
		for i, row := range e.Rows {
			missing := row.Transitions == 0 || row.Sized() && row.Seconds == 0
			isSampled := (everyRow || row.Sized()) && due(row.States)
			if !missing && !isSampled && !*clitest.Update {
				continue
			}
			args := arguments(e.Entry, row)
			t.Run(strings.Join(args, " "), func(t *testing.T) {
				if (row.States == 0 || row.Transitions == 0) && !*clitest.Update {
					t.Fatal("the row has no numbers; run this test with -update and read the diff")
				}
				before := cpuSeconds()
				v := checkRow(t, args, row)
				spent := cpuSeconds() - before
				if got := v.Violated(); !slices.Equal(got, row.Violated) {
					t.Fatalf("violated: %q, want %q", got, row.Violated)
				}
				got := measured(v, row)
				if *clitest.Update {
					if got.Seconds == 0 && row.Sized() {
						got.Seconds = roundUp(spent)
					}
					found[place{e.Name, i}] = got
				} else if diff := cmp.Diff(row, got); diff != "" {
					t.Errorf("(-expected +checked)\n%s", diff)
				}
			})
		}
		if len(found) > 0 {
			rewriteExpected(t, e.Spec, found)
		}
	}
}

// checkRow runs the command of a row, and returns the result of the search that the row describes.
func checkRow(t *testing.T, args []string, row specs.Expect) *clitest.Result {
	t.Helper()
	want := row.Verdict
	if row.Answer != "" {
		want = row.Answer
	}
	v := clitest.Check(t, args...)
	if v.Verdict != want {
		t.Fatalf("verdict %s, want %s", v.Verdict, want)
	}
	if row.Answer == "unsafe" {
		return clitest.Check(t, slices.Concat(args, []string{"--clients", "2"})...)
	}
	return v
}

// TestCatalogueIsComplete: every protocol is checked without faults, with each
// fault kind of its spec alone, and with its default faults.
func TestCatalogueIsComplete(t *testing.T) {
	entries, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		m, diags := murphi.Load(specs.Files(), e.Spec)
		if err := diags.Err(); err != nil {
			t.Fatal(err)
		}
		rows := map[string]bool{}
		for _, row := range e.Rows {
			if !row.Plain() {
				continue
			}
			if row.Faults == "" {
				rows["default"] = true
			}
			if row.Faults == "" && e.Faults != "" {
				row.Faults = e.Faults
			}
			kind, _, _ := strings.Cut(row.Faults, "=")
			rows[kind] = true
		}
		if e.Default().Seconds == 0 {
			t.Errorf("%-28s does not say how long its default check takes; run TestCatalogue with -update", e.Name)
		}
		var missing []string
		for _, want := range append([]string{"default", "none"}, m.FaultKinds()...) {
			if !rows[want] {
				missing = append(missing, want)
			}
		}
		if len(missing) > 0 {
			t.Errorf("%-28s has no row for faults: %s", e.Name, strings.Join(missing, ", "))
		}
	}
}

func arguments(e specs.Entry, row specs.Expect) []string {
	args := []string{e.Name}
	if row.Faults != "" {
		args = append(args, "--faults", row.Faults)
	}
	for _, flag := range slices.Sorted(maps.Keys(row.Params)) {
		args = append(args, "--"+flag, row.Params[flag])
	}
	for _, p := range row.Properties {
		args = append(args, "--property", p)
	}
	return args
}

// TestLeaseCounts compares specs/lease.murphi with the numbers of states and
// transitions that independent checkers found for the reference system.
func TestLeaseCounts(t *testing.T) {
	for _, row := range []struct {
		flags               string
		states, transitions int
	}{
		{"--clients 2 --rounds 1 --symmetry off --ranks off", 100, 264},
		{"--clients 3 --rounds 2 --symmetry off --ranks off", 29_787, 138_924},
		{"--clients 3 --rounds 3 --symmetry off --ranks off", 235_036, 1_169_100},
		{"--clients 3 --rounds 4 --symmetry off --ranks off", 1_091_225, 5_612_700},
		{"--clients 4 --rounds 2 --symmetry off --ranks off", 1_662_825, 10_457_328},
		{"--clients 2 --rounds 2 --ranks off", 363, 0},
		{"--clients 3 --rounds 2 --ranks off", 5_122, 0},
		{"--clients 3 --rounds 4 --ranks off", 183_175, 939_006},
		{"--clients 4 --rounds 2 --ranks off", 72_785, 0},
		// Any number of rounds, with a variable for the last token.
		{"--clients 2 --symmetry off", 142, 0},
		{"--clients 3 --symmetry off", 1_519, 0},
		{"--clients 4 --symmetry off", 20_076, 0},
		{"--clients 5 --symmetry off", 319_479, 0},
		{"--clients 2", 73, 0},
		{"--clients 3", 268, 0},
		{"--clients 4", 901, 0},
		{"--clients 5", 2_896, 0},
	} {
		if int64(row.states) > 5*largestCatalogueRow() && !effort.Includes(t, effort.Exhaustive) {
			continue
		}
		t.Run(row.flags, func(t *testing.T) {
			v := clitest.Check(t, append([]string{"lease"}, strings.Fields(row.flags)...)...)
			if v.Verdict != "safe" || v.States != row.states || (row.transitions != 0 && v.Transitions != row.transitions) {
				t.Errorf("%s, %d states, %d transitions, want safe, %d, %d", v.Verdict, v.States, v.Transitions, row.states, row.transitions)
			}
		})
	}
	v := clitest.Check(t, "lease", "--clients", "2", "--rounds", "1", "--guard", "none")
	if n := v.Length("no-stale-write"); n != 7 {
		t.Errorf("without the guard the shortest violation takes %d steps, want 7", n)
	}
}

// TestRaceAndItsCure holds the headline: the race is found, and with fencing
// the lock is safe although the dangerous situations are reached.
func TestRaceAndItsCure(t *testing.T) {
	race := clitest.Check(t, "ttl")
	if race.Verdict != "unsafe" || race.Length("no-stale-write") != 13 {
		t.Errorf("ttl: %s, %v", race.Verdict, race.Violated())
	}
	if v := clitest.Check(t, "ttl", "--faults", "none"); v.Verdict != "safe" {
		t.Errorf("ttl without faults: %s", v.Verdict)
	}
	cure := clitest.Check(t, "ttl-fencing")
	if cure.Verdict != "safe" {
		t.Errorf("ttl-fencing: %s", cure.Verdict)
	}
	for _, c := range cure.Covers {
		if !c.Reached {
			t.Errorf("ttl-fencing is safe, but %s never happened", c.Name)
		}
	}
}

// TestWorkersGiveTheSameBytes compares whole results.
func TestWorkersGiveTheSameBytes(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, args := range []string{
		"ttl", "ttl-watchdog --faults loss,renewal-stops",
		"lease --clients 3 --rounds 2 --guard none --symmetry off --ranks off",
	} {
		results := map[string][]string{}
		for _, workers := range []string{"1", "2", "8"} {
			var out, messages bytes.Buffer
			cli.Main(append([]string{"check", "--format", "json", "--workers", workers}, strings.Fields(args)...), clitest.Env(&out, &messages))
			results[out.String()] = append(results[out.String()], workers)
		}
		if len(results) != 1 {
			t.Errorf("%s: different results for workers %s", args, fmt.Sprint(slices.Collect(maps.Values(results))))
		}
	}
}

package cli_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

const readingJob = "--fencing --workload rmw --reads fenced --faults pause"

// withPrivateObserver returns a copy of a model with a copy of the observer beside it. Its stale reads
// keep their numbers.
func withPrivateObserver(t *testing.T, file string) string {
	t.Helper()
	const part = "part/observer.murphi"
	observer, err := fs.ReadFile(specs.Files(), part)
	if err != nil {
		t.Fatal(err)
	}
	copied := editedFile(t, file)
	path := filepath.Join(filepath.Dir(copied), part)
	if err := os.Mkdir(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, observer, 0o644); err != nil {
		t.Fatal(err)
	}
	return copied
}

func checkWith(t *testing.T, file, flags string) *clitest.Result {
	t.Helper()
	return clitest.Check(t, append([]string{file}, strings.Fields(flags)...)...)
}

func TestStaleReadsShareANumber(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	starter := clitest.StarterFiles[0]
	private := withPrivateObserver(t, starter)
	for flags, wantFewer := range map[string]bool{
		"--fencing --workload rmw --reads fenced --faults delay":      true,
		"--fencing --faults delay":                                    false,
		readingJob + " --ranks off":                                   false,
		readingJob + " --deadlock stuttering --property all --strict": false,
	} {
		tidied, whole := checkWith(t, starter, flags), checkWith(t, private, flags)
		if tidied.Verdict != whole.Verdict || tidied.States > whole.States || (tidied.States < whole.States) != wantFewer {
			t.Errorf("%s: %s in %d states, and with a private observer %s in %d", flags, tidied.Verdict, tidied.States, whole.Verdict, whole.States)
		}
	}
}

func TestEditsHaveTheSameResultsWithAPrivateObserver(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	table := edits.Load(t)
	cells := table.Cells(t, table.Starter(t, "default"))
	for _, cell := range effort.FewerRows(t, cells[:1], effort.EveryNth(t, 36, cells, func(edits.Cell) bool { return true })) {
		t.Run(cell.Row.Name, func(t *testing.T) {
			const flags = "--fencing --workload rmw --faults pause,delay --property no-lost-update"
			edited := clitest.WriteModel(t, cell.Text)
			if clitest.Run(t, append([]string{"export", edited}, strings.Fields(flags)...)...).Exit != cli.ExitOK {
				t.Skip("the edit makes the model invalid, or removes its read")
			}
			tidied, whole := checkWith(t, edited, flags), checkWith(t, withPrivateObserver(t, edited), flags)
			if tidied.Verdict != whole.Verdict || tidied.Length("no-lost-update") != whole.Length("no-lost-update") {
				t.Errorf("got %+v, and with a private observer %+v", tidied, whole)
			}
		})
	}
}

func TestLostUpdateNamesTheWriteThatItOverwrote(t *testing.T) {
	out := clitest.Run(t, "check", clitest.StarterFiles[0], "--fencing", "--workload", "rmw", "--faults", "delay").Out
	named := regexp.MustCompile(`step \d+ overwrites the update of step (\d+) without having read it`).FindStringSubmatch(out)
	if named == nil || !strings.Contains(out, " "+named[1]+". storage accepts A's write") {
		t.Errorf("the result does not name A's write:\n%s", out)
	}
}

func TestModelThatComparesStampsIsSafe(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	edited := editedFile(t, clitest.StarterFiles[0],
		[2]string{"  paused: array", "  copy: array [client] of write_t;  --! history\n  paused: array"},
		[2]string{"clear paused;", "clear paused; clear copy;"},
		[2]string{"sent[c].stamp := stamp_of(c);", "sent[c].stamp := stamp_of(c); copy[c] := sent[c];"},
		[2]string{"-- Hazards.", `invariant "arrives-intact" forall c: client do in_flight(c) -> sent[c] = copy[c] end; --`})
	got, whole := checkWith(t, edited, readingJob), checkWith(t, withPrivateObserver(t, edited), readingJob)
	if got.Verdict != "safe" || got.States != whole.States {
		t.Errorf("got %s in %d states, want safe in %d", got.Verdict, got.States, whole.States)
	}
}

// rereading keeps two stale reads, and renews the first for ever. At first they have the same number.
const rereading = `--! protocol rereading "Stale reads in a loop"
const TOP: 7;
type client: scalarset(1); resource: enum { data };
--! include "part/observer.murphi"
var first, second: stamp_t; begun, served: boolean;
procedure read_and_overwrite(c: client);
begin
  note_read(c, data); first := stamp_of(c); note_end(c);
  note_grant(c); note_accept(stamp_of(c), data); note_end(c);
end;
startstate begin note_start(); clear first; clear second; begun := false; served := false; end;
ruleset c: client do
  rule "Begin" !begun ==> begin read_and_overwrite(c); second := first; begun := true; end;
  rule "Again" begun ==> begin read_and_overwrite(c); end;
end;
--! leads-to served
cover "served" begun;
`

func TestFairLoopWithAStaleRead(t *testing.T) {
	file := clitest.WriteModel(t, rereading)
	const flags = "--fair --property served"
	tidied, whole := checkWith(t, file, flags), checkWith(t, withPrivateObserver(t, file), flags)
	if tidied.Length("served") != 2 || whole.Length("served") != 3 {
		t.Errorf("the runs have %d and %d steps; want 2, and 3 with a private observer", tidied.Length("served"), whole.Length("served"))
	}

	recording := filepath.Join(t.TempDir(), "loop.json")
	recorded := clitest.Run(t, "check", file, "--fair", "--property", "served", "--format", "json")
	if err := os.WriteFile(recording, []byte(recorded.Out), 0o644); err != nil {
		t.Fatal(err)
	}
	if got := clitest.Run(t, "replay", recording, file); got.Exit != recorded.Exit {
		t.Errorf("the replay has exit status %d instead of %d:\n%s", got.Exit, recorded.Exit, got.Err)
	}
}

// Swapping two stale reads changes the state, although their shared number would hide that.
func TestSwappingStaleReadsIsNoDeadlock(t *testing.T) {
	text := strings.NewReplacer(
		"var first, second: stamp_t;", "var first, second, spare: stamp_t;",
		"clear second;", "clear second; clear spare;",
		"second := first; begun", "second := first; read_and_overwrite(c); begun",
		"begun ==> begin read_and_overwrite(c); end;", "begun ==> begin spare := first; first := second; second := spare; clear spare; end;",
	).Replace(rereading)
	clitest.ExpectViolation(t, []string{clitest.WriteModel(t, text), "--property", "no-deadlock"}, "")
}

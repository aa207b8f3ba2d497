package cli_test

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// replaceIn edits a file, and returns a function that undoes that.
func replaceIn(t *testing.T, file, old, replacement string) (undo func()) {
	t.Helper()
	before, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(before), old) {
		t.Fatalf("%s lacks %q: %v", file, old, err)
	}
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write(strings.ReplaceAll(string(before), old, replacement))
	return func() { write(string(before)) }
}

func TestGateWatchesAJobThatReads(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	const model, baseline = "mine.murphi", "lockcheck-baseline.json"
	clitest.Run(t, "init", "--model", model)
	job := clitest.Run(t, "init", model+",zkqueue", "--fencing", "--faults", "pause").Out
	command := regexp.MustCompile(`lockcheck (compare .*--baseline \S+)`).FindStringSubmatch(job)
	if command == nil {
		t.Fatalf("init prints no gate:\n%s", job)
	}
	gate := func(flags ...string) clitest.Output {
		return clitest.Run(t, slices.Concat(clitest.Words(t, command[1]), flags)...)
	}

	undo := replaceIn(t, model, "newest", "latest")
	if renamed := gate(); renamed.Exit != cli.ExitOK {
		t.Errorf("a rename exits %d:\n%s%s", renamed.Exit, renamed.Out, renamed.Err)
	}
	undo()

	replaceIn(t, model, "if READS = fenced then newest := token[c]; end;", "")
	for _, flags := range [][]string{nil, {"--quiet"}, {"--format", "json"}, {"--format", "csv"}} {
		if got := gate(flags...); got.Exit != cli.ExitUnsafe {
			t.Errorf("with %v, the edit exits %d:\n%s%s", flags, got.Exit, got.Out, got.Err)
		}
	}

	// Any other expectation covers that job too, unless the user means a job that only writes.
	expecting := "compare " + model + " zkqueue --fencing --faults pause --expect safe"
	expectExit(t, expecting, cli.ExitUnsafe, "--workload write")
	expectExit(t, expecting+" --workload write", cli.ExitOK, "PASSED")

	removeReadingJob(t, baseline)
	older := gate()
	if older.Exit != cli.ExitUnsafe { // its expectation covers that job without the row
		t.Errorf("an older baseline exits %d:\n%s%s", older.Exit, older.Out, older.Err)
	}
	requireTexts(t, "the gate", older.Out, "--update-baseline adds it")
}

func TestSelectedPropertyDoesNotHideALostUpdate(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	clitest.Run(t, "init", "--model", "mine.murphi")
	gate := strings.Fields("compare mine.murphi --fencing --faults pause --property no-stale-write --baseline baseline.json")
	clitest.Run(t, append(gate, "--update-baseline")...)
	if got := clitest.Run(t, gate...); got.Exit != cli.ExitOK {
		t.Errorf("the starter exits %d:\n%s%s", got.Exit, got.Out, got.Err)
	}

	replaceIn(t, "mine.murphi", "if READS = fenced then newest := token[c]; end;", "")
	if got := clitest.Run(t, gate...); got.Exit != cli.ExitUnsafe {
		t.Errorf("the edit exits %d:\n%s%s", got.Exit, got.Out, got.Err)
	}
}

// removeReadingJob turns a baseline into one that release 0.13.0 could have written.
func removeReadingJob(t *testing.T, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var stored map[string]any
	if err := json.Unmarshal(text, &stored); err != nil {
		t.Fatal(err)
	}
	checks := stored["checks"].([]any)
	older := slices.DeleteFunc(slices.Clone(checks), func(check any) bool {
		return strings.HasSuffix(check.(map[string]any)["name"].(string), "a job that reads")
	})
	if len(checks)-len(older) != 1 {
		t.Fatalf("only the user's model should have such a check:\n%s", text)
	}
	stored["checks"] = older
	if text, err = json.Marshal(stored); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, text, 0o644); err != nil {
		t.Fatal(err)
	}
}

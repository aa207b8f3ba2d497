package startercheck

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

const goStarter = "../scaffold/gostarter"

// goNames matches what the Go starter and its test declare.
var goNames = regexp.MustCompile(`\b(lock(State|Clients?|Write|Model|Phase|Stage)|phase[A-Z]\w+|(before|during|after)Work|TestLockModel\w+)\b`)

// TestGoStarter runs each row's checks, the starter's own tests, which are its gate, and a baseline. To
// compile only once, it adds all the edited copies to the starter's package, each with names of its own.
func TestGoStarter(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	table := edits.Load(t)
	cells := sample(t, table, table.Starter(t, edits.Go))

	files := map[string]string{"outcome_test.go": readFile(t, "testdata/outcome_test.go.txt")}
	for i, cell := range cells {
		tests := readFile(t, goStarter+"/lock_test.go") + furtherGoTests(cell)
		files[copyName(i)+".go"] = goNames.ReplaceAllString(cell.Text, "${1}"+copyName(i))
		files[copyName(i)+"_test.go"] = goNames.ReplaceAllString(tests, "${1}"+copyName(i))
	}
	results := testGoStarterWith(t, files)

	for i, cell := range cells {
		t.Run(cell.Row.Name, func(t *testing.T) {
			result := func(test string) goTestResult { return results["TestLockModel"+test+copyName(i)] }
			for j, want := range cell.Checks {
				want.Warns, want.Steps = "", 0
				if got := result(fmt.Sprint("Check", j)).outcome(want); got != want {
					t.Errorf("got %+v, want %+v\n%s", got, want, cell.Row.Why)
				}
			}

			safe, unsafe := result("IsSafe"), result("NeedsFencing")
			passes := safe.action == "pass" && unsafe.action == "pass"
			if cell.Gate != "" && passes != (cell.Gate == edits.Passes) {
				t.Errorf("want a gate that %s:\n%s%s", cell.Gate, safe.output, unsafe.output)
			}
			baseline, pair := result("Baseline"), result("OfTwo")
			if pair.action == "fail" && baseline.action != "fail" {
				t.Errorf("two clients are not SAFE, but their baseline passes:\n%s", baseline.output)
			}
		})
	}
}

func copyName(i int) string { return fmt.Sprint("Copy", i) }

// furtherGoTests returns the tests that make a cell's checks, and those that compare a baseline with a check.
func furtherGoTests(cell edits.Cell) string {
	tests := "func TestLockModelBaseline(t *testing.T) { compareWithBaseline(t, lockModel(2, true)) }\n" +
		"func TestLockModelOfTwo(t *testing.T) { locktest.SafeModel(t, lockModel(2, true)) }\n"
	for j, c := range cell.Checks {
		tests += fmt.Sprintf("func TestLockModelCheck%d(t *testing.T) { printOutcome(t, lockModel, %q) }\n", j, c.Flags)
	}
	return tests
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

type goTestResult struct{ action, output string }

// outcome returns a check with what its test has printed in place of what is expected.
func (r goTestResult) outcome(want edits.Check) edits.Check {
	got := edits.Check{Flags: want.Flags}
	_, printed, _ := strings.Cut(r.output, "outcome ")
	if err := json.NewDecoder(strings.NewReader(printed)).Decode(&got); err != nil {
		got.Error = "no outcome: " + r.output
	}
	got.Says = want.Said(got.Says)
	if want.Error != "" && strings.Contains(got.Error, want.Error) {
		got.Error = want.Error
	}
	return got
}

// testGoStarterWith runs the tests in further files of the starter's package, and returns each one's result.
func testGoStarterWith(t *testing.T, files map[string]string) map[string]goTestResult {
	t.Helper()
	dir := t.TempDir()
	write := func(name string, text []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, text, 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	added := map[string]string{}
	for name, text := range files {
		added[filepath.Join(goStarter, name)] = write(name, []byte(text))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": added})
	if err != nil {
		t.Fatal(err)
	}

	goTest := exec.CommandContext(t.Context(), "go", "test", "-json", "-vet=off", "-timeout=1h", "-run=Copy", "-overlay", write("overlay.json", overlay), goStarter)
	events, _ := goTest.CombinedOutput() // most of the tests must fail

	results := map[string]goTestResult{}
	for line := range strings.Lines(string(events)) {
		var event struct{ Test, Action, Output string }
		if json.Unmarshal([]byte(line), &event) == nil && event.Test != "" {
			results[event.Test] = goTestResult{event.Action, results[event.Test].output + event.Output}
		}
	}
	if len(results) == 0 {
		t.Fatalf("no test ran:\n%s", events)
	}
	return results
}

package cli_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
)

// editedFile writes a copy of a model with the replacements, and returns its path.
func editedFile(t *testing.T, file string, replace ...[2]string) string {
	t.Helper()
	source, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text := string(source)
	for _, r := range replace {
		if n := strings.Count(text, r[0]); n != 1 {
			t.Fatalf("%s has %q %d times", file, r[0], n)
		}
		text = strings.Replace(text, r[0], r[1], 1)
	}
	path := filepath.Join(t.TempDir(), "mine.murphi")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

// declares returns the edit that adds phases to a short model, separated by commas.
func declares(phases string) [2]string {
	return [2]string{"enum { idle, ", "enum { idle, " + phases + ", "}
}

// listsBeforeWork returns the edit that lists them as before the work.
func listsBeforeWork(phases string) [2]string {
	return [2]string{": return before_work", ", " + phases + ": return before_work"}
}

// modelResult is the part of a result or of a threshold summary that these tests read.
type modelResult struct {
	clitest.Result
	Caveats report.CaveatList
	Limits  []struct {
		Fault       string
		FirstUnsafe string `json:"first_unsafe"`
	}
}

func resultOf(t *testing.T, args ...string) *modelResult {
	t.Helper()
	got := clitest.RunForVerdict(t, append(args, "--format", "json")...)
	r := &modelResult{}
	if err := json.Unmarshal([]byte(got.Out), r); err != nil {
		t.Fatalf("%v: %v\n%s", args, err, got.Err)
	}
	return r
}

// briefText returns the brief result of a command, with spaces for its line breaks.
func briefText(t *testing.T, args ...string) string {
	t.Helper()
	return strings.Join(strings.Fields(clitest.Run(t, append(args, "--brief")...).Out), " ")
}

// fileOfRow writes a starter with the edit of a row in their table, and returns its path.
func fileOfRow(t *testing.T, starter, row string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "mine.murphi")
	if err := os.WriteFile(path, []byte(edits.Load(t).Named(t, starter, row).Text), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

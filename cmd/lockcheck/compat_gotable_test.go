package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// The stored tests use the Go names that their release added, and hold a table to its baseline.
func TestReleaseGoTableKeepsItsBaseline(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	passesStoredGoTests(t, "testdata/compat/0.9.0/")
	passesStoredGoTests(t, "testdata/compat/0.10.0/")
	passesStoredGoTests(t, "testdata/compat/0.11.0/")
	passesStoredGoTests(t, "testdata/compat/0.12.0/")
	passesStoredGoTests(t, "testdata/compat/0.13.0/")
	passesStoredGoTests(t, "testdata/compat/0.14.0/")
}

func passesStoredGoTests(t *testing.T, samples string) {
	t.Helper()
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS(samples)))

	args := []string{"test"}
	stored, err := filepath.Glob(filepath.Join(dir, "*.go.txt"))
	if len(stored) == 0 {
		t.Fatalf("%s has no Go files (%v)", samples, err)
	}
	for _, name := range stored {
		source := strings.TrimSuffix(name, ".txt")
		noError(t, os.Rename(name, source))
		args = append(args, source)
	}

	t.Setenv("LOCKCHECK_UPDATE", "")
	if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}

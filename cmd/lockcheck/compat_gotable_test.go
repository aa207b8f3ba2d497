package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockcheck/model/effort"
)

// The stored tests use the Go names that their release added, and hold a table to its baseline.
func TestReleaseGoTableKeepsItsBaseline(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	passesStoredGoTests(t, "testdata/compat/0.9.0/", "table_test.go")
	passesStoredGoTests(t, "testdata/compat/0.10.0/", "optional_test.go")
	passesStoredGoTests(t, "testdata/compat/0.11.0/", "fair_test.go")
	passesStoredGoTests(t, "testdata/compat/0.12.0/", "events_test.go")
	passesStoredGoTests(t, "testdata/compat/0.13.0/", "findings_test.go")
}

func passesStoredGoTests(t *testing.T, samples, tableTest string) {
	t.Helper()
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS(samples)))

	args := []string{"test"}
	for _, name := range []string{"mine.go", "mine_test.go", tableTest} {
		source := filepath.Join(dir, name)
		noError(t, os.WriteFile(source, fileContents(t, samples+name+".txt"), 0o644))
		args = append(args, source)
	}

	t.Setenv("LOCKCHECK_UPDATE", "")
	if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}

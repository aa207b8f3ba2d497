package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/model/effort"
)

// The stored program uses every name that package gomodel exported in release 0.8.0.
func TestReleaseGoModelKeepsItsResults(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const samples = "testdata/compat/0.8.0/"
	dir := t.TempDir()
	source := filepath.Join(dir, "main.go")
	noError(t, os.WriteFile(source, fileContents(t, samples+"go-model.go.txt"), 0o644))

	program := filepath.Join(dir, "model.exe")
	build := exec.Command("go", "build", "-o", program, source)
	build.Stderr = t.Output()
	noError(t, build.Run())

	run := exec.Command(program)
	run.Dir = dir
	run.Stderr = t.Output()
	verdicts, err := run.Output()
	noError(t, err)

	if diff := cmp.Diff(string(fileContents(t, samples+"go-model.out")), string(verdicts)); diff != "" {
		t.Errorf("verdicts (-stored +today):\n%s", diff)
	}

	var stored, today map[string]any
	noError(t, json.Unmarshal(fileContents(t, samples+"go-model-result.json"), &stored))
	noError(t, json.Unmarshal(fileContents(t, filepath.Join(dir, "v1.json")), &today))
	for key := range stored {
		if _, kept := today[key]; !kept {
			t.Errorf("the result has lost the key %q", key)
		}
	}
	if diff := cmp.Diff(stored["properties"], today["properties"]); diff != "" {
		t.Errorf("properties and traces (-stored +today):\n%s", diff)
	}
}

func fileContents(t *testing.T, name string) []byte {
	t.Helper()
	contents, err := os.ReadFile(name)
	noError(t, err)
	return contents
}

//go:build ci

package syntax

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestRumurReadsPrintedExpressions: Rumur's tools translate printed expressions
// just as they do the same expressions with all parentheses.
func TestRumurReadsPrintedExpressions(t *testing.T) {
	printed, explicit := randomModels()
	translator, err := exec.LookPath("murphi2c")
	if err != nil {
		t.Fatal("Rumur's murphi2c is not installed")
	}
	translate := func(text string) string {
		file := filepath.Join(t.TempDir(), "m.m")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := exec.Command(translator, file).CombinedOutput()
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", printSeed, err, out)
		}
		return string(out)
	}
	if diff := cmp.Diff(translate(explicit), translate(printed)); diff != "" {
		t.Errorf("seed %d: Rumur reads them differently:\n%s", printSeed, diff)
	}
}

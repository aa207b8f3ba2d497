//go:build ci

package rumurcheck

import (
	"os"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
)

// Rumur has no ordinals, so it checks a model with broken tokens as it is written.
func TestRumurFindsTheCounterexamplesOfBrokenTokens(t *testing.T) {
	starter, err := os.ReadFile("../../lockcheck/testdata/compat/0.11.0/my-lock.murphi")
	if err != nil {
		t.Fatal(err)
	}
	flags := []string{"--fencing", "--property", "no-stale-write"}
	for correct, broken := range map[string]string{
		"version := version + 1; ":        "",
		"undefine holder; end; reset(c);": "undefine holder; version := 0; end; reset(c);",
	} {
		model := strings.Replace(string(starter), correct, broken, 1)
		steps := clitest.Check(t, append([]string{clitest.WriteModel(t, model)}, flags...)...).Length("no-stale-write")

		plain := clitest.WriteModel(t, strings.ReplaceAll(model, "--! ordinal", ""))
		rumur := Run(t, Export(t, append([]string{plain}, flags...)))
		if !rumur.Violated || rumur.Steps != steps {
			t.Errorf("with %q for %q, lockcheck takes %d steps, and Rumur has %+v", broken, correct, steps, rumur)
		}
	}
}

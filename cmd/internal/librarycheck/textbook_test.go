package librarycheck

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func TestStartersAreFormatted(t *testing.T) {
	if names := scaffold.TextbookNames(); !slices.Equal(names, []string{"redlock", "ttl", "zkqueue"}) {
		t.Fatalf("the textbook has %v", names)
	}
	for _, file := range clitest.StarterFiles {
		if got := clitest.Run(t, "fmt", "--check", file); got.Exit != cli.ExitOK || got.Err != "" {
			t.Errorf("%s is not formatted: %s", file, got.Err)
		}
	}
}

// The textbook and the library were written independently. Under each fault of a
// textbook spec, both must give the same verdict for the same reason.
func TestTextbookAgreesWithTheLibrary(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, c := range []struct {
		name  string
		flags []string
	}{
		{"ttl", nil}, {"ttl", []string{"--guard", "reject-lower"}},
		{"redlock", []string{"--nodes", "3"}},
		{"zkqueue", nil}, {"zkqueue", []string{"--guard", "reject-lower"}},
	} {
		m, diags := murphi.Load(specs.Textbook(), c.name+".murphi")
		if err := diags.Err(); err != nil {
			t.Fatal(err)
		}
		for _, fault := range append(m.FaultKinds(), "none") {
			flags := append([]string{"--faults", fault}, c.flags...)
			library := clitest.Check(t, append([]string{c.name}, flags...)...)
			if library.Verdict == "incomplete" {
				t.Fatalf("%s %v is undecided", c.name, flags)
			}
			clitest.ExpectViolation(t, append([]string{clitest.TextbookFile(c.name)}, flags...), append(library.Violated(), "")[0])
		}
	}
}

// A crash between SETNX and EXPIRE leaves a key that never expires.
func TestTextbookSeparateExpiry(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for flags, violated := range map[string]string{
		"--expiry separate --faults crash": "recoverable",
		"--expiry separate --faults none":  "",
		"--expiry atomic --faults crash":   "",
	} {
		clitest.ExpectViolation(t, append(strings.Fields(flags), clitest.TextbookFile("ttl")), violated)
	}
}

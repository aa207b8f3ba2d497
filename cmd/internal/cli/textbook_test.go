package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/scaffold"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func textbookFile(name string) string { return "../../../specs/textbook/" + name + ".murphi" }

func TestStartersFitAPage(t *testing.T) {
	if names := scaffold.TextbookNames(); !slices.Equal(names, []string{"redlock", "ttl", "zkqueue"}) {
		t.Fatalf("the textbook has %v", names)
	}
	for _, file := range starterFiles {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if n := strings.Count(string(source), "\n"); n > 170 {
			t.Errorf("%s has %d lines", file, n)
		}
		if strings.Contains(string(source), "--! include") {
			t.Errorf("%s includes another file", file)
		}
		if got := run(t, "fmt", "--check", file); got.exit != ExitOK || got.err != "" {
			t.Errorf("%s is not formatted: %s", file, got.err)
		}
	}
}

// The textbook and the library were written independently. Under each fault of a
// textbook spec, both must give the same verdict for the same reason.
func TestTextbookAgreesWithTheLibrary(t *testing.T) {
	effort.Slow(t)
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
			library := verdictOf(t, append([]string{c.name}, flags...)...)
			if library.Verdict == "incomplete" {
				t.Fatalf("%s %v is undecided", c.name, flags)
			}
			expectViolation(t, append([]string{textbookFile(c.name)}, flags...), append(library.violated(), "")[0])
		}
	}
}

// A crash between SETNX and EXPIRE leaves a key that never expires.
func TestTextbookSeparateExpiry(t *testing.T) {
	for flags, violated := range map[string]string{
		"--expiry separate --faults crash": "recoverable",
		"--expiry separate --faults none":  "",
		"--expiry atomic --faults crash":   "",
	} {
		expectViolation(t, append(strings.Fields(flags), textbookFile("ttl")), violated)
	}
}

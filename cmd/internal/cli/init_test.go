package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/batch"
	"lockcheck/cmd/internal/suite"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// The suite for one protocol and one product of each spec fits its model.
func TestInitWritesValidSuites(t *testing.T) {
	effort.Slow(t)
	seen := map[string]bool{}
	for _, name := range specs.KnownNames() {
		target, err := verify.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		kind := fmt.Sprint(target.File, target.Entry.Base == "")
		if seen[kind] && !everything {
			continue
		}
		seen[kind] = true
		first, err := firstSuiteOf(target, usualSuite)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if last := &first.checks[len(first.checks)-1]; last.bounded {
			last.verdict = "safe" // init would search
		}
		s, err := suite.Load(func(string) ([]byte, error) { return []byte(first.String()), nil }, usualSuite)
		if err == nil {
			err = batch.New(s, batch.Options{}).Validate(t.Context())
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestInitAndCompare: it expects what is found.
func TestInitAndCompare(t *testing.T) {
	for _, name := range []string{"shedlock-jdbc", "k8s"} {
		file := filepath.Join(t.TempDir(), "new.yaml")
		if got := run(t, "init", name, file); got.exit != ExitOK || got.err != "" {
			t.Fatalf("%s: status %d, message %q", name, got.exit, got.err)
		}
		got := run(t, "compare", file)
		if got.exit != ExitOK {
			text, _ := os.ReadFile(file)
			t.Errorf("%s: status %d\n%s%s\nof\n%s", name, got.exit, got.out, got.err, text)
		}
	}
}

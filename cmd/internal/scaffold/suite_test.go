package scaffold

import (
	"fmt"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// The suite for one protocol and one product of each spec fits its model.
func TestInitWritesValidSuites(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	seen := map[string]bool{}
	for _, name := range specs.KnownNames() {
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		kind := fmt.Sprint(target.File, target.Entry.Base == "")
		if seen[kind] && !effort.Includes(t, effort.Exhaustive) {
			continue
		}
		seen[kind] = true
		first, err := firstSuiteOf(target, "lockcheck.yaml")
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if last := &first.checks[len(first.checks)-1]; last.bounded {
			last.verdict = "safe" // init would search
		}
		s, err := suite.Load(func(string) ([]byte, error) { return []byte(first.String()), nil }, "lockcheck.yaml")
		if err == nil {
			err = batch.New(s, batch.Options{}).Validate(t.Context())
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Package plantest has the helpers for tests that need a plan:
//
//   - [Library], [Product], [Text], [Model] and [Heartbeat] return a target.
//   - [Plan] and [PlanWith] plan a check of one.
//   - [Script] replaces the searches of a tiny lock, to test a decision about their outcomes.
//
// It imports every stage, so only an external test package can use it.
package plantest

import (
	"fmt"
	"testing"

	_ "lockcheck/model/effort"
)

// Must panics on an error, and otherwise returns v.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Equal reports an error unless got prints as want.
func Equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

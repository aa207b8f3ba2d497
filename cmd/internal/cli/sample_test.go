package cli_test

import (
	"slices"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// sampleEntries returns the named entries. The level extended adds every nth one and one with each
// verdict, and the level exhaustive the rest.
func sampleEntries(t *testing.T, n int, all []specs.Entry, names ...string) []specs.Entry {
	t.Helper()
	if named := effort.NamedRows(t, all, clitest.EntryName, names...); len(named) < len(all) {
		return named
	}
	return effort.EveryNth(t, n, all, func(e specs.Entry) string {
		if slices.Contains(names, e.Name) { // an outcome of its own keeps it in the sample
			return e.Name
		}
		return e.Verdict
	})
}

package effort

import (
	"flag"
	"maps"
	"os"
	"slices"
	"testing"
)

// wholeVariable is not a build tag, which would compile every test a second time in CI.
const wholeVariable = "LOCKCHECK_ALL_ROWS"

// Quick reports whether this is a plain "go test", which samples the everyday tests. They
// run whole in CI, which sets LOCKCHECK_ALL_ROWS, and when -run selects them.
//
// Call it within a test. Only then does Go's test cache see the variable.
func Quick() bool {
	run := flag.Lookup("test.run")
	selected := run != nil && run.Value.String() != ""
	return !Full() && !selected && os.Getenv(wholeVariable) == ""
}

// Size returns the size of a sweep in a [Quick] run, an everyday run and a full run.
func Size[T any](quick, everyday, full T) T {
	if Quick() {
		return quick
	}
	return Pick(everyday, full)
}

// Thin returns all rows, or in a [Quick] run every nth, beginning with the first.
func Thin[T any](n int, rows []T) []T {
	if !Quick() {
		return rows
	}
	var sample []T
	for group := range slices.Chunk(rows, n) {
		sample = append(sample, group[0])
	}
	return sample
}

// ThinMap is [Thin] for the rows of a map, in the order of their keys.
func ThinMap[T any](n int, rows map[string]T) map[string]T {
	sample := map[string]T{}
	for _, key := range Thin(n, slices.Sorted(maps.Keys(rows))) {
		sample[key] = rows[key]
	}
	return sample
}

// Extra skips a test in a [Quick] run. Other tests of that run must cover its feature.
func Extra(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skip("needs -run, or " + wholeVariable + "=1")
	}
}

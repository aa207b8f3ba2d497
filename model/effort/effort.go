// Package effort keeps the everyday tests quick. Slow tests and larger sweeps run with
// the build tags ci and exhaustive, and with -update. A plain "go test" runs a sample of
// the everyday tests: see [Quick].
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package effort

import (
	"crypto/sha256"
	"flag"
	"runtime/debug"
	"slices"
	"testing"
)

// Most tests have small heaps, and would spend a third of their time collecting them.
func init() {
	if !exhaustive {
		debug.SetGCPercent(400)
	}
}

// Exhaustive says that sweeps run in full, because the build has the tag exhaustive.
const Exhaustive = exhaustive

// Full reports whether slow tests run. They do with -update, so that it reaches every
// golden file.
func Full() bool {
	update := flag.Lookup("update")
	return tagged || update != nil && update.Value.String() == "true"
}

// Slow skips the test in an everyday run.
func Slow(t testing.TB) {
	t.Helper()
	if !Full() {
		t.Skip("slow; needs -tags ci")
	}
}

// Pick returns the size of a sweep. With -short it is the everyday one.
func Pick[T any](everyday, full T) T {
	if Full() && !testing.Short() {
		return full
	}
	return everyday
}

// Rows returns all rows of a sweep, or in an everyday run and with -short the named ones.
// A name that matches no row fails the test.
func Rows[T any](t testing.TB, all []T, name func(T) string, everyday ...string) []T {
	t.Helper()
	for _, want := range everyday {
		if !slices.ContainsFunc(all, func(row T) bool { return name(row) == want }) {
			t.Fatalf("no row is named %q", want)
		}
	}
	named := slices.DeleteFunc(slices.Clone(all), func(row T) bool { return !slices.Contains(everyday, name(row)) })
	return Pick(named, all)
}

// Sample is [Rows] for a sweep that takes minutes, and is whole only with the tag exhaustive.
// With ci it has the named rows and about a quarter of the others. A hash chooses those, so that
// each test has its own quarter, and a new row does not change it.
func Sample[T any](t testing.TB, all []T, name func(T) string, everyday ...string) []T {
	t.Helper()
	return slices.DeleteFunc(slices.Clone(Rows(t, all, name, everyday...)), func(row T) bool {
		drawn := sha256.Sum256([]byte(t.Name() + " " + name(row)))[0]%4 == 0
		return !exhaustive && !drawn && !slices.Contains(everyday, name(row))
	})
}

// Names is [Rows] for rows that are their own names.
func Names(t testing.TB, all []string, everyday ...string) []string {
	t.Helper()
	return Rows(t, all, func(name string) string { return name }, everyday...)
}

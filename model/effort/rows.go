package effort

import (
	"slices"
	"testing"
)

// sweepLevel is the level for tables and sweeps, which -short trims for the race detector and Rumur.
func sweepLevel() Level {
	if testing.Short() {
		return min(current(), Standard)
	}
	return current()
}

// Size returns the size of a seeded sweep. It takes one for each level from Quick up, and the last
// also serves the levels above it.
func Size[T any](byLevel ...T) T {
	return byLevel[min(int(sweepLevel()), len(byLevel)-1)]
}

// FewerRows returns few below the level Extended, and otherwise all.
func FewerRows[T any](t *testing.T, few, all []T) []T {
	if sweepLevel() >= Extended {
		return all
	}
	reportOmission(t, Extended)
	return few
}

// NamedRows is [FewerRows] for the rows with some names. A name that matches no row fails the test.
func NamedRows[T any](t *testing.T, all []T, name func(T) string, few ...string) []T {
	t.Helper()
	for _, want := range few {
		if !slices.ContainsFunc(all, func(row T) bool { return name(row) == want }) {
			t.Fatalf("no row is named %q", want)
		}
	}
	named := slices.DeleteFunc(slices.Clone(all), func(row T) bool { return !slices.Contains(few, name(row)) })
	return FewerRows(t, named, all)
}

// smallTable is the number of rows up to which a table is not sampled.
const smallTable = 4

// SampleRows returns all rows from the level Standard up, or if the table is small. Otherwise it returns
// every nth row, and the first row of each expected outcome that those lack. So a test that wants both
// a pass and a failure keeps both, wherever a row is added.
func SampleRows[T any, O comparable](t *testing.T, n int, all []T, outcome func(T) O) []T {
	if len(all) <= smallTable || Includes(t, Standard) {
		return all
	}
	return withEachOutcome(all, outcome, func(i int) bool { return i%n == 0 })
}

// FirstRows is [SampleRows] for slower rows. It samples below the level Extended, and starts with
// the first n rows.
func FirstRows[T any, O comparable](t *testing.T, n int, all []T, outcome func(T) O) []T {
	if len(all) <= smallTable {
		return all
	}
	return FewerRows(t, withEachOutcome(all, outcome, func(i int) bool { return i < n }), all)
}

// withEachOutcome returns the rows at the chosen positions, and the first of each outcome that those lack.
func withEachOutcome[T any, O comparable](all []T, outcome func(T) O, chosen func(int) bool) []T {
	covered := map[O]bool{}
	for i, row := range all {
		if chosen(i) {
			covered[outcome(row)] = true
		}
	}

	var sample []T
	for i, row := range all {
		if chosen(i) || !covered[outcome(row)] {
			sample = append(sample, row)
			covered[outcome(row)] = true
		}
	}
	return sample
}

// SampleInputs is [SampleRows] for inputs that must all have one property, such as files that must parse.
// It takes only strings, so that a table with a column of outcomes cannot use it.
func SampleInputs(t *testing.T, n int, all []string) []string {
	return SampleRows(t, n, all, func(string) bool { return true })
}

// RowCount is [Size] for the first rows of a table. It reports that the others are omitted.
func RowCount(t *testing.T, byLevel ...int) int {
	if top := Level(len(byLevel) - 1); sweepLevel() < top {
		reportOmission(t, top)
	}
	return Size(byLevel...)
}

// LargeRows returns few below the level Exhaustive, and otherwise all.
func LargeRows[T any](t *testing.T, few, all []T) []T {
	if len(few) == 0 {
		t.Fatal("the sample is empty, so CI would test nothing")
	}
	if sweepLevel() >= Exhaustive {
		return all
	}
	reportOmission(t, Exhaustive)
	return few
}

// EveryNth is [SampleRows] for rows that are too slow for CI. It samples below the level Exhaustive.
func EveryNth[T any, O comparable](t *testing.T, n int, all []T, outcome func(T) O) []T {
	return LargeRows(t, withEachOutcome(all, outcome, func(i int) bool { return i%n == 0 }), all)
}

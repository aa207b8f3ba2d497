package effort

import (
	"maps"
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

// EveryNthRow returns every nth row at the level Quick, beginning with the first, and otherwise all.
func EveryNthRow[T any](t *testing.T, n int, all []T) []T {
	if Includes(t, Standard) {
		return all
	}
	var sample []T
	for group := range slices.Chunk(all, n) {
		sample = append(sample, group[0])
	}
	return sample
}

// EveryNthEntry is [EveryNthRow] for a map, in the order of its keys.
func EveryNthEntry[T any](t *testing.T, n int, all map[string]T) map[string]T {
	sample := map[string]T{}
	for _, key := range EveryNthRow(t, n, slices.Sorted(maps.Keys(all))) {
		sample[key] = all[key]
	}
	return sample
}

// RowCount is [Size] for the first rows of a table. It reports that the others are omitted.
func RowCount(t *testing.T, byLevel ...int) int {
	if top := Level(len(byLevel) - 1); sweepLevel() < top {
		reportOmission(t, top)
	}
	return Size(byLevel...)
}

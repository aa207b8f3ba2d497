//go:build exhaustive

package timed

// The size of the random tests under these build tags.
const (
	usualDurations = 2_000  // sets of durations compared with unit ticks
	mostTickStates = 30_000 // larger searches are skipped
	usualModels    = 2_000
	erasedDraws    = 12 // per setup
	allSpecs       = true
)

//go:build ci && !exhaustive

package timed

// The size of the random tests under these build tags.
const (
	usualDurations = 20    // sets of durations compared with unit ticks
	mostTickStates = 5_000 // larger searches are skipped
	usualModels    = 400
	erasedDraws    = 3 // per setup
	allSpecs       = true
)

//go:build !ci && !exhaustive

package timed

// The size of the random tests under these build tags.
const (
	usualDurations = 3     // sets of durations compared with unit ticks
	mostTickStates = 2_000 // larger searches are skipped
	usualModels    = 60
	erasedDraws    = 1 // per setup
	allSpecs       = false
)

//go:build !ci && !exhaustive

package timed

// The size of the random tests under these build tags.
const (
	usualDurations = 8     // sets of durations compared with unit ticks
	mostTickStates = 2_000 // larger searches are skipped
	usualModels    = 150
	erasedDraws    = 2 // per setup
	allSpecs       = false
)

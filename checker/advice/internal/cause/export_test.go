package cause

// The kinds of example, for tests that need no verdict.
var (
	Handover       = handover
	AvoidedMistake = avoidedMistake
)

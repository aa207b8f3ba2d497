package report

// Coverage says for which durations the properties that hold in an untimed check hold too.
// Each level includes those before it.
type Coverage uint8

// The levels.
const (
	// FittingDurations are those that the model assumes, such as a job that ends within the lease.
	FittingDurations Coverage = iota
	// AnyLease adds every duration that only changes when a lease ends.
	AnyLease
	// AllDurations adds those of the model's other timers.
	AllDurations
)

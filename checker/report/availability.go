package report

// Availability says how long an outage of the store the holder survives, and how long a
// takeover from a dead holder takes. It makes no claim about safety.
type Availability struct {
	// Gap says why there are no figures, as a clause: "not modelled for redlock". It is
	// empty if there are.
	Gap string
	// NeverRenews says that the lock is not renewed, so that no outage shortens it.
	NeverRenews bool

	// Failing and Hanging are the limits for an outage in which calls fail at once, and
	// for one in which they hang until it ends.
	Failing, Hanging FaultLimit
	// Shortest and Longest bound the time from the holder's death to the takeover. They
	// are empty if a search did not finish.
	Shortest, Longest string

	Assumptions []string
}

// Recommendation holds the settings with the shortest failover that meet some requirements.
type Recommendation struct {
	Pause, Delay, Outage, MaxFailover string // as requested, or empty

	// Options holds the settings in the product's terms: "--lockDuration 45000". It is
	// empty if none of those that were tried meet Pause, Delay and Outage.
	Options      string
	Availability *Availability // with Options
	Command      string        // the arguments of "lockcheck check" that confirm them
	// Conflict says that even with Options the failover exceeds MaxFailover.
	Conflict bool
	// Obstacle says why Options is empty, as a clause.
	Obstacle  string
	Undecided bool
}

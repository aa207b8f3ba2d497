package report

import "lockcheck/checker"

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

// Requirement is the result for a requested outage or failover time.
type Requirement struct {
	Flag, Value string // "outage" or "max-failover", as requested
	Property    string
	Verdict     checker.Verdict // Safe if it is met
	Figure      string          // the lock's own limit, as a clause
}

// String says whether the requirement is met, as a sentence.
func (q Requirement) String() string {
	text := "--" + q.Flag + " " + q.Value
	switch q.Verdict {
	case checker.Safe:
		return text + " is met: " + q.Figure + "."
	case checker.Unsafe:
		return text + " is missed: " + q.Figure + "."
	}
	return text + " is undecided."
}

// Recommendation holds the settings with the shortest failover that meet some requirements.
type Recommendation struct {
	Pause, Delay, Outage, MaxFailover string // as requested, or empty

	// Options holds the settings in the product's terms: "--lockDuration 45000". It is
	// empty if none of those that were tried meet Pause, Delay and Outage.
	Options      string
	Availability *Availability // with Options
	Command      string        // the arguments of "lockcheck check" that confirm them
	Caution      string        // what the settings do not cover, as a clause, or empty
	// Conflict says that even with Options the failover exceeds MaxFailover.
	Conflict bool
	// Obstacle says why Options is empty, as a clause.
	Obstacle  string
	Undecided bool
}

// OutageText says, as a clause, which outages the holder survives.
func (a *Availability) OutageText() string {
	failing, hanging := a.Failing.FirstUnsafe, a.Hanging.FirstUnsafe
	switch {
	case a.NeverRenews:
		return "the lock never renews, so it lasts for its lease with or without an outage"
	case a.Gap != "":
		return a.Gap
	case a.Failing.Undecided || a.Hanging.Undecided:
		return "the longest outage is undecided"
	case a.Failing.LastSafe == "":
		return "the holder can lose the lock in any outage in which calls fail (from " + hanging + " if they hang)"
	}
	return "the holder keeps the lock if the store is down for less than " + failing + " and calls fail, or less than " + hanging + " and they hang"
}

// FailoverText says, as a clause, how long a takeover needs.
func (a *Availability) FailoverText() string {
	switch {
	case a.NeverRenews:
		return "not modelled: it depends on how often your clients retry"
	case a.Gap != "":
		return a.Gap
	case a.Longest == "":
		return "the failover time is undecided"
	}
	return "a waiting client takes over " + a.Shortest + " to " + a.Longest + " after the holder dies"
}

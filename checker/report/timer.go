package report

import "math/big"

// Timer is the clock of a rule in a timed trace, from when it starts at 0 until it stops or
// restarts. Steps count from 1; 0 is the start state. Renewals have no timers of their own
// here: they show as the restarts of a lease.
type Timer struct {
	Kind  TimerKind
	Rule  string
	Args  []string // without ordinals
	Actor string   // the client that takes the rule's step, or ""

	From, To  int  // To is 0 if it still runs at the end
	Fired     bool // step To is the rule's own
	Restarted bool // it runs again from step To
	Enabled   bool // the rule's guard holds in the last state in which it runs

	// Earliest and Latest bound the rule's delay, in nanoseconds. Latest is nil if there is no limit.
	Earliest, Latest *big.Rat
	// Renewal, for a lease, is the longest time between renewals. It is nil if there are none.
	Renewal *big.Rat
	// Settings are the durations and rates in those bounds, except any that are zero.
	Settings []TimerSetting
}

// TimerSetting is a duration or rate that a timer depends on.
type TimerSetting struct {
	Flag, Value, Help string
	Rounded           string // Value as its flag takes it
}

// TimerKind says what a timer measures.
type TimerKind string

// The kinds of timers.
const (
	LeaseTimer TimerKind = "lease" // the time until a lease or session expires
	FaultTimer TimerKind = "fault" // the length of the fault in step From
	OtherTimer TimerKind = "other" // a deadline, a wait or the work
)

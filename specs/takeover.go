package specs

import (
	"cmp"
	"slices"
)

// Takeover declares the latest time at which another client can acquire a lock after its holder
// stops. The safety specs give only the earliest, because their leases may expire late.
// Formulas are over the spec's durations and the product's loop options, in capitals.
type Takeover struct {
	// Waits follow the inherited ones. Of those that apply to a way to stop, the last counts,
	// and without any the time is unknown. A loop model replaces those that have no After.
	Waits []Wait `yaml:"waits"`
	// Retry is the longest interval between a waiter's attempts, which is added to each wait. It
	// is 0s if the store notifies the waiter. The application retries if Retry is empty, or if
	// the lock has the parameters of Polls.
	Retry string            `yaml:"retry"`
	Polls map[string]string `yaml:"polls"`
	// Options holds the defaults of the options that only the formulas use.
	Options map[string]string `yaml:"options"`
	// Shorten lists the settings that shorten a wait, other than the lease. It replaces the inherited list.
	Shorten []Shortening `yaml:"shorten"`
	// Together is for a lock whose wait no lease bounds. It is inherited with Shorten.
	Together Together `yaml:"together"`
	Assumes  string   `yaml:"assumes"` // a clause
	// Quorum is set if the lock expires on each of several nodes, by that node's clock.
	Quorum *Quorum `yaml:"quorum"`
}

// Quorum says that a waiter needs only a majority of the nodes, so it need not wait for a minority
// whose clocks have stepped back.
type Quorum struct {
	Nodes string `yaml:"nodes"` // the parameter that counts them
	// With a parameter of Unless, a single clock can still delay the waiter. Otherwise says when, as a clause.
	Unless    map[string]string `yaml:"unless"`
	Otherwise string            `yaml:"otherwise"`
}

// Case selects the stops and settings to which a declaration applies.
type Case struct {
	After  []string          `yaml:"after"`  // exit, kill or machine; empty: all three
	When   map[string]string `yaml:"when"`   // parameters and options that must have these values; "a|b" is either
	Unless map[string]string `yaml:"unless"` // those that must not
}

// Wait is how long a lock stays taken. It has one of Within, Never and Unknown.
type Wait struct {
	Case    `yaml:",inline"`
	Within  string `yaml:"within"`  // a formula, with the server's lag and any lock delay
	Plus    string `yaml:"plus"`    // what adds to Within and has no known length, as a noun phrase
	Never   bool   `yaml:"never"`   // until someone deletes the lock
	Unknown string `yaml:"unknown"` // why there is no bound, as a clause
	// IfShorter says that the previous wait that applies is a bound too.
	IfShorter bool `yaml:"if-shorter"`
}

// Shortening is a setting that shortens a wait.
type Shortening struct {
	Case   `yaml:",inline"`
	Option string `yaml:"option"` // a noun phrase in the product's terms
	To     string `yaml:"to"`     // a formula for the wait with it, if that is known
	Price  string `yaml:"price"`  // a clause
	// Lower replaces Option and To. Of these flags and options, a result names only those
	// with which a lower value shortens the wait.
	Lower []string `yaml:"lower"`
}

// Together lists options that bound a wait only in combination. A search for settings scales them all
// by one step, so they keep their proportions.
type Together struct {
	Options []Proportion `yaml:"options"`
	Price   string       `yaml:"price"` // a clause
}

// Proportion gives an option of [Together] its value: a duration of some steps, or else a fixed count.
type Proportion struct {
	Name  string `yaml:"name"`
	Steps int    `yaml:"steps"`
	Count int    `yaml:"count"`
}

func (t *Takeover) inherit(base Takeover) {
	t.Waits = slices.Concat(base.Waits, t.Waits)
	t.Options = overlay(base.Options, t.Options)
	t.Polls = overlay(base.Polls, t.Polls)
	t.Retry, t.Assumes = cmp.Or(t.Retry, base.Retry), cmp.Or(t.Assumes, base.Assumes)
	t.Quorum = cmp.Or(t.Quorum, base.Quorum)
	if t.Shorten == nil {
		t.Shorten = base.Shorten
		t.Together = base.Together
	}
}

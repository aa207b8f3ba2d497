package report

import (
	"strings"
	"time"
)

// HeadroomPercent is how much more than a required pause, delay, work time or outage
// recommended settings tolerate, because a model is approximate.
const HeadroomPercent = 20

// Recommendation holds settings that meet some requirements with headroom. Unless it is a
// Trade, they make no figure but the failover worse, and no interval shorter.
type Recommendation struct {
	Pause, Delay, Work, Outage, MaxFailover string // as requested, or empty
	ClockJump                               string // as requested, or empty

	// Options holds the settings in the product's terms: "--lockDuration 45000". It is
	// empty if none of those that were tried meet Pause, Delay, Work and Outage.
	Options string
	// Keep says that the present settings already do, so Options only repeats them, or is empty
	// for a lock without a lease.
	Keep bool
	// Trade says that MaxFailover forced a shorter duration, or a worse figure.
	Trade bool
	// Partition says that the settings are safe in a partition too, with the same headroom.
	Partition bool

	Availability *Availability // with Options
	Command      string        // the arguments of "lockcheck check" that confirm them
	Caution      string        // what the settings do not cover, as a clause, or empty

	// Conflict says that even with Options the failover exceeds MaxFailover. Options then has
	// the fastest failover that meets the rest, and is no advice.
	Conflict bool
	// Obstacle says why Options is empty, as a clause. Remedy may say what would help.
	Obstacle  string
	Remedy    OutageRemedy
	Undecided bool // a search ended early, so only the requirements are set

	// Settings holds the same options as Options, the lease first. Not all of them need change.
	Settings []OptionChange
	// Figures holds each figure with the present settings and with those.
	Figures []FigureChange
	// NoLongerSurvived lists the fault kinds without a size that only the present settings survive.
	NoLongerSurvived []string
	Risks            []OutageRisk // with the settings

	Shorter bool // a duration is below the one in effect, which makes a Trade
	// ModelOnly says that no test runs a real client of this lock, so the settings are only a suggestion.
	ModelOnly bool
	// AssumedLease is the present lease if that is the library's default, and empty if it is the user's.
	AssumedLease string

	// Varied names the options that the search varied, and Fixed those that the outage or
	// the failover also depend on.
	Varied, Fixed []string
	// Shortenings lists the other settings that shorten the present takeover, if that is too long.
	Shortenings []Shortening

	// Concession is nil unless only lockcheck's own conditions rule out all settings.
	Concession *Concession
	// ConcessionUndecided says that the search for one ended early.
	ConcessionUndecided bool
}

// Concession holds settings that meet the user's requirements, but not a condition that every
// recommendation keeps. They are a trade to consider, and no advice.
type Concession struct {
	Headroom  bool // they have less than [HeadroomPercent] to spare
	Partition bool // they are unsafe in a partition
	Settings  []OptionChange
	Command   string // the arguments of "lockcheck check" that confirm them
	// NoLongerSurvived is as in [Recommendation].
	NoLongerSurvived []string
}

// OptionChange is an option's present value and its recommended one.
type OptionChange struct {
	Name string // the product's name for it, or else the model's flag: "lockWatchdogTimeout"
	Flag string // the model's duration that it sets, if any: "ttl"
	// Before and After are written as the product takes them: "30000", or "15s" without a Unit.
	Before, After string
	InEffect      string // what the product makes of Before, if that differs
	Unit          string // of those numbers: "ms" or "s"; empty for a count too
	// Duration is After as a duration, for writing it in another notation. It is 0 for a count.
	Duration time.Duration
	Note     string // what else the change needs or costs, as a clause, or empty
}

// Changed reports whether the recommended value differs.
func (c OptionChange) Changed() bool { return c.Before != c.After }

// OptionValues returns the recommended values by the options' names.
func OptionValues(settings []OptionChange) map[string]string {
	values := map[string]string{}
	for _, option := range settings {
		values[option.Name] = option.After
	}
	return values
}

// OptionFlags writes the recommended values as flags: "--lockDuration 45000".
func OptionFlags(settings []OptionChange) string {
	var flags []string
	for _, option := range settings {
		flags = append(flags, "--"+option.Name, option.After)
	}
	return strings.Join(flags, " ")
}

// FigureChange is one figure with the present settings and with the recommended ones.
type FigureChange struct {
	// Figure is a [FaultLimit.Fault] about safety, such as "pause", or "outage" or "failover".
	Figure    string
	Partition bool       // the fault occurs during a partition
	Kind      OutageKind // of an outage
	// Before and After are the first unsafe value, or the longest failover. Zero means that
	// the lock is unsafe at any size, and empty that no limit was found.
	Before, After string
	Worse         bool // the lock tolerates less, or fails over more slowly
}

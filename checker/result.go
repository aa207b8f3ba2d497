package checker

import "math/big"

// Verdict is the answer of a check.
type Verdict uint8

const (
	Safe Verdict = iota + 1
	Unsafe
	Incomplete
)

// String returns the verdict as results spell it.
func (v Verdict) String() string { return [...]string{"", "safe", "unsafe", "incomplete"}[v] }

// Decision is the answer for one property.
type Decision uint8

const (
	Undecided Decision = iota
	Holds
	Violated
)

// String returns the decision as results spell it.
func (d Decision) String() string { return [...]string{"undecided", "holds", "violated"}[d] }

// Result is what a check found. It depends on the model and the options
// alone, not on workers, packing or memory.
type Result struct {
	Verdict     Verdict
	Limit       *Limit // what kept the search from deciding everything, or nil
	Properties  []PropertyResult
	Covers      []CoverResult
	Rules       []RuleCount
	States      int64 // distinct canonical states
	Zones       int64 // in real time: sets of clock values, one or more for each state
	Transitions int64
	Depth       int    // last level with a new state
	Proof       *Proof // set if the check was for any number of clients
	// Leapt says that a timed search has leapt over the rounds of a poll. The counts, also those of
	// Rules, are then of a wider search, which may include unreachable states. Every violation, cover and
	// rule that the result calls reached still has an exact run, though not always the shortest.
	Leapt bool `json:",omitempty"`
	// LeapZones is the further work of a search that has tried leaps: the zones that Zones leaves out.
	LeapZones int64 `json:",omitempty"`
	// Gaps keep the verdict from being SAFE although every property holds; Limit then repeats their text.
	// Beside an UNSAFE, they concern the properties that hold. The engine leaves it empty.
	Gaps []Gap `json:",omitempty"`
	// Varied is set if the violation, the counts and the rules are those of a variation of the check.
	Varied *Variation `json:",omitempty"`
	// Shortfalls are the searches behind the request's defaults that have run out, and found nothing.
	Shortfalls []Shortfall `json:",omitempty"`
	// SoughtStuckLock says that one of those searches has looked for a stuck lock, which a timed one cannot.
	SoughtStuckLock bool `json:",omitempty"`

	// Sliced says that the counts are those of a slice: see [Options.SliceAfter].
	Sliced bool
	// WithoutStalls says that package plan has proved the properties on a slice that also forgets who
	// is paused, delayed or cut off. Rules then counts only the first levels of the exact search.
	WithoutStalls bool `json:",omitempty"`
	// Durations says what is known of the durations that an untimed search ignores. The engine
	// leaves it at zero.
	Durations DurationStatus `json:",omitempty"`
	// PlainTypes names the ordinal types whose rules the model breaks, and which package plan has
	// searched as plain ranges instead. No property holds in such a result.
	PlainTypes []string `json:",omitempty"`
	// PlainCause is the file and line at which it breaks them.
	PlainCause string `json:",omitempty"`
	// PlainCounter is the counter that this line lowers, if that is how it breaks them.
	PlainCounter string `json:",omitempty"`
}

// DurationStatus says whether the properties that hold in an untimed result hold with its durations.
type DurationStatus uint8

// The statuses.
const (
	DurationsIgnored   DurationStatus = iota // the result claims nothing about them
	DurationsCovered                         // the properties hold for all durations
	DurationsChecked                         // they hold in a timed search too
	DurationsUntested                        // the quick check of a model's default durations gave up
	DurationsUndecided                       // the timed search ended early, so the properties are undecided
)

// Limit is the reason of an incomplete search.
type Limit struct {
	Kind  string // one of the Limit constants
	Value string // the limit as given, the covers never reached, or ""
	// Depth is the last complete level: no run of at most so many steps
	// violates a property that is not reported. -1 when not even level 0 is
	// complete.
	Depth int
}

// Kinds of a Limit.
const (
	LimitStates    = "states"
	LimitDepth     = "depth"
	LimitMemory    = "memory"
	LimitDisk      = "disk"
	LimitTime      = "time"
	LimitInterrupt = "interrupt"
	LimitBudget    = "budget"
	LimitTokens    = "tokens"
	LimitCovers    = "never exercised"
)

// PropertyResult is the decision for a property.
type PropertyResult struct {
	Name     string
	Kind     string // "invariant", "assert", "run-time", "deadlock", "liveness", "leads-to"
	Decision Decision
	Depth    int    // steps of the trace when violated
	Trace    *Trace // nil unless violated
	// Shortest says how many traces like this there are, if that was asked and
	// the search went far enough to know it.
	Shortest *Shortest
	// CausedBy is a flag without which the property holds. Package verdict sets it
	// on at most one of several violations.
	CausedBy string
	// FoundWith is "none", or the fault under which alone package verdict found the trace, after the search of
	// all faults had stopped. Other faults may then allow a shorter one.
	FoundWith string `json:",omitempty"`
	// MayBeLonger says that a leap has led to the trace, so that a shorter one may exist.
	MayBeLonger bool `json:",omitempty"`
	// Unproved says that an undecided property holds with [Proof.Default] clients.
	Unproved bool `json:",omitempty"`
}

// IsShortest reports whether no shorter run than the trace violates the property.
func (p *PropertyResult) IsShortest() bool { return p.FoundWith == "" && !p.MayBeLonger }

// Shortest counts the shortest concrete runs that violate a property. A run is
// a start state and a sequence of rule instances.
type Shortest struct {
	// Runs is their number, with symmetry and without.
	Runs *big.Int
	// Classes is their number up to names: two runs are the same if a renaming
	// of scalarset values, of types whose values are interchangeable, turns one
	// into the other.
	Classes *big.Int
	// Shown is which of them the trace is, from 0.
	Shown int
}

// CoverResult says whether a cover was reached, and at which level first.
type CoverResult struct {
	Name    string
	Reached bool
	Depth   int
}

// RuleCount is the coverage of a rule: how often its guard held in an
// expanded state, and how often it led to a state.
type RuleCount struct {
	Name           string
	Off            bool
	Enabled, Taken int64
	Optional       bool `json:",omitempty"` // see [model.RuleInfo]
	// Waited says that, in a timed search, its condition was true before its delay had passed.
	Waited bool `json:",omitempty"`
}

// Walks are what random walks have met.
type Walks struct {
	Seed     uint64
	Runs     int // that were made
	Steps    int // the most that a run takes
	Ended    int // runs in which nothing was possible before that, or a step failed
	Distinct int // different runs, by their steps
	Violated []Hit
	Covered  []Hit
}

// Hit says in how many runs something happened.
type Hit struct {
	Name  string
	Runs  int
	First int // the least number of steps after which it did, if it did
}

// KindLeadsTo is the [PropertyResult.Kind] of a [LeadsTo] property.
const KindLeadsTo = "leads-to"

// LimitLoop is the kind of [Limit] for a leads-to property, named by its Value, whose
// counterexample would need infinitely many tokens below a bound.
const LimitLoop = "loop"

// The limits of one run that is judged by itself: of a walk, or of a file.
const (
	LimitOneRun = "one run"
	LimitWalks  = "random walks"
)

// PropertyNames returns the names of the result's properties, the most severe first.
func (r *Result) PropertyNames() (names []string) {
	for _, property := range r.Properties {
		names = append(names, property.Name)
	}
	return names
}

package checker

import (
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/internal/search/bfs"
	"lockcheck/model"
	"lockcheck/model/murphi"
)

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
	// Sliced says that the counts are those of a slice: see [Options.SliceAfter].
	Sliced bool
	// WithoutStalls says that package verify has proved the properties on a slice that also forgets who
	// is paused, delayed or cut off. Rules then counts only the first levels of the exact search.
	WithoutStalls bool `json:",omitempty"`
	// Durations says what is known of the durations that an untimed search ignores. The engine
	// leaves it at zero.
	Durations DurationStatus `json:",omitempty"`
	// PlainTypes names the ordinal types whose rules the model breaks, and which package verify has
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
	LimitStates    = bfs.LimitStates
	LimitDepth     = bfs.LimitDepth
	LimitMemory    = bfs.LimitMemory
	LimitDisk      = bfs.LimitDisk
	LimitTime      = bfs.LimitTime
	LimitInterrupt = bfs.LimitInterrupt
	LimitBudget    = bfs.LimitBudget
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
	// CausedBy is a flag without which the property holds. Package verify sets it
	// on at most one of several violations.
	CausedBy string
	// FoundWith is the fault under which alone package verify found the trace, after the search of
	// all faults had stopped. Other faults may then allow a shorter one.
	FoundWith string `json:",omitempty"`
	// Unproved says that an undecided property holds with [Proof.Default] clients.
	Unproved bool `json:",omitempty"`
}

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
}

// Trace is a concrete run from a start state to a violation, replayed by the
// naive interpreter.
type Trace struct {
	Start State
	// StartRule and StartArgs name the start state. For a Go model with several,
	// StartRule has the values that tell it from the others.
	StartRule string
	StartArgs []Arg
	Steps     []Step
	Why       Why
	// StartInstance and Instances are the same run in numbers: the start
	// state's own number (see model.Machine), and every step.
	StartInstance uint32
	Instances     []model.Instance
	// Times, of a run in real time, says when each step is taken, in
	// nanoseconds from the start: steps come early rather than late.
	// nil when time was left out.
	Times []*big.Rat
	// Flows say which step made which possible, by later step; Decisive are the
	// steps without which the last one would have done no harm. Both are found by
	// taking back what a step changed: see package naive.
	Flows    []Flow
	Decisive []int
	// Idle are steps without which the others are still a run that ends in the
	// same violation. They are looked for in runs that need not be shortest,
	// and not where time counts.
	Idle []int
	// Loop is set for an infinite run: the steps after the first *Loop repeat forever,
	// up to the numbering of tokens. If there are none, the run stays in its last state.
	Loop *int
	// Continued, for a goal that is out of reach, is this trace followed by a client's
	// attempt to make progress, which shows a reader that it is stuck. It may be nil.
	Continued *Trace
	// HideTokens says that nothing checks the model's tokens, so they would distract.
	HideTokens bool
}

// Step is one fired rule instance.
type Step struct {
	Rule    string
	Args    []Arg
	Actor   string   // a client's name, or "env"
	Fault   string   // the fault's kind, or ""
	Line    string   // pseudo-code label, or ""
	Roles   []string // of the rule
	Say     string
	Subject string // the value with which Say begins as a word of its own, such as a client, or ""
	Changes []Change
	State   State           // after the step
	Failure *murphi.Failure // the step failed: State is the one before it
	// Party is where a step of a Go model happens. Its Rule is then a sentence, like Say.
	Party string `json:",omitempty"`
	// Calls names the procedures that a step of a Murphi model has called.
	Calls []string `json:",omitempty"`
}

// Why says why the property is false in the last state.
type Why struct {
	Expr          string   // the property, with its parameters' values
	FalseConjunct string   // the first conjunct that is false
	Values        []Change // Path and To: the values that it reads
	Failure       *murphi.Failure
	// Clients names those that can never end their wait or job, or the one whose step has failed.
	// It is known only in a model with the library's observer.
	Clients []string `json:",omitempty"`
	// Starved is the client that never gets the lock in the loop of a trace, if that is the missed goal.
	Starved string `json:",omitempty"`
	// LeftWithLock is the number, from 1, of the step in which a client of a Go model leaves after its
	// job although it still holds the lock, or 0.
	LeftWithLock int `json:",omitempty"`
}

// conclude draws the verdict: unsafe before incomplete before safe.
func (r *Result) conclude(violated bool, opt *Options) {
	unreached := r.unreached(opt.Tree)
	switch {
	case violated:
		r.Verdict = Unsafe
	case r.Limit != nil:
		r.Verdict = Incomplete
	case opt.Strict && len(unreached) > 0:
		r.Verdict = Incomplete
		r.Limit = &Limit{Kind: LimitCovers, Value: strings.Join(unreached, ", "), Depth: r.Depth}
	default:
		r.Verdict = Safe
	}
}

// unreached names the covers that were not reached, except those about a procedure that the model
// never calls. tree may be nil.
func (r *Result) unreached(tree *murphi.Model) []string {
	var names []string
	for _, c := range r.Covers {
		isUncalled := func(p *murphi.Rule) bool { return p.Uncalled && p.Title == c.Name }
		exempt := tree != nil && slices.ContainsFunc(tree.Properties, isUncalled)
		if !c.Reached && !exempt {
			names = append(names, c.Name)
		}
	}
	return names
}

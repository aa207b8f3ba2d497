// Package report defines the results that package out renders: a [Report] for one check, and an
// [Explanation], [Threshold] or [Map] for the analyses that are made of many checks. Packages verdict,
// advice and compare produce them.
//
// The types are plain data, apart from [Report.Timers] and [Report.Pace]. Nothing here searches or prints.
//
// A harm is what a violated property means to the user, such as lost data. A flaw is a harm with a run that
// shows it. An exposure is what each fault does to a lock, as it is and with its fix. A caveat is a warning or an
// assumption that a result rests on. A claim is the check that establishes a warning, a limit or a promise.
// A gap is a reason why complete searches do not answer the request, which makes a SAFE INCOMPLETE.
package report

import (
	"fmt"
	"slices"

	"lockcheck/checker"
)

// Report is the result of a check together with the request that produced it.
type Report struct {
	Tool        string // name and version of the program
	Model       Model
	Config      Config
	Assumptions []string // the verdict holds only under these
	Result      *checker.Result

	Command  string             // the arguments of "lockcheck check" that repeat the check
	Owners   Owners             // the party that each variable belongs to
	Queue    string             // the variable that has the role "queue", if any
	Meanings map[string]Meaning // by property name
	Origins  []string           // how the product's options and a config file were read
	Sources  []Source           // the places in config files of the values in effect
	Notes    []string           // remarks on this verdict
	// Ambiguity warns that a flag may not mean what the user thinks, or is empty. It is no caveat, because
	// it must not fail the gate of a user who meant the flag as it was read.
	Ambiguity string
	// Background lists those of the Notes that only describe a search, or that bear neither on the request
	// nor on the run that is shown.
	Background []string

	// Roles lists, for the roles of reads and writes, the numbers of the rules that have them. Phase is
	// the variable that has the role "phase", if any. Both include conventional names.
	Roles map[string][]int
	Phase string
	// NameRejection lists the rules whose own sentence says so if storage rejects a write.
	NameRejection []int
	// Highlights mark the steps that set the checked variant of a library lock apart.
	Highlights []Highlight
	// Clients is the number of clients that were checked, or 0 if it is unknown or any.
	Clients int
	// ExactSize is the flag, such as "--clients 2", with which a command that attempts no proof can
	// follow up a result for any number of clients. It is empty if the model has no such parameter.
	ExactSize string
	// IdleFaults are the kinds that a SAFE says nothing about, because they never occurred.
	IdleFaults []string
	// IdleSteps are the sentences of a Go model's steps that played no part in a property that holds.
	IdleSteps []string
	// DurationsUndecided says that the check with the durations ended early. It is derived from Result.
	DurationsUndecided bool
	// IgnoredTimers says that the check leaves out the timers of a user's model.
	IgnoredTimers bool
	// HarmlessJump is the size of a clock jump that is too small to end a lease in any run, or empty.
	HarmlessJump string `json:"-"`
	// Timers returns those of one of the report's traces, or nil if no time passes in it. It
	// replays the trace, which only a picture is worth. It is nil without a timed trace.
	Timers func(*checker.Trace) []Timer `json:"-"`
	// Pace finds the trace for [Report.Paced]. It is nil unless a search found a timed trace.
	Pace func(*checker.PropertyResult) *checker.Trace `json:"-"`

	// Product is set if the check was requested by the name of a product.
	Product *Product
	// Skipped lists the model's properties that were not checked.
	Skipped []Skipped
	// DecideWith holds the flags that decide the properties that Result leaves
	// undecided, such as "--property all". It is set only if the search stopped
	// by itself after a violation, not at a limit of the user's.
	DecideWith string
	// Alternatives is set if the search ran out of states, memory or time, or was interrupted.
	Alternatives *Alternatives
	// CaveatList holds all that qualifies the verdict. Vacuous, Caveats and Qualifier
	// are derived from it, for text.
	CaveatList CaveatList
	// OtherConditions are those of [Report.Conditions] that are no caveats.
	OtherConditions []Condition
	// Omissions are what the model leaves out of the check's faults, if it loses no data. Each follows "leaves out".
	Omissions []string
	// OnlyIf is a clause without which the faults of an UNSAFE cannot cause it, or is empty.
	OnlyIf string
	// Vacuous says why a SAFE verdict means little, as a clause: "no two
	// clients ever compete for the lock". It is empty for a meaningful verdict.
	Vacuous string
	// ReachedHazards lists, sorted, the hazards that a SAFE check of a user's model reached.
	ReachedHazards []string
	// Caveats are the large assumptions behind the verdict, as full sentences.
	// Even the brief result shows them.
	Caveats []string
	// Qualifier marks a SAFE verdict in tables, which have no room for caveats.
	Qualifier Qualifier

	// Requirements says whether the requested outage and failover time are met.
	Requirements []Requirement

	// Faultless is a violation that needs no fault, if the counterexample that is shown takes one.
	Faultless Claim
	// FaultlessRun is the check without faults, if that violates the property that is shown. Text shows its run.
	FaultlessRun *Report
	// FaultlessUndecided says that the search of a Go model without its faults ended early, so the
	// violation that is shown may need none.
	FaultlessUndecided bool
	// NeededFaults are kinds of fault in the counterexample that together violate its property, while
	// no fewer do. It is nil unless searches have shown that.
	NeededFaults []string
	// FewerFaults is the violation under NeededFaults, if the counterexample has further kinds.
	FewerFaults Claim
	// FurtherFlaws are the [Report.Flaws] that the counterexample would hide.
	FurtherFlaws []Flaw
	// ExplainCommand and ThresholdCommand are the arguments with which those commands take up advice
	// that is undecided. They are empty if there is no advice.
	ExplainCommand, ThresholdCommand string
	// SettingsCommand has the arguments of "lockcheck threshold" if the check has missed a requirement.
	SettingsCommand string
	// UntimedFlags says how to repeat the check without its durations.
	UntimedFlags string
	// Exposure says what other faults would do, and what a repair leaves. It may be nil.
	Exposure *Exposure
	// Renewal is the lease of a check that uses durations, or nil.
	Renewal *Renewal
	// Job is the job of a check that uses durations. It is nil if the job may take any time.
	Job *Job
	// ExampleLease is the lease of a check that uses durations, if neither the user nor the product chose it.
	ExampleLease string
	// NeedsFencedReads says that storage checks tokens only on writes, which suffices because the job has no read.
	NeedsFencedReads bool
	// Tie names two timers that are due at once, if the run of [Report.Paced] needs them in one order.
	// It is a sentence for pictures, which omit the longer one among the notes.
	Tie string
	// Downtime is set if the counterexample needs a restart or failover to cut off a client.
	Downtime *Downtime
	// Backend is the catalogue's name for the system that holds the lock, or empty.
	Backend string
	// OwnFaults describes, by kind, the faults that the model declares itself.
	OwnFaults map[string]string

	// Diagnosis traces an UNSAFE to the settings in config files. It may be nil.
	Diagnosis *Diagnosis
	// Remedies are the candidate repairs, each checked again.
	Remedies []Remedy
	// Counterfactual is the counterexample replayed under the first repair that
	// works, or nil.
	Counterfactual *Counterfactual
	// Margin says, for a timed check, where the verdict flips. It may be nil.
	Margin *Margin
	// Work is how long the work may take under the faults of a timed SAFE. It may be nil.
	Work *FaultLimit
	// Single is the limit for a single fault, where the check allowed any number of
	// them or any length. It may be nil.
	Single *FaultLimit
	// Bounded is the timed result that accompanies an untimed check for which
	// durations were given, or nil.
	Bounded *Report
	// Branches are the steps that the counterexample did not take, or nil.
	Branches Branches

	// Places are the source positions of the rules, by rule number, or nil.
	Places []Place
	// Library says that the model is built in: its files are those under specs.
	Library bool
	// GoModel says that the model is written in Go, so no command line can check it.
	GoModel bool

	// AllShortest says that the shortest counterexamples were counted. Next is
	// the index of the requested one, from 0.
	AllShortest bool
	Next        int

	// Origin is set if the trace does not come from an exhaustive search. The
	// report then says nothing about other traces.
	Origin Origin
	// Run is a trace that is not known to violate anything, or nil.
	Run *checker.Trace
	// Chosen is the run that documents and pictures show instead of their own choice, or nil. The verdict
	// need not rest on it.
	Chosen *checker.PropertyResult `json:"-"`
	// Walks are the statistics of a random simulation, or nil.
	Walks *checker.Walks
}

// Violation returns the property whose counterexample is shown: the violation
// that a flag of the request causes, or else the first that has a trace. It
// returns nil if there is none.
func (r *Report) Violation() *checker.PropertyResult {
	var shown *checker.PropertyResult
	for i, p := range r.Result.Properties {
		if p.Decision == checker.Violated && p.Trace != nil && (shown == nil || p.CausedBy != "") {
			shown = &r.Result.Properties[i]
		}
	}
	return shown
}

// Involves reports whether a kind of fault occurs in the counterexample or, without one, in the check.
func (r *Report) Involves(fault string) bool {
	if q := r.Violation(); q != nil {
		return slices.ContainsFunc(q.Trace.Steps, func(step checker.Step) bool { return step.Fault == fault })
	}
	return slices.ContainsFunc(r.Config.Faults, func(f Fault) bool { return f.Kind == fault })
}

// Paced returns a violated property of r with the run that text and pictures show. In a timed
// check, the rival acquires the lock as soon as it can, and a fault lasts as long as it may,
// which can take more steps than q.Depth. q may be nil.
func (r *Report) Paced(q *checker.PropertyResult) *checker.PropertyResult {
	// A missed requirement rests on its times, and --next asks for a shortest run.
	if q == nil || r.Pace == nil || r.Requirements != nil || r.AllShortest || r.Next > 0 {
		return q
	}
	paced := *q
	paced.Trace = r.Pace(q)
	return &paced
}

// A Highlight marks the last step of some rules as one that a shortened run keeps.
type Highlight struct {
	Rules     []int  // their numbers
	IfHarmful bool   // as in specs.Highlight
	Remark    string // follows the step's sentence; it may be empty
}

// Alternatives are what a user can do about a search that did not finish.
type Alternatives struct {
	Smaller string // the arguments of a smaller check, or ""
	Proof   string // the arguments of "lockcheck prove", or "" if a proof does not apply
	Exact   string // the arguments of a check that gives a verdict where a proof gave none, or ""
	RunDir  bool   // --run-dir would let the search resume
	// FewerClients holds the arguments of a smaller check that keeps every fault, if the default
	// number of clients is more than a race needs. Otherwise it is "".
	FewerClients string
	// MostClients is the largest number that gets a search instead of a proof, if the request has a larger one.
	MostClients int
}

// Cover is the kind of a property result that stands for a cover: its trace
// reaches the cover and violates nothing.
const Cover = "cover"

// Example is the kind of a property result whose trace is one run of a SAFE
// protocol. Its name is a clause that says why this run was chosen.
const Example = "example"

// Origin says where a trace comes from.
type Origin string

// The origins other than an exhaustive search.
const (
	Replayed  Origin = "replay"     // a recording
	Simulated Origin = "simulation" // a random walk
	Stepped   Origin = "steps"      // the user's choices
)

// Model identifies what was checked.
type Model struct {
	Name   string // of the protocol, or of a plain model's file
	Title  string
	File   string // without directories
	SHA256 string // of the file and its includes
	// Product is the title of a product whose parameters the check changes, as Title says. Otherwise it is empty.
	Product string
}

// Product says which protocol and values stand for a product.
type Product struct {
	Name     string // "BullMQ"
	Protocol string // "ttl-watchdog"
	Values   []ProductValue
}

// ProductValue is a flag value that was chosen for a product.
type ProductValue struct {
	Flag, Value string // "renew", "15s"
	Source      string // the file it was read from; empty for an example value
}

// Skipped is a property that was not checked.
type Skipped struct {
	Name   string
	Reason string // "not checked by default"
	Flags  string // that check it, if "--property NAME" alone does not
	// Deselected says that the request names other properties instead.
	Deselected bool
}

// Config is the request that was checked.
type Config struct {
	Params     []Param // in declaration order
	Faults     []Fault // the enabled kinds, in model order
	FaultsOff  []string
	Invariants []string   // expressions added by the request
	Timing     string     // "any" or "bounded"; empty if the model has no notion of time
	Durations  []Duration // empty unless Timing is "bounded"
	Fair       bool       // leads-to properties were checked, under weak fairness
	Symmetry   bool
	Ranks      bool
	// Unbounded says that a client may acquire the lock any number of times.
	// Otherwise Rounds is the bound, or empty if the model does not say.
	Unbounded bool
	Rounds    string
	// Minor lists the Params, all at their defaults, that a summary can omit.
	Minor []string
	// Changed is what sets this lock apart from the one that its name stands for.
	Changed ChangedSettings
	// Fencing is the parameter that --fencing has set, or would set. It is zero if the request or
	// the lock chooses its guard in another way.
	Fencing ChangedSetting
	// Adjustments are clauses that say where the product uses other values than the Durations.
	Adjustments []string
}

// ChangedSettings are the settings that a request changed.
type ChangedSettings struct {
	Params    []ChangedSetting // those that differ from the protocol's or product's own values
	Durations []ChangedSetting // those that were given, even if the check ignores them, except a [Fault.Length]
}

// ChangedSetting is a parameter or duration with the value that a request gave it.
type ChangedSetting struct{ Flag, Value string }

// Param is a model parameter and its value.
type Param struct{ Flag, Value, Default string }

// Duration is a duration or rate and its value.
type Duration struct {
	Flag, Value string
	Exact       string // "40/3s" where Value is "about 13.333333333s"
	Short       string // "about 13.333s" then
	Default     bool   // the user did not set it
	Idle        bool   // no enabled rule depends on it
	Unused      bool   // no rule that can fire with these parameters does
	Role        string // LeaseRole, RenewalRole or empty
}

// The roles of a [Duration].
const (
	LeaseRole   = "lease"
	RenewalRole = "renewal" // the interval between renewals
)

// Fault is an enabled fault kind.
type Fault struct {
	Kind   string
	Budget *int     // how often it may occur; nil is unlimited
	Per    string   // "client" if the budget applies to each hold of a client
	Rules  []string // the rules that inject it
	Length string   // the longest, if a timed check bounds it
	// IgnoredBound is the flag, with its value, by which the user has bounded it in an untimed check.
	IgnoredBound string
}

// Meaning describes a property: what it guarantees, and what a violation means.
type Meaning struct {
	Says, Broken string
	Expression   bool // Says is the property's expression, because the model does not describe it
	MinClients   int  // fewer clients cannot violate it
}

// Place is a position in a suite or a model.
type Place struct {
	File         string // as named on the command line or in an include
	Line, Column int    // from 1; 0 if unknown
}

// String formats the position as editors read it.
func (p Place) String() string {
	if p.Line == 0 {
		return p.File
	}
	if p.Column == 0 {
		return fmt.Sprintf("%s:%d", p.File, p.Line)
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

// Branches lists, for each state of a trace from the start state on, the steps
// that were enabled and not taken.
type Branches [][]string

// UpholdsSomething reports whether some property holds, whatever the verdict. The search has then
// seen every state.
func (r *Report) UpholdsSomething() bool {
	return slices.ContainsFunc(r.Result.Properties, func(p checker.PropertyResult) bool { return p.Decision == checker.Holds })
}

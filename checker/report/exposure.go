package report

import (
	"slices"

	"lockcheck/checker"
)

// Exposure says what the faults that a check did not ask about do to the lock, and what a
// repair leaves. It never affects the verdict.
type Exposure struct {
	// Property is the check's most severe. A fault breaks the lock if it violates this, or
	// another property that stands for lost data.
	Property string
	// Faults are those that a SAFE check left out, or all of them in an [Explanation].
	Faults []FaultEffect
	// Timed says that they were checked with the durations, one fault at a time.
	Timed bool
	// Size holds the flags of a smaller check on which all this was found, such as "--clients 2", or is empty.
	Size string
	// Fix is the most useful repair, or nil if none is needed or none helps.
	Fix *Fix
	// Version is Fix, and VersionFirst is true, if that is the version check.
	Version      *Fix
	VersionFirst bool
	// Other is a repair of lost data that needs no other lock server, or nil. No search has confirmed it, and
	// a result names it only if Fix loses data too, or if the advice is to change servers.
	Other *OtherRepair
	// SameJob says that both holders run the same job. Only idempotence helps then, so Fix is nil.
	SameJob bool
	// BothAct says how two clients can act as holder at once although storage checks their writes, or is nil.
	BothAct *FaultEffect
	// BothActWithoutFault says that this takes no fault.
	BothActWithoutFault bool
	// CrossResource says how an old holder can write one resource after a newer holder wrote another,
	// if a SAFE check did not require that order. It is nil if the model has one resource.
	CrossResource *FaultEffect
	// FurtherPause is what one more pause does to a timed SAFE check. It is nil unless a harm was found.
	FurtherPause *FaultEffect
	// ExtraClient is what one more client does to a SAFE check. It is nil unless a harm was found.
	ExtraClient *FaultEffect
	// Enough is for an untimed UNSAFE whose run has a pause or a delay. It may be nil.
	Enough *SufficientFault
	// TakeoverCommand has the arguments of "lockcheck threshold" that tell how long others wait after a
	// crash. It is empty unless the request names that fault and leaves the question open.
	TakeoverCommand string
	// Lease comes before Fix, for an UNSAFE whose work outlasts its lease. Otherwise it is nil.
	Lease *LongerLease
	// LeaseConflict replaces Lease if every lease that is long enough misses the required takeover time.
	LeaseConflict *LeaseConflict
	// FencingFails says that a fencing token was tried or is in use, and does not help.
	FencingFails bool
	// Fenced says that storage checks one already.
	Fenced bool
	// ChecksVersion says that storage compares versions already, and that this suits the job.
	ChecksVersion bool
	// NoToken says that the lock has no fencing token.
	NoToken bool
	// FixUndecided says that Fix is nil although a repair that was not decided might help.
	FixUndecided bool
	// Untried holds the flags of the first such repair.
	Untried string
	// Reading is for the lock as it is. It is nil beside an UNSAFE, or if the lock protects no data.
	Reading *ReadingJob
	// Recipe is the name for "lockcheck code NAME --part recipe", or empty.
	Recipe string
	// RecipeParams are the parameters that this recipe implements, such as its guard, by flag.
	RecipeParams map[string]string
	// RecipeFlags select the token of this recipe if the lock has another by default, or are empty.
	RecipeFlags string
	// VersionCheck says that this recipe compares a version, because the lock has no recipe of its own.
	VersionCheck bool
	// Replacement is another lock, for the faults that no repair of this one stops. It may be nil.
	Replacement *Replacement
	// Remedies is the product's own advice, by property, for a violation that no repair stops.
	Remedies map[string]string
}

// Best returns the repair that every command names first, or nil.
func (e *Exposure) Best() *Fix {
	if e.VersionFirst {
		return e.Version
	}
	return e.Fix
}

// UndecidedFaults returns the faults whose effect a longer search could decide: on the lock with its fix
// if ofFix is set, or else on the lock as it is.
func (e *Exposure) UndecidedFaults(ofFix bool) []FaultEffect {
	if !ofFix {
		return WithOutcome(e.Faults, NotDecided)
	}
	if e.Fix == nil {
		return nil
	}
	cannotJudge := func(f FaultEffect) bool { return slices.Contains(e.Fix.NotFor, f.Kind) }
	return slices.DeleteFunc(WithOutcome(e.Fix.Faults, NotDecided), cannotJudge)
}

// A SufficientFault is the shortest single pause or delay that causes the violation of an untimed check,
// if the check's durations apply and nothing else fails.
type SufficientFault struct {
	Fault      string // "pause" or "delay"
	Length     string
	JobTime    string // how long the job takes beside it, or empty if that plays no part
	BoundGiven bool   // the request bounds that fault, as with --max-pause
	Claim      Claim
}

// LongerLease is a lease that covers the work, and the requested pause and delay, with headroom.
// It is safe with no other fault.
type LongerLease struct {
	Option, Value string // the product's name for the lease, and a duration
	Work          string
	StopsRenewal  bool   // the product renews the lock unless Option is set
	RenewedAt     string // FILE:LINE of a renewal that the check leaves out, and that --renew would add
	Claim         Claim

	// Leaves is the most severe property that the request still violates with this lease, or "".
	Leaves string
	// Faults lists the kinds of fault in a run that violates it.
	Faults []string
	// Undecided says that the search of the request with this lease did not finish.
	Undecided bool
}

// LeaseConflict holds two requirements that no lease meets together, unless it is renewed.
type LeaseConflict struct{ Work, MaxFailover string }

// Requirements holds what a request asks beside safety, as it was given. Any field may be empty.
type Requirements struct{ Outage, OutageKind, MaxFailover string }

// Flags returns the required outage and takeover time, such as "--outage 20s".
func (r Requirements) Flags() (flags []string) {
	if r.Outage != "" {
		flags = append(flags, "--outage "+r.Outage)
	}
	if r.MaxFailover != "" {
		flags = append(flags, "--max-failover "+r.MaxFailover)
	}
	return flags
}

// ReadingJob is what becomes of a job that reads a value and writes it back.
type ReadingJob struct {
	// Outcome is [Breaks] if it can lose an update; else [Harmless], [NotModelled] or [NotDecided]. With the fix
	// in an explanation of a user's model, every harm counts, and Claim has its property.
	Outcome Outcome
	Flags   string // that it needs to be safe: "--reads fenced"; empty if none are needed or known

	Fault    string // the kind that breaks it, if the check's own faults do not
	ShownBy  string // the flags to add to the check
	Claim    Claim  // of Outcome
	Repaired Claim  // of Flags, if Outcome is [Breaks]

	UnfencedRead bool // storage checks the token on its write, but not on its read
}

// Untested reports whether nothing is known of the job. It is false for nil.
func (j *ReadingJob) Untested() bool {
	return j != nil && (j.Outcome == NotModelled || j.Outcome == NotDecided)
}

// Replacement is a lock to use instead.
type Replacement struct {
	Faults []string // the kinds that it withstands; none stands for all
	Title  string   // an imperative clause, with its condition
	Recipe string   // as in [Exposure]
}

// OtherRepair is a repair with conditions on the user's data or job, which no check can confirm.
type OtherRepair struct {
	Kind     RepairKind
	Title    string            // a clause, as in [Fix]
	Params   map[string]string // those that it changes, by flag
	Property string            // the one that it restores
	Command  string            // the arguments of "lockcheck check" with the repair and the default faults
}

// RepairKind classifies an [OtherRepair].
type RepairKind string

// The kinds, as JSON spells them.
const (
	VersionCheckRepair RepairKind = "version-check" // for data outside the lock's store
	InStoreRepair      RepairKind = "in-store"      // for data in it
)

// Fix is a repair, checked under every fault.
type Fix struct {
	Flags   string // "--fencing"
	Title   string // a clause, as the model or the catalogue declares it
	Token   string // if the repair or After only adds a token check, how to get the product's token, as sentences
	Command string // the arguments of "lockcheck check" with the repair
	Faults  []FaultEffect
	// FullSizeCommand is Command with the request's own clients and nodes, if the repair was checked
	// at a smaller [Exposure.Size], and otherwise empty. It is not known to be SAFE.
	FullSizeCommand string
	// Selects lists the properties that Command selects in place of the request's, or is nil.
	Selects []string
	// Params are the parameters that the repair changes, by flag.
	Params map[string]string
	// Fencing says that Flags begin with --fencing.
	Fencing bool
	// OnlyFencing says that Flags have nothing else.
	OnlyFencing bool
	// FencesWrites says that the repair is what --fencing does, even if Flags name its guard instead.
	FencesWrites bool
	// FencesRead says, beside FencesWrites, that the job reads and that Command fences the read too.
	FencesRead bool
	// Property holds under Command. It is the violated one, or no-lost-update if a version check
	// makes a stale write harmless.
	Property string
	// Against is the fault that violates it, if the request itself is SAFE. Command then has that fault.
	Against string
	// NotFor lists the faults against which the model cannot judge the repair.
	NotFor []string
	// Left is the claim of Leaves or NeedsFault.
	Left Claim
	// Reading is what becomes of a job that reads, under the check's faults. It may be nil.
	Reading *ReadingJob
	// After is the title of another repair that this one needs, or empty. Flags and Command include it.
	After string
	// Leaves is a property that the check still violates with the repair, or empty. Command then
	// selects the property that the repair restores.
	Leaves string
	// RestUndecided says that Command selects that property because the check of all did not finish.
	RestUndecided bool
	// Introduces lists the faults that do a harm only with the repair, the likeliest first.
	Introduces []FaultEffect
	// NeedsFault says that the repair only stops the violation that happens without any fault.
	NeedsFault bool
	// FailsAssertion says that Property holds under Command, but the assertion of the first finding fails.
	FailsAssertion bool
	// Unverified says that Command is not known to be SAFE.
	Unverified bool
	// FailsWith is the harm that Command finds behind one of its defaults, or nil.
	FailsWith *HiddenHarm
	// UndecidedWith names what those searches tried if they ended sooner than those of Command, which
	// may yet fail: "3 clients".
	UndecidedWith []string

	// Keeps holds the request's requirements if Command has them, and passes with them.
	Keeps Requirements
	// Settings holds the other settings that this takes, or is nil. Flags and Params include them.
	Settings *Offer
	// Misses holds the request's requirements if no settings were found with which the repair meets them.
	// Command then lacks them, so a result does not offer it.
	Misses Requirements
}

// FaultEffect is what one kind of fault does.
type FaultEffect struct {
	Kind    string
	Outcome Outcome
	// Property is the most severe one that is violated. For [Breaks] it may be empty, and is then
	// that of the [Exposure].
	Property string
	// From is the length or size from which the fault breaks the lock. It is empty if the
	// check is untimed, or the size does not matter.
	From string
	// Combined says that it breaks the lock, or does so from that size, only together with the check's own faults.
	Combined bool
	// Flags make the check show a harm if they are added to it. They may be empty.
	Flags string
	// Claim is set if a search decided the outcome.
	Claim Claim
	// Reason says why the lock is immune.
	Reason string
	// Assumes is the condition of that immunity, if it has one, as a clause that can follow "if".
	// Sentences about it may follow.
	Assumes string
	// Trial says what was tried. It is set if the fault spares the most severe property.
	Trial *Trial
}

// A Trial is what the checks of one fault covered and found.
type Trial struct {
	UpTo     string   // the largest size at which every property was decided, if the fault has one
	Violated []string // every violated property, the most severe first
}

// Spares reports whether the fault occurs, and the most severe property holds.
func (e FaultEffect) Spares() bool { return e.Outcome == Harmless || e.Outcome == Minor }

// Outcome classifies a [FaultEffect].
type Outcome string

// The outcomes, as JSON spells them.
const (
	Breaks      Outcome = "breaks"       // it violates the most severe property, or loses data
	Minor       Outcome = "lesser"       // alone it does not, but it violates another
	Harmless    Outcome = "harmless"     // alone it does not, and no other violation was found
	Immune      Outcome = "immune"       // it cannot affect the real lock
	NotModelled Outcome = "not-modelled" // the model has no rule for it, or it never fired
	NotDecided  Outcome = "undecided"    // a budget ran out
)

// Classify says what the faults of a search do: [Breaks] if it violates one of the severe
// properties, [Minor] if it violates only others, [Harmless] or [NotDecided]. Every command
// judges a search with it. The effect has no Kind.
func Classify(res *checker.Result, severe []string) FaultEffect {
	var lesser []string // the violated properties that are not severe
	var checksSevere, severeUndecided bool
	for _, property := range res.Properties { // the most severe first
		isSevere := slices.Contains(severe, property.Name)
		switch {
		case property.Decision == checker.Violated && isSevere, WritesWithoutLock(property):
			return FaultEffect{Outcome: Breaks, Property: property.Name}
		case property.Decision == checker.Violated:
			lesser = append(lesser, property.Name)
		case isSevere:
			checksSevere = true
			severeUndecided = severeUndecided || property.Decision != checker.Holds
		}
	}

	showsNothing := !checksSevere && res.Verdict != checker.Safe
	// A step that fails ends its run, which might have gone on to lose data.
	cutsRunsShort := slices.Contains(lesser, RunTimeError)
	switch {
	case severeUndecided, showsNothing, cutsRunsShort:
		return FaultEffect{Outcome: NotDecided}
	case lesser != nil:
		return FaultEffect{Outcome: Minor, Property: lesser[0], Trial: &Trial{Violated: lesser}}
	}
	return FaultEffect{Outcome: Harmless, Trial: &Trial{}}
}

// WithOutcome returns the effects whose outcome is o.
func WithOutcome(effects []FaultEffect, o Outcome) []FaultEffect {
	return slices.DeleteFunc(slices.Clone(effects), func(e FaultEffect) bool { return e.Outcome != o })
}

// EffectOf returns the effect of a kind of fault. Its Outcome is empty if that kind was not tried.
func EffectOf(effects []FaultEffect, kind string) FaultEffect {
	for _, effect := range effects {
		if effect.Kind == kind {
			return effect
		}
	}
	return FaultEffect{Kind: kind}
}

// Renewal holds the two durations by which users know their lock.
type Renewal struct {
	Lease   string
	Session bool   // the product calls its lease a session
	Every   string // between renewals; empty if the lock does not renew
}

// A HiddenHarm is a violation that takes other values than a check's defaults.
type HiddenHarm struct {
	Flags    string // "--clients 3"
	Property string
}

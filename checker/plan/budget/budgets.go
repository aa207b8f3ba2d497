// Package budget has the budget of every search of a plan that may give up, so that a result comes quickly.
// Until it finds a violation, the main search of a check has none, and ends only at the user's limits.
//
// Budgets count states, zones or transitions instead of seconds, so neither the machine, the number of
// workers nor a cache changes what is decided. A star marks those that --max-states replaces.
package budget

// The searches for a verdict.
var (
	// AfterViolation is for the other properties of a search that has found a violation.
	AfterViolation = Size{States: 100_000, Zones: 20_000}
	// Durations* is for the first timed search of an untimed request, and for all that a model's own
	// default durations get.
	Durations = Of(20_000)
	// WorstTiming is for the untimed search that stands for all durations, if only advice needs it.
	WorstTiming = Of(200_000)
	// LossWithoutStalls* is for the search that rules out lost data after a lesser violation.
	LossWithoutStalls = Of(5_000_000)
	// LossUnderOneFault* is for the search for that loss under each fault alone.
	LossUnderOneFault = Size{States: 2_000_000, Zones: 100_000}
	// LossInGoModel is for the search for that loss in a Go model.
	LossInGoModel = Of(2_000_000)
	// PlainTokens* is for a model that breaks the rules of its tokens.
	PlainTokens = Size{States: 1_000_000, Zones: 50_000}
	// OtherFlag is for a request that differs from the user's in one flag, such as the cause of a violation.
	OtherFlag = Of(100_000)

	// ExtraClient is for one more client. A whole search has some twenty times the states of the
	// verdict, but the known races of three clients take a short run.
	ExtraClient = Scaled(25_000)
	// FencedReads is for a job that reads, with its reads fenced.
	FencedReads = Scaled(100_000)
	// StuckLock is for a lock that gets stuck, in a timed check.
	StuckLock = Of(100_000)
	// Recovery is for what can follow such a run in time. It runs in the interpreter, and counts the
	// values of the clocks as zones.
	Recovery = Size{States: 2_000, Zones: 200_000}
	// StuckRun is for a stuck run that the durations allow, if they rule out the shortest. It counts likewise.
	StuckRun = Size{States: 8_000, Zones: 200_000}
	// Hazard is for a hazard that a SAFE has missed. Past it, the hazard may be reachable.
	Hazard = Of(100_000)
	// Overrun is for work that outlasts the lease.
	Overrun = Of(50_000)
	// LargerJump is for a larger clock jump than the request's, which can follow the first grant.
	LargerJump = Of(1_000)

	// Loop* is for the model of a client's renewal or retry loop. Only thousands of retries within a
	// lease reach it.
	Loop = Of(5_000)
	// DeadlineLoop* is for the one search that decides an outage for a holder with a deadline, which
	// needs a zone for each retry. A figure takes dozens of searches, so it keeps Loop.
	DeadlineLoop = Of(100_000)
	// SlowTakeover* is for a run that shows a late takeover. Past it, the takeover stays undecided.
	SlowTakeover = Of(50_000)
)

// ZonesOfState also ends a timed search behind a default. Each zone of a state is compared with all its
// others, so two waiters that poll a long lease would take seconds to use up [ExtraClient].
var ZonesOfState = 800

// The searches and proofs for any number of clients. All are starred.
var (
	// Proof counts the views of a proof, and CoarseProof those of one without stalls.
	Proof       = Stakes{Verdict: Of(2_500_000), Cell: Of(1_000_000), Harm: Of(100_000)}
	CoarseProof = Stakes{Verdict: Of(2_500_000), Cell: Of(1_000_000), Harm: Of(150_000)}
	// MoreClients is for each further number of clients.
	MoreClients = Stakes{Verdict: Scaled(1_000_000), Cell: Scaled(100_000), Harm: Scaled(100_000)}

	// ProveAbstract and ProveConcrete are for the command prove: its abstraction, and each number of clients.
	ProveAbstract = Of(50_000_000)
	ProveConcrete = Of(1_000_000)
)

// The further searches of a table.
var (
	// CellHarm* is for a harm on which no gate depends. Zones cannot be sliced.
	CellHarm = Size{States: 20_000_000, Zones: 500_000}
	// FurtherLoss is for each other loss of data under each fault alone, which a baseline stores.
	FurtherLoss = Size{States: 100_000, Zones: 20_000}
	// CellProperties* is for the properties that no baseline relies on yet.
	CellProperties = Size{States: 1_000_000, Zones: 100_000}
)

// The work that the searches of some advice share; see [Shared]. It is granted in stages, so that a large
// search for a fix cannot take the cheap limits away. A stage passes on what it leaves.
const (
	AdviceWork = 600_000 // for the fix and then the warnings, beside as much as the verdict took
	LimitWork  = 200_000
	ListWork   = 200_000                           // for the list of repairs in a long result
	SurveyWork = AdviceWork + LimitWork + ListWork // for a column of a table, or a list of tolerances
)

// FixDefaultsWork is the work for the searches behind the defaults in the fix of a user's model, apart from the
// shared work. A detailed spec would take seconds to use up their own budgets.
const FixDefaultsWork = 300_000

// The single searches for advice.
var (
	// Faultless is for the search that tells whether a violation needs any fault.
	Faultless = Of(20_000)
	// FaultlessRun is for the run of such a violation.
	FaultlessRun = Of(100_000)
	// FewerFaults is for each search that tells which faults it needs.
	FewerFaults = Scaled(100_000)

	// Repair is for each repair beside a verdict.
	Repair = Of(200_000)
	// RepairUnderOneFault is for each short search that may refute a repair of a timed check.
	RepairUnderOneFault = Of(5_000)
	// VersionCheck is for the version check as a fix, apart from the shared work. It is the last repair
	// before another product, so it is worth a longer search: redsync's takes 600,000 states.
	VersionCheck = Of(1_000_000)
	// ListedRepair is the least for a repair that the fix did not need.
	ListedRepair = Of(20_000)
	// OtherRepair is for another repair under the user's faults.
	OtherRepair = Of(100_000)
	// UnlikelyRepair replaces those two in a timed check, or one with many faults. A search there that does
	// not end quickly seldom ends at all.
	UnlikelyRepair = Size{States: 20_000, Zones: 10_000}
	// SecondFinding is for what a repair leaves.
	SecondFinding = Scaled(200_000)
	// LongerLease is for a longer lease, with at most one pause and one delay.
	LongerLease = Of(20_000)

	// Effects is for what other faults and jobs do beside a verdict, and ThoroughEffects for the command explain.
	Effects         = ByScenario{Alone: Scaled(60_000), Beside: Scaled(40_000), Reading: Scaled(200_000)}
	ThoroughEffects = ByScenario{Alone: Scaled(1_000_000), Beside: Scaled(1_000_000), Reading: Scaled(2_000_000)}
	// Explanation* is for each of the many searches of that command.
	Explanation = Size{States: 2_000_000, Zones: 200_000}

	// EffectOfValue has the rising budgets that compare a value with its default under the request's
	// faults, and EffectOfValueElsewhere under another. Most values show their effect within the first.
	EffectOfValue          = []Size{Of(2_000), Of(20_000), Of(200_000)}
	EffectOfValueElsewhere = []Size{Of(5_000), Of(50_000)}

	// Mistake is for each variant that may give a SAFE its example run. Most do not break the property.
	Mistake = Of(3_000)
	// HandoverStage is for each stage of an example without a race. It runs in the interpreter.
	HandoverStage = Of(1_000)
	// UnaskedDurations is for a timed check that accompanies an untimed UNSAFE.
	UnaskedDurations = Of(100_000)
	// HarmOfSettings is for the search that names the harm of unsafe settings.
	HarmOfSettings = Of(50_000)
	// Diagnosis* is for each search of a gate's diagnosis, which tries faults that the check does not
	// have, and so can be far larger than it.
	Diagnosis = Of(1_000_000)
	// GoAdvice is for each search for advice on a Go model.
	GoAdvice = Of(200_000)
	// FirstSuite is for the timed check that init tries for a new suite.
	FirstSuite = Of(100_000)
)

// GoAdviceDepth limits the depth of [GoAdvice], because a counter without a bound adds only a few states
// with each level.
const GoAdviceDepth = 2_000

// The transitions that all searches for one limit on a duration may take, on their shared zone graph.
const (
	QuickLimit = 2_000_000  // beside a verdict, and for a long job
	WholeLimit = 40_000_000 // if the request decides everything, and in a diagnosis
	// LoopQuery is for one query about a client's loop. Those models are tiny, and reach it only with
	// thousands of retries in a row.
	LoopQuery = 400_000
	// Takeover* is for the searches that decide the takeover of a user's model.
	Takeover = 4_000_000
	// TakeoverExtraClient is for each of them with one more client.
	TakeoverExtraClient = 250_000
	// LongestTakeover is for all that narrow down the time of a takeover that is known to be in time.
	LongestTakeover = 250_000
)

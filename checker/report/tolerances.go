package report

import (
	"slices"
	"strings"

	"lockcheck/checker"
)

// Tolerances says what a lock survives with one set of durations. Except for
// Availability, it is about safety properties only.
type Tolerances struct {
	Request *Report // it has no result; its faults accompany every check

	// Latency and Work are the assumed durations of ordinary steps, or nil if
	// they have no effect. Settings are the lock's other durations.
	Latency, Work *Duration
	Settings      []Duration

	Unsafe bool // without any further fault; there are no figures then
	// Violated is the most severe property that an Unsafe lock violates, or empty if that is undecided.
	Violated string

	// Missed says that a check of the user's requirements, such as a pause, is UNSAFE, and Met that it is
	// SAFE. They need no headroom for that. If either is set, a Limit has only ended the advice.
	Missed, Met bool

	Limits []FaultLimit // for the faults that have a size, such as a pause
	Leases []Lease      // for a requested pause, delay or work time
	// WorkLimit is how long the work may take with the requested pause or delay, or nil.
	WorkLimit *FaultLimit

	// Takeover is the least time for which a holder that crashes just after
	// acquiring blocks the others. It is "never" if that exceeds a day, and empty
	// if the model cannot tell.
	Takeover string
	// TakeoverUndecided says that Takeover is empty because its search did not finish.
	TakeoverUndecided bool

	// The other fault kinds, by the effect of a single one. A Fatal kind also
	// breaks the lock with LongerLease, if it has a lease.
	Survived, NeedLongerLease, Fatal, Undecided []string
	HasLease                                    bool
	// LongerLease is [LeaseFactor] times the lease, or the longest that is valid.
	LongerLease string
	// LongerLeaseFlags holds, for each kind of NeedLongerLease, the flags with which it is safe.
	LongerLeaseFlags map[string]string
	// Claims are those of these kinds, with the present lease and the longer one.
	Claims []Claim

	// Exposure has the harm of each of [Tolerances.UnsafeKinds], and the best repair. It may be nil.
	Exposure *Exposure

	Availability *Availability
	// Recommendation is nil unless the lock has a lease, and the request has a pause, a delay,
	// a work time, an outage or a failover time for it to meet.
	Recommendation *Recommendation

	// Notes holds the notes of Request that repeat no caveat.
	Notes []string

	Limit *checker.Limit // the first limit on resources that left something undecided, or nil
}

// IsIncomplete reports whether the user's question is open: their requirements or, without any, the figures.
// A run-time error leaves it open, unless a requirement is missed.
func (t *Tolerances) IsIncomplete() bool {
	cutShort := t.Limit != nil && !t.Met
	return !t.Missed && (cutShort || t.Request.CaveatList.HasRunTimeError())
}

// UnsafeKinds returns the kinds of fault that are unsafe alone, at least from some size on. They are
// those whose harm is worth a search.
func (t *Tolerances) UnsafeKinds() []string {
	kinds := append([]string{}, t.Fatal...) // never nil, which a survey takes for all kinds
	kinds = append(kinds, t.NeedLongerLease...)
	for _, limit := range t.Limits {
		unsafeAlone := limit.FirstUnsafe != "" && !limit.Partition
		isFaultKind := limit.Fault != "drift" // here it is a rate of the clocks
		if unsafeAlone && isFaultKind && !slices.Contains(kinds, limit.Fault) {
			kinds = append(kinds, limit.Fault)
		}
	}
	return kinds
}

// Known lists the faults that are decided, one on each line, for a progress report.
func (t *Tolerances) Known() string {
	var lines []string
	for _, kind := range t.Survived {
		lines = append(lines, kind+": safe")
	}
	for _, kind := range slices.Concat(t.NeedLongerLease, t.Fatal) {
		lines = append(lines, kind+": violates a property")
	}
	for _, l := range t.Limits {
		if !l.Undecided && !l.Partition && l.LastSafe != "" {
			lines = append(lines, l.Fault+": safe up to "+l.LastSafe)
		}
	}
	return strings.Join(lines, "\n")
}

// LeaseFactor is how much longer a lease is made to see whether that helps.
const LeaseFactor = 10

// FaultLimit is the size at which a fault starts to break a lock.
type FaultLimit struct {
	Fault     string // "pause", "freeze", "delay", "drift", "clock-jump", "work", or the fault of an outage
	Flag      string // the duration that sets its size
	Faults    string // those of its checks, as --faults takes them, if the request lists Fault too
	Partition bool   // the fault occurs during a partition
	// Either is empty if there is no such value. Unless Undecided, they are a
	// millisecond or 0.01% apart.
	LastSafe, FirstUnsafe string
	Undecided             bool   // a search ended early
	Sampled               bool   // the verdict is not known to be monotone, so it may differ at untried values
	NeedsNoLatency        bool   // it has no limit only because the user gave less latency than any network has
	Command               string // the arguments of "lockcheck check" for one such fault, or empty
	Claims                LimitClaims
}

// Lease is the shortest lease that was found to survive some faults. It has no margin, so it
// is a limit; the lease to deploy is in the [Recommendation].
type Lease struct {
	Faults    string // "a pause of 45s"
	Partition bool
	Value     string // empty if no lease of up to Longest does
	Longest   string // the longest valid lease, or a day
	Option    string // Value as the product's own option: "--lockWatchdogTimeout 67501"
	Any       bool   // no lease that was tried is unsafe
	Undecided bool
	Claim     Claim // of Value
}

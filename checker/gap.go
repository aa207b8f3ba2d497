package checker

// A Gap is a reason why searches that found no violation do not answer the user's question. It turns a
// SAFE into INCOMPLETE. An UNSAFE stays.
type Gap struct {
	Kind GapKind
	Why  string // a clause: "one client cannot race"
	Fix  string // a clause that says what to type or edit: "use --clients 2"
	// InSuite replaces Fix for a check that is written in a suite, unless it is empty.
	InSuite string `json:",omitempty"`
	// Bound is the time under which the job must stay, for a [GapJobTime]. It may be empty.
	Bound string `json:",omitempty"`
	// Caveat is the ID of a caveat that states the same, or is empty.
	Caveat string `json:",omitempty"`
	// KeepsData says that the data is safe in spite of it, so a gate on data alone still passes.
	KeepsData bool `json:",omitempty"`
}

// String returns the gap as one line.
func (g Gap) String() string { return g.Why + "; " + g.Fix }

// GapKind classifies a gap.
type GapKind string

// The kinds, as JSON spells them.
const (
	GapVacuous     GapKind = "vacuous"     // the check could not have failed
	GapUntested    GapKind = "untested"    // a fault that the user named was not tried
	GapWeakened    GapKind = "weakened"    // or was weakened by a parameter that the user did not give
	GapUnused      GapKind = "unused"      // no check uses a flag that the user typed
	GapJobTime     GapKind = "job-time"    // a longer job breaks the lock, and the user gave no time
	GapConfig      GapKind = "config"      // the user's files may stand for another lock than the one that was checked
	GapModel       GapKind = "model"       // a flaw in the user's model may hide a violation
	GapStuck       GapKind = "stuck"       // the lock gets stuck without its durations, and it is undecided whether they prevent that
	GapRequirement GapKind = "requirement" // a lock of a table cannot have the outage or takeover that the others have
)

// HasGap reports whether the verdict is INCOMPLETE only because of its Gaps.
func (r *Result) HasGap() bool { return r.Verdict == Incomplete && len(r.Gaps) > 0 }

// SearchedVerdict returns what the searches alone have shown, which is SAFE for a result that [Result.HasGap].
func (r *Result) SearchedVerdict() Verdict {
	if r.HasGap() {
		return Safe
	}
	return r.Verdict
}

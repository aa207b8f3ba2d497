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
}

// String returns the gap as one line.
func (g Gap) String() string { return g.Why + "; " + g.Fix }

// GapKind classifies a gap.
type GapKind string

// The kinds, as JSON spells them.
const (
	GapVacuous  GapKind = "vacuous"  // the check could not have failed
	GapUntested GapKind = "untested" // a fault that the user named was not tried
	GapWeakened GapKind = "weakened" // or was weakened by a parameter that the user did not give
	GapUnused   GapKind = "unused"   // no check uses a flag that the user typed
	GapJobTime  GapKind = "job-time" // a longer job breaks the lock, and the user gave no time
	GapConfig   GapKind = "config"   // the user's files may stand for another lock than the one that was checked
	GapModel    GapKind = "model"    // a flaw in the user's model may hide a violation
)

// HasGap reports whether the verdict is INCOMPLETE only because of its Gaps.
func (r *Result) HasGap() bool { return r.Verdict == Incomplete && len(r.Gaps) > 0 }

// WithoutGaps returns what the searches alone have shown: a SAFE in place of a result that [Result.HasGap].
func (r *Result) WithoutGaps() *Result {
	if len(r.Gaps) == 0 {
		return r
	}
	searched := *r
	searched.Gaps = nil
	if r.HasGap() {
		searched.Verdict = Safe
		searched.Limit = nil
	}
	return &searched
}

package report

import "lockcheck/checker"

// Remedy is a candidate repair and the result of checking with it.
type Remedy struct {
	Flags    string            // "--guard reject-lower"
	Params   map[string]string // the same by flag; nil if the faults change instead
	Title    string            // "storage rejects a token lower than one it has seen"
	NotFor   []string          // faults against which the model cannot judge it
	Verdict  checker.Verdict
	Property checker.Decision // for the property that was violated
	Steps    int              // of its counterexample, if it is still violated
	Others   []string         // other violated properties
	States   int64
	Claim    Claim // of Property

	// NeedsFault reports that the violation took no fault before, and now takes one.
	NeedsFault bool
}

// Counterfactual is the schedule of a counterexample, replayed under a repair.
type Counterfactual struct {
	Flags, Title string // of the repair
	Steps        []Altered
}

// Altered is what becomes of one step of the schedule.
type Altered struct {
	Step      *checker.Step // nil if it is impossible
	Otherwise bool          // another rule fired in its place
	Reason    string        // why the original step is impossible
}

// Divergence returns the index of the first step that differs from the
// counterexample, or the number of steps if none does.
func (c *Counterfactual) Divergence() int {
	for i, s := range c.Steps {
		if s.Step == nil || s.Otherwise {
			return i
		}
	}
	return len(c.Steps)
}

// Repairs says which changes make an unsafe protocol safe under the same faults.
type Repairs struct {
	Property string // the violated property
	Changes  []Change
	Sets     []RepairSet
	Most     int            // the largest number of changes tried together
	Limit    *checker.Limit // the first limit that stopped a check, or nil
}

// Change is a change of parameters and its effect on its own.
type Change struct {
	Remedy
	Use    Use
	Opened []string // those of Others that hold without the change
}

// Use classifies a change.
type Use string

// The classes, as JSON results spell them.
const (
	Enough  Use = "enough"  // it makes the protocol safe
	Part    Use = "part"    // it does so together with others
	Mends   Use = "mends"   // it fixes the property, but another is violated
	Useless Use = "useless" // it fixes nothing and is in no repair set
	Unclear Use = "unclear" // a limit stopped its check
)

// RepairSet is a minimal set of changes that makes the protocol safe.
type RepairSet struct {
	Changes []int  // indices into Repairs.Changes
	Flags   string // "--guard reject-lower"
	States  int64
	Claim   Claim
	Instead *Instead // nil if the counterexample cannot even start
}

// Instead says where a counterexample diverges once the protocol is repaired.
type Instead struct {
	Step int    // from 1; 0 if all steps are still possible and violate nothing
	Was  string // the original step, in words
	Now  string // its replacement; empty if the step is impossible
	Why  string // the condition that prevents the original step
}

package report

import (
	"slices"

	"lockcheck/checker"
)

// Explanation says which faults break a protocol and which changes repair it.
type Explanation struct {
	Report  *Report // the check with the requested faults
	Sets    *FaultSets
	Repairs *Repairs // nil unless the verdict is UNSAFE and repairs are known
}

// Complete reports whether everything was decided.
func (e *Explanation) Complete() bool {
	return e.Sets.Complete() && (e.Repairs == nil || e.Repairs.Limit == nil)
}

// AnyNumber is the budget of a fault that may occur any number of times.
const AnyNumber = -1

// Budgets says how often each kind in FaultSets.Kinds may occur.
type Budgets []int

// FaultSets are the minimal sets of faults that break a protocol. Every set
// contains one of Minimal, or is contained in one of Safe or Open.
type FaultSets struct {
	Kinds      []Fault        // in model order
	Properties []string       // checked when all kinds are enabled
	Minimal    []FaultSet     // fewest faults first
	Safe       []Budgets      // the maximal sets known to be safe
	Open       []Budgets      // undecided
	Asked      int            // the number of checks
	Limit      *checker.Limit // the first limit that stopped a check, or nil
}

// FaultSet is a minimal set of faults that breaks a protocol.
type FaultSet struct {
	Budgets Budgets
	Proved  bool    // removing any one fault was shown to be safe
	Report  *Report // the check with these faults
}

// Complete reports whether Minimal is proved to hold exactly the minimal sets.
func (f *FaultSets) Complete() bool {
	return len(f.Open) == 0 && !slices.ContainsFunc(f.Minimal, func(s FaultSet) bool { return !s.Proved })
}

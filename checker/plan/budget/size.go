package budget

// zoneCost is about how many states take as long as one zone.
const zoneCost = 4

// A Size limits one search. The zero value stands for the request's own limits.
type Size struct {
	States int64 // of an untimed search
	Zones  int64 // of a timed one
}

// Of returns a size of n states or n zones.
func Of(n int64) Size { return Size{States: n, Zones: n} }

// Scaled returns a size of some states, or of the zones that take as long.
func Scaled(states int64) Size { return Size{States: states, Zones: states / zoneCost} }

// InStates returns the states that take as long as some zones.
func InStates(zones int64) int64 { return zones * zoneCost }

// For returns the limit of a search.
func (s Size) For(timed bool) int64 {
	if timed {
		return s.Zones
	}
	return s.States
}

// Unless returns the user's limit on states in place of s, if there is one.
func (s Size) Unless(given int64) Size {
	if given > 0 {
		return Of(given)
	}
	return s
}

// Transitions returns the work of a size in the unit of [QuickLimit].
func (s Size) Transitions() int64 { return s.States * transitionsPerState }

// Stakes has a size for each thing that may depend on a search.
type Stakes struct {
	Verdict Size // that of a single check
	Cell    Size // the verdict of one of a table's many cells
	Harm    Size // only whether an UNSAFE is worse than is known
}

// ByScenario has the sizes for one fault alone, for one beside the check's own, and for a job that reads.
type ByScenario struct{ Alone, Beside, Reading Size }

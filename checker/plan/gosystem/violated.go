package gosystem

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/model/murphi/syntax"
)

// ViolatedIn returns the invariants that are false at some step of one of the system's counterexamples.
func (s *System) ViolatedIn(t *checker.Trace) (names []string) {
	states := [][]uint64{s.starts()[t.StartInstance]}
	for i, instance := range t.Instances {
		next := s.take(s.steps[instance.Rule], states[i])
		if next == nil { // the last step fails
			break
		}
		states = append(states, next)
	}

	for _, c := range s.conditions {
		isFalse := func(state []uint64) bool { return !s.test(c.label, c.holds, state) }
		if c.kind == syntax.Invariant && slices.ContainsFunc(states, isFalse) {
			names = append(names, c.Name)
		}
	}
	return names
}

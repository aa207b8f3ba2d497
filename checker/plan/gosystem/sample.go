package gosystem

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"lockcheck/checker/visited"
)

// This file tests that the user's functions depend only on the state. If one reads a variable
// of its closure, the search misses runs, and can report a wrong SAFE.

// A visit is what the user's functions returned for one state.
type visit struct {
	state      []uint64
	successors []uint64 // the fingerprints, by step
	values     []bool   // by condition
}

// fingerprint stands for a state, which may take a kilobyte. It is 0 only for nil.
func fingerprint(state []uint64) uint64 {
	if state == nil {
		return 0
	}
	return visited.Hash(state) | 1
}

// sample takes seeded random walks. They repeat the states of a small model, so
// a step that only rarely varies is noticed too.
func (s *System) sample() (visits []visit) {
	const size, walkLength = 1000, 50
	random := rand.New(rand.NewPCG(0, 0))
	starts := s.starts()

	var choices [][]uint64
	for len(visits) < size && s.panicked == nil {
		if len(choices) == 0 || len(visits)%walkLength == 0 {
			choices = starts
		}
		v := visit{state: choices[random.IntN(len(choices))], successors: make([]uint64, len(s.steps))}

		for _, c := range s.conditions {
			v.values = append(v.values, s.test(c.label, c.holds, v.state))
		}

		// A flag in a closure that is set for good shows only if its reader runs first. So all guards
		// come before any effect, and the steps that were declared last, usually faults, go first.
		choices = nil
		for _, i := range slices.Backward(s.enabledSteps(v.state)) {
			if next := s.successor(s.steps[i], v.state); next != nil {
				v.successors[i] = fingerprint(next)
				choices = append(choices, next)
			}
		}
		visits = append(visits, v)
	}
	return visits
}

func (s *System) enabledSteps(state []uint64) (enabled []int) {
	for i, st := range s.steps {
		if s.enables(st, state) {
			enabled = append(enabled, i)
		}
	}
	return enabled
}

// revisit returns an error if a function has panicked, or no longer returns what it did.
//
// It goes through the sample backwards, and then at random. The original order would hide a
// variable in a closure: a client's GET would again set it just before its SET reads it.
func (s *System) revisit(sample []visit) error {
	var steps []int
	for i := range slices.Backward(s.steps) {
		steps = append(steps, i)
	}
	for _, v := range slices.Backward(sample) {
		if err := s.repeat(v, steps); err != nil {
			return err
		}
	}

	random := rand.New(rand.NewPCG(1, 1))
	for _, i := range random.Perm(len(sample)) {
		random.Shuffle(len(steps), func(a, b int) { steps[a], steps[b] = steps[b], steps[a] })
		if err := s.repeat(sample[i], steps); err != nil {
			return err
		}
	}
	return s.panicked
}

// repeat calls the functions of a visit again, with the steps in the given order.
func (s *System) repeat(v visit, steps []int) error {
	for _, i := range steps {
		if fingerprint(s.take(s.steps[i], v.state)) != v.successors[i] {
			return s.impure(s.steps[i].label, v.state)
		}
	}
	for i, c := range s.conditions {
		if s.test(c.label, c.holds, v.state) != v.values[i] {
			return s.impure(c.label, v.state)
		}
	}
	return nil
}

// impure returns the error for a function whose result has changed, unless a panic explains that.
func (s *System) impure(at label, state []uint64) error {
	const advice = "keep every variable that changes in the state, not in a closure, and use no clock, random number or map order"
	return cmp.Or(s.panicked, at.errorf("different results for the same state %s; %s", s.typed.text(state), advice))
}

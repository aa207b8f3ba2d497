package gosystem

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/report/phrase"
)

// This file calls one of the user's functions outside the search. A panic goes to s.panicked.

// ErrPanic is wrapped by the error for a panic in one of the user's functions.
var ErrPanic = errors.New("panic")

func (s *System[S]) starts() (states [][]uint64) {
	for _, start := range s.model.Definition().Starts {
		state := make([]uint64, s.words)
		*view[S](state) = start
		s.clearPadding(state)
		states = append(states, state)
	}
	return states
}

// take returns the state after a step, or nil if the step is not enabled or panics.
func (s *System[S]) take(st *step[S], state []uint64) []uint64 {
	if !s.enables(st, state) {
		return nil
	}
	return s.successor(st, state)
}

// enables reports whether a step can occur in a state. A guard that panics counts as false.
func (s *System[S]) enables(st *step[S], state []uint64) bool {
	defer s.catchPanic(&st.label, state)
	return st.isEnabled(state)
}

// successor returns the state after an enabled step, or nil if its effect panics.
func (s *System[S]) successor(st *step[S], state []uint64) []uint64 {
	defer s.catchPanic(&st.label, state)
	next := slices.Clone(state)
	st.apply(next)
	s.clearPadding(next)
	return next
}

// test returns the value of a predicate, or false if it panics.
func (s *System[S]) test(at label, predicate func(S) bool, state []uint64) bool {
	defer s.catchPanic(&at, state)
	return predicate(*view[S](state))
}

// sentence returns what a trace says of a step between two states.
func (s *System[S]) sentence(st *step[S], before, after []uint64) string {
	if st.says == nil {
		return st.Name
	}
	defer s.catchPanic(&st.saysAt, before)
	text := st.says(*view[S](before), *view[S](after))
	return cmp.Or(phrase.OneLine(text), st.Name)
}

// catchPanic must be deferred.
func (s *System[S]) catchPanic(at *label, state []uint64) {
	if value := recover(); value != nil {
		s.recordPanic(*at, state, value)
	}
}

// recordPanic keeps the panic in the least state, so that the error does not depend on the workers.
// A nil value means that the function has ended its goroutine, as t.Fatal does.
func (s *System[S]) recordPanic(at label, state []uint64, value any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.panicked != nil && slices.Compare(state, s.panicState) >= 0 {
		return
	}

	reason := "runtime.Goexit"
	if value != nil {
		reason = phrase.OneLine(fmt.Sprint(value))
	}
	s.panicked = at.errorf("%w: %s, in state %+v", ErrPanic, reason, *view[S](state))
	s.panicState = slices.Clone(state)
}

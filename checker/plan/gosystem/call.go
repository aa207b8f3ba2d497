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

func (s *System) starts() (states [][]uint64) {
	for _, start := range s.startStates {
		state := make([]uint64, s.words)
		copy(state, start)
		states = append(states, state)
	}
	return states
}

// take returns the state after a step, or nil if the step is not enabled or panics.
func (s *System) take(st *step, state []uint64) []uint64 {
	if !s.enables(st, state) {
		return nil
	}
	return s.successor(st, state)
}

// enables reports whether a step can occur in a state. A guard that panics counts as false.
func (s *System) enables(st *step, state []uint64) bool {
	defer s.catchPanic(&st.label, state)
	return st.isEnabled(state)
}

// successor returns the state after an enabled step, or nil if its effect panics or writes without the lock.
func (s *System) successor(st *step, state []uint64) []uint64 {
	defer func() {
		if value := recover(); value != nil && !isUnlockedWrite(value) {
			s.recordPanic(st.label, state, value)
		}
	}()
	next := slices.Clone(state)
	st.apply(next)
	s.clearPadding(next)
	return next
}

// test returns the value of a predicate, or false if it panics.
func (s *System) test(at label, predicate func([]uint64) bool, state []uint64) bool {
	defer s.catchPanic(&at, state)
	return predicate(state)
}

// sentence returns what a trace says of a step between two states.
func (s *System) sentence(st *step, before, after []uint64) string {
	if st.says == nil {
		return st.Name
	}
	defer s.catchPanic(&st.saysAt, before)
	text := st.says(before, after)
	return cmp.Or(phrase.OneLine(text), st.Name)
}

// catchPanic must be deferred.
func (s *System) catchPanic(at *label, state []uint64) {
	if value := recover(); value != nil {
		s.recordPanic(*at, state, value)
	}
}

// recordPanic keeps the panic in the least state, so that the error does not depend on the workers.
// A nil value means that the function has ended its goroutine, as t.Fatal does.
func (s *System) recordPanic(at label, state []uint64, value any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.panicked != nil && slices.Compare(state, s.panicState) >= 0 {
		return
	}

	reason := "runtime.Goexit"
	if value != nil {
		reason = phrase.OneLine(fmt.Sprint(value))
	}
	s.panicked = at.errorf("%w: %s, in state %s", ErrPanic, reason, s.typed.text(state))
	s.panicState = slices.Clone(state)
}

package gosystem

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report/phrase"
	"lockcheck/model"
	"lockcheck/model/murphi"
)

// Starts implements [model.Machine]. A System needs no scratch space, so it is its own machine.
func (s *System[S]) Starts(out *model.Successors) {
	for i, start := range s.model.Definition().Starts {
		state := make([]uint64, s.words)
		*view[S](state) = start
		s.clearPadding(state)
		out.States, out.Instances = append(out.States, state...), append(out.Instances, uint32(i))
	}
}

// Expand implements [model.Machine].
func (s *System[S]) Expand(state []uint64, out *model.Successors) {
	id, first := 0, len(out.Instances)
	defer func() {
		if id < len(s.steps) {
			s.recordPanic(s.steps[id].label, state, recover())
			out.States, out.Instances = out.States[:first*s.words], out.Instances[:first]
			out.Failures = append(out.Failures, model.InstanceFailure{Instance: uint32(id), InGuard: true, Failure: panicFailure})
		}
	}()
	current := view[S](state)
	for i, st := range s.steps {
		if id = i; st.off || !st.guard(*current) || st.counter > 0 && state[st.counter] == st.budget {
			continue
		}
		n := len(out.States)
		out.States, out.Instances = append(out.States, state...), append(out.Instances, uint32(i))
		st.effect(view[S](out.States[n:]))
	}
	id = len(s.steps)
	// This is a second pass because a processor stalls when it reads a word right after writing a byte of it.
	for i := first; i < len(out.Instances); i++ {
		rule, next := out.Instances[i], s.successor(out, i)
		st := s.steps[rule]
		s.clearPadding(next)
		if !st.moved.Load() && !slices.Equal(state, next) {
			st.moved.Store(true)
		}
		if st.counter > 0 {
			next[st.counter]++
		}
		if out.Enabled != nil {
			out.Enabled[rule]++
			out.Taken[rule]++
		}
	}
}

func (s *System[S]) successor(out *model.Successors, i int) []uint64 {
	return out.States[i*s.words:][:s.words]
}

// after returns the successor that a step gave, or nil.
func (s *System[S]) after(out *model.Successors, step int) []uint64 {
	if i := slices.Index(out.Instances, uint32(step)); i >= 0 {
		return s.successor(out, i)
	}
	return nil
}

// Evaluate implements [model.Machine].
func (s *System[S]) Evaluate(state []uint64, ev *model.Evaluation) {
	ev.Values, ev.Quiet = ev.Values[:0], true
	defer func() {
		if rest := s.conditions[len(ev.Values):]; len(rest) > 0 {
			s.recordPanic(rest[0].label, state, recover())
			for _, c := range rest {
				ev.Values = append(ev.Values, c.invariant)
			}
			ev.Failures, ev.Quiet = append(ev.Failures, panicFailure), false
		}
	}()
	for i := range s.conditions {
		c := &s.conditions[i]
		holds := c.holds(*view[S](state))
		ev.Values, ev.Quiet = append(ev.Values, holds), ev.Quiet && holds == c.invariant
	}
}

// panicFailure stands for a panic in the search, which then ends with the current level.
var panicFailure = murphi.Failure{Kind: murphi.ErrorRaised}

// recordPanic keeps the panic in the least state, so that the error does not depend on the workers.
func (s *System[S]) recordPanic(at label, state []uint64, value any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.panicked == nil || slices.Compare(state, s.panicState) < 0 {
		reason := phrase.OneLine(fmt.Sprint(cmp.Or(value, any("runtime.Goexit"))))
		s.panicked, s.panicState = at.errorf("panic: %s, in state %+v", reason, *view[S](state)), slices.Clone(state)
	}
}

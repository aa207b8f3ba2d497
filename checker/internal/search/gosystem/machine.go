package gosystem

import (
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
)

// These methods implement [model.System]. Each step is a rule with one instance.
// A System needs no scratch space, so it is its own machine.

func (s *System[S]) Words() int                              { return s.words }
func (s *System[S]) Asserts() int                            { return 0 }
func (s *System[S]) CoverStmts() int                         { return 0 }
func (s *System[S]) PermSize() int                           { return 0 }
func (s *System[S]) PermBlocks() []int                       { return nil }
func (s *System[S]) Instance(id uint32) model.Instance       { return model.Instance{Rule: int(id)} }
func (s *System[S]) MapInstance(id uint32, _ []uint8) uint32 { return id }
func (s *System[S]) NewMachine() model.Machine               { return s }

func (s *System[S]) Rules() (rules []model.RuleInfo) {
	for _, st := range s.steps {
		rules = append(rules, model.RuleInfo{Name: st.Name, Fault: st.fault != "", Off: st.off, Actor: -1, ActorOffset: -1})
	}
	return rules
}

func (s *System[S]) Properties() (all []model.PropertyInfo) {
	for _, c := range s.conditions {
		all = append(all, model.PropertyInfo{Name: c.Name, Kind: c.kind, Instances: 1})
	}
	return all
}

// Starts implements [model.Machine].
func (s *System[S]) Starts(out *model.Successors) {
	for i, start := range s.starts() {
		out.States = append(out.States, start...)
		out.Instances = append(out.Instances, uint32(i))
	}
}

// panicFailure stands for a panic in the search, which then ends with the current level.
var panicFailure = murphi.Failure{Kind: murphi.ErrorRaised}

// Expand implements [model.Machine]. If a step panics, the state gets no successors.
func (s *System[S]) Expand(state []uint64, out *model.Successors) {
	const none = -1
	running := none // the step whose guard or effect has been called
	first := len(out.Instances)
	defer func() {
		if running == none {
			return
		}
		s.recordPanic(s.steps[running].label, state, recover())
		out.States = out.States[:first*s.words]
		out.Instances = out.Instances[:first]
		out.Failures = append(out.Failures, model.InstanceFailure{Instance: uint32(running), InGuard: true, Failure: panicFailure})
	}()

	current := view[S](state)
	for i, st := range s.steps {
		running = i
		if st.off || !st.guard(*current) || st.spent(state) {
			continue
		}
		offset := len(out.States)
		out.States = append(out.States, state...)
		out.Instances = append(out.Instances, uint32(i))
		st.effect(view[S](out.States[offset:]))
	}
	running = none

	// This is a second pass because a processor stalls when it reads a word right after writing a byte of it.
	for i := first; i < len(out.Instances); i++ {
		rule := out.Instances[i]
		st := s.steps[rule]
		next := out.States[i*s.words:][:s.words]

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

// Evaluate implements [model.Machine]. If a condition panics, it and the later ones count as
// neither violated nor reached.
func (s *System[S]) Evaluate(state []uint64, ev *model.Evaluation) {
	ev.Values = ev.Values[:0]
	ev.Quiet = true
	defer func() {
		unevaluated := s.conditions[len(ev.Values):]
		if len(unevaluated) == 0 {
			return
		}
		s.recordPanic(unevaluated[0].label, state, recover())
		for _, c := range unevaluated {
			ev.Values = append(ev.Values, c.isProperty())
		}
		ev.Failures = append(ev.Failures, panicFailure)
		ev.Quiet = false
	}()

	for i := range s.conditions {
		c := &s.conditions[i]
		holds := c.holds(*view[S](state))
		ev.Values = append(ev.Values, holds)
		if holds != c.isProperty() { // a property is false, or a Reachable is true
			ev.Quiet = false
		}
	}
}

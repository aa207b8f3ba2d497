package gosystem

import (
	"lockcheck/model"
	"lockcheck/model/murphi"
)

// A machine runs the user's functions on packed states, for one worker.
type machine[S any] struct {
	*packedSystem[S]
	packed, plain []uint64 // the two forms of the state that was loaded last

	// The successors of that state, before they are packed.
	successors []uint64
	rules      []uint32

	_ [cacheLine]byte // against false sharing between workers
}

const cacheLine = 64

func newMachine[S any](p *packedSystem[S]) *machine[S] {
	m := &machine[S]{packedSystem: p}
	m.packed = make([]uint64, p.packing.words, p.packing.words+cacheLine)
	m.plain = append(make([]uint64, 0, p.system.words+cacheLine), p.packing.origin...)
	m.successors = make([]uint64, 0, cacheLine)
	m.rules = make([]uint32, 0, cacheLine)
	return m
}

// load returns the plain form of a state. It is valid until the next call.
func (m *machine[S]) load(packed []uint64) []uint64 {
	m.packing.unpack(m.plain, m.packed, packed)
	copy(m.packed, packed)
	return m.plain
}

// Starts implements [model.Machine]. Every packing has room for the start states.
func (m *machine[S]) Starts(out *model.Successors) {
	for i, start := range m.system.starts() {
		packed := make([]uint64, m.packing.words)
		m.packing.repack(packed, m.packing.origin, start)
		out.States = append(out.States, packed...)
		out.Instances = append(out.Instances, uint32(i))
	}
}

// panicFailure stands for a panic in the search, which then ends with the current level.
var panicFailure = murphi.Failure{Kind: murphi.ErrorRaised}

// Expand implements [model.Machine]. If a step panics, the state gets no successors.
func (m *machine[S]) Expand(packed []uint64, out *model.Successors) {
	state := m.load(packed)
	if !m.runSteps(state, out) {
		return
	}

	// This is a second pass because a processor stalls when it reads a word right after writing a byte of it.
	for i, rule := range m.rules {
		next := m.successors[i*len(state):][:len(state)]
		offset := len(out.States)
		out.States = append(out.States, packed...)
		changed, fits := m.packing.repack(out.States[offset:], state, next)

		if st := m.system.steps[rule]; !st.moved.Load() && changed && m.system.structsDiffer(state, next) {
			st.moved.Store(true)
		}
		if out.Enabled != nil { // also for a dropped successor, or its source would look like a deadlock
			out.Enabled[rule]++
			out.Taken[rule]++
		}

		if fits {
			out.Instances = append(out.Instances, rule)
		} else {
			out.States = out.States[:offset]
			m.drop(next)
		}
	}
}

// runSteps fills m.successors and m.rules. If a step panics, it adds a failure to out and reports false.
func (m *machine[S]) runSteps(state []uint64, out *model.Successors) (finished bool) {
	running := 0 // the step whose guard or effect has been called
	defer func() {
		if finished {
			return
		}
		m.system.recordPanic(m.system.steps[running].label, state, recover())
		out.Failures = append(out.Failures, model.InstanceFailure{Instance: uint32(running), InGuard: true, Failure: panicFailure})
	}()

	m.successors = m.successors[:0]
	m.rules = m.rules[:0]
	current := view[S](state)
	for i, st := range m.system.steps {
		running = i
		if st.off || !st.guard(*current) || st.spent(state) { // isEnabled, which Go would not inline
			continue
		}
		offset := len(m.successors)
		m.successors = append(m.successors, state...)
		m.rules = append(m.rules, uint32(i))
		st.apply(m.successors[offset:])
	}
	return true
}

// Evaluate implements [model.Machine]. If a condition panics, it and the later ones count as
// neither violated nor reached.
func (m *machine[S]) Evaluate(packed []uint64, ev *model.Evaluation) {
	s := m.system
	state := m.load(packed)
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

package gosystem

import (
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
)

// A machine runs the user's functions on packed states, for one worker.
type machine struct {
	*packedSystem
	packed, plain []uint64 // the two forms of the state that was loaded last

	// The successors of that state, before they are packed. Each step has room for one.
	successors []uint64
	rules      []uint32
	taken      int  // how many there are so far
	running    int  // the step whose guard or effect was called last
	noFaults   bool // the caller wants neither faults nor optional steps

	moved []bool // by rule: this machine has set the step's flag

	_ [cacheLine]byte // against false sharing between workers
}

const cacheLine = 64

func newMachine(p *packedSystem) *machine {
	m := &machine{packedSystem: p}
	m.packed = make([]uint64, p.packing.words, p.packing.words+cacheLine)
	m.plain = append(make([]uint64, 0, p.system.words+cacheLine), p.packing.origin...)
	m.successors = make([]uint64, len(p.system.steps)*p.system.words+cacheLine)
	m.rules = make([]uint32, len(p.system.steps)+cacheLine)
	m.moved = make([]bool, len(p.system.steps))
	return m
}

// load returns the plain form of a state. It is valid until the next call.
func (m *machine) load(packed []uint64) []uint64 {
	m.packing.unpack(m.plain, m.packed, packed)
	return m.plain
}

// Starts implements [model.Machine]. Every packing has room for the start states.
func (m *machine) Starts(out *model.Successors) {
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
func (m *machine) Expand(packed []uint64, out *model.Successors) {
	state := m.load(packed)
	rules := m.runSteps(state, out)

	if out.Enabled != nil { // also for a dropped successor, or its source would look like a deadlock
		for _, rule := range rules {
			out.Enabled[rule]++
			out.Taken[rule]++
		}
	}

	// This is a second pass because a processor stalls when it reads a word right after writing a byte of it.
	end := len(out.States)
	states := slices.Grow(out.States, len(rules)*len(packed))
	successors := m.successors
	for _, rule := range rules {
		next := successors[:len(state)]
		successors = successors[len(state):]
		if !m.moved[rule] && m.system.structsDiffer(state, next) {
			m.moved[rule] = true
			m.system.steps[rule].moved.Store(true)
		}

		packedNext := states[end : end+len(packed)]
		for word := range packedNext { // cheaper than copy for so few words
			packedNext[word] = packed[word]
		}
		if m.packing.repack(packedNext, state, next) {
			out.Instances = append(out.Instances, rule)
			end += len(packed)
		} else {
			m.drop(next)
		}
	}
	out.States = states[:end]
}

// runSteps fills m.successors, and returns their rules. It adds a failure to out for each step that
// writes without the lock. If a step panics, it adds one too, and returns no rules.
func (m *machine) runSteps(state []uint64, out *model.Successors) (rules []uint32) {
	m.taken, m.noFaults = 0, out.NoFaults
	for first := 0; ; first = m.running + 1 {
		switch m.runStepsFrom(first, state, out) {
		case finished:
			return m.rules[:m.taken]
		case panicked:
			return nil
		case wroteWithoutLock: // the later steps still have to run
		}
	}
}

// An ending says why [machine.runStepsFrom] has returned.
type ending uint8

const (
	panicked ending = iota
	wroteWithoutLock
	finished
)

func (m *machine) runStepsFrom(first int, state []uint64, out *model.Successors) (end ending) {
	defer func() {
		if end == finished {
			return
		}
		value := recover()
		failure := model.InstanceFailure{Instance: uint32(m.running), InGuard: true, Failure: panicFailure}
		if isUnlockedWrite(value) {
			end = wroteWithoutLock
			failure.InGuard, failure.Failure = false, unlockedWrite
			if out.Enabled != nil {
				out.Enabled[m.running]++
			}
		} else {
			m.system.recordPanic(m.system.steps[m.running].label, state, value)
		}
		out.Failures = append(out.Failures, failure)
	}()
	m.system.typed.runSteps(m, first, state)
	return finished
}

// Evaluate implements [model.Machine]. If a condition panics, it and the later ones count as
// neither violated nor reached.
func (m *machine) Evaluate(packed []uint64, ev *model.Evaluation) {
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
	s.typed.evaluate(s.conditions, state, ev)
}

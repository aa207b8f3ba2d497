package interpreter

// Deadlocked reports whether the last state of a run is a deadlock of the
// given kind.
func (run *Run) Deadlocked(kind Deadlock) bool {
	x, still := run.Machine, true
	if kind == DeadlockOff || run.Failure != nil {
		return false
	}
	for _, rule := range x.Model.Rules {
		if !rule.Reliable() {
			continue
		}
		for _, args := range x.Instances(rule, run.Last) {
			values, ok := x.Resolve(rule, args, run.Last)
			if !ok || !x.Enabled(rule, values, x.Look(run.Last)) {
				continue
			}
			next, early := x.Fire(rule, values, x.Look(run.Last))
			still = still && kind == DeadlockStuttering && early == nil && Key(next) == Key(run.Last)
		}
	}
	return still && !x.IsFinal(run.Last)
}

// IsFinal reports whether a final cover holds in a state, so that a run may end there.
func (m *Machine) IsFinal(state []Cell) bool {
	for _, p := range m.Model.Properties {
		if !p.Ann.Final || p.SwitchedOff() {
			continue
		}
		for _, args := range m.Instances(p, state) {
			if holds, early := m.Property(p, args, state, m.Look(state)); holds && early == nil {
				return true
			}
		}
	}
	return false
}

// Deadlock says which states are deadlocks.
type Deadlock uint8

const (
	DeadlockOff        Deadlock = iota
	DeadlockStuck               // no step that is no fault is enabled
	DeadlockStuttering          // or all of them leave the state as it is
)

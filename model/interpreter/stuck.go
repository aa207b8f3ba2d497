package interpreter

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Stuck reports whether, for some values of its parameters, the predicate of a
// liveness property holds in no state that can be reached from the last one by
// reliable steps. It looks at so many states at most: where they do
// not decide it, it says true.
func (run *Run) Stuck(p *syntax.Rule, most int) bool {
	return slices.ContainsFunc(run.Machine.Instances(p, run.Last), func(args []int64) bool {
		stuck, _ := run.Machine.stuck(p, args, run.Last, most)
		return stuck
	})
}

// SurelyStuck is [Run.Stuck] where that is decided; else it reports false for
// decided.
func (run *Run) SurelyStuck(p *syntax.Rule, most int) (stuck, decided bool) {
	decided = true
	for _, args := range run.Machine.Instances(p, run.Last) {
		s, d := run.Machine.stuck(p, args, run.Last, most)
		if s && d {
			return true, true
		}
		decided = decided && d
	}
	return false, decided
}

func (m *Machine) stuck(p *syntax.Rule, args []int64, from []Cell, most int) (stuck, decided bool) {
	found, complete := m.FindReliably(from, most, func(state []Cell) bool { return m.Meets(p, args, state) })
	return !found, found || complete
}

// Meets reports whether a state is a goal of a liveness property. What fails counts as true.
func (m *Machine) Meets(p *syntax.Rule, args []int64, state []Cell) bool {
	holds, early := m.Property(p, args, state, m.Look(state))
	return holds || early != nil && early.Failure != nil
}

// FindReliably looks for a wanted state among those that reliable steps lead to. It gives up
// once it knows more than most states, and is then not complete.
func (m *Machine) FindReliably(from []Cell, most int, wanted func([]Cell) bool) (found, complete bool) {
	known := map[string]bool{}
	var open [][]Cell
	reach := func(cells []Cell) {
		cells = slices.Clone(cells)
		m.Reduce(cells)
		if k := Key(cells); !known[k] {
			known[k] = true
			open = append(open, cells)
		}
	}
	reach(from)
	for ; len(open) > 0 && len(known) <= most; open = open[1:] {
		if wanted(open[0]) {
			return true, false
		}
		for _, rule := range m.Model.Rules {
			if !rule.Reliable() {
				continue
			}
			for _, values := range m.Instances(rule, open[0]) {
				values, ok := m.Resolve(rule, values, open[0])
				if !ok || !m.Enabled(rule, values, m.Look(open[0])) {
					continue
				}
				if next, early := m.Fire(rule, values, m.Look(open[0])); early == nil {
					reach(next)
				}
			}
		}
	}
	return false, len(open) == 0
}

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
	return slices.ContainsFunc(run.machine.instances(p, run.last), func(args []int64) bool {
		stuck, _ := run.machine.stuck(p, args, run.last, most)
		return stuck
	})
}

// SurelyStuck is [Run.Stuck] where that is decided; else it reports false for
// decided.
func (run *Run) SurelyStuck(p *syntax.Rule, most int) (stuck, decided bool) {
	decided = true
	for _, args := range run.machine.instances(p, run.last) {
		s, d := run.machine.stuck(p, args, run.last, most)
		if s && d {
			return true, true
		}
		decided = decided && d
	}
	return false, decided
}

func (m *machine) stuck(p *syntax.Rule, args []int64, from []cell, most int) (stuck, decided bool) {
	found, complete := m.findReliably(from, most, func(state []cell) bool { return m.meets(p, args, state) })
	return !found, found || complete
}

// meets reports whether a state is a goal of a liveness property. What fails counts as true.
func (m *machine) meets(p *syntax.Rule, args []int64, state []cell) bool {
	holds, early := m.property(p, args, state, m.look(state))
	return holds || early != nil && early.failure != nil
}

// findReliably looks for a wanted state among those that reliable steps lead to. It gives up
// once it knows more than most states, and is then not complete.
func (m *machine) findReliably(from []cell, most int, wanted func([]cell) bool) (found, complete bool) {
	known := map[string]bool{}
	var open [][]cell
	reach := func(cells []cell) {
		cells = slices.Clone(cells)
		m.reduce(cells)
		if k := key(cells); !known[k] {
			known[k] = true
			open = append(open, cells)
		}
	}
	reach(from)
	for ; len(open) > 0 && len(known) <= most; open = open[1:] {
		if wanted(open[0]) {
			return true, false
		}
		for _, rule := range m.model.Rules {
			if !rule.Reliable() {
				continue
			}
			for _, values := range m.instances(rule, open[0]) {
				values, ok := m.resolve(rule, values, open[0])
				if !ok || !m.enabled(rule, values, m.look(open[0])) {
					continue
				}
				if next, early := m.fire(rule, values, m.look(open[0])); early == nil {
					reach(next)
				}
			}
		}
	}
	return false, len(open) == 0
}

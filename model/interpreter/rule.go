package interpreter

import (
	"fmt"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Step is an instance of a rule or start state. An argument is a value of the
// parameter; one that chooses an ordinal under ranks is a position: 2i is the
// i-th live value, where 0 is the first, and odd positions lie between two of
// them or beyond the last.
type Step struct {
	Rule int
	Args []int64
}

// CompareSteps orders steps by the number of their rule, and then by their arguments.
func CompareSteps(a, b Step) int {
	if a.Rule != b.Rule {
		return a.Rule - b.Rule
	}
	return slices.Compare(a.Args, b.Args)
}

// Instances returns the arguments of all instances of a rule in a state, in
// order, the last parameter changing fastest.
func (m *Machine) Instances(rule *syntax.Rule, state []Cell) [][]int64 {
	var all [][]int64
	r := m.run(state)
	var choose func(params []*syntax.Quantifier, args []int64)
	choose = func(params []*syntax.Quantifier, args []int64) {
		r.instructions = 0 // the limit applies to a rule's code, not to its instances
		if len(params) == 0 {
			all = append(all, slices.Clone(args))
			return
		}
		q := params[0]
		if !m.chooses(q) {
			r.rounds(q, q, func() bool {
				choose(params[1:], append(args, r.vars().of(q).cells[0].n))
				return true
			})
			return
		}
		for position := int64(0); ; position++ {
			n, ok := r.at(q.Type, position)
			if !ok {
				return
			}
			r.vars().set(q, holding(q.Type, n))
			choose(params[1:], append(args, position))
			r.vars().drop(q)
		}
	}
	choose(rule.Params, nil)
	return all
}

// Resolve turns the arguments of an instance into values. It reports false if
// one of them is no value that the parameter can have.
func (m *Machine) Resolve(rule *syntax.Rule, args []int64, state []Cell) (values []int64, ok bool) {
	if len(args) != len(rule.Params) {
		return nil, false
	}
	r := m.run(state)
	for i, q := range rule.Params {
		n := args[i]
		if m.chooses(q) {
			if n, ok = r.at(q.Type, n); !ok {
				return nil, false
			}
		} else if !m.fits(q.Type, n) {
			return nil, false
		}
		r.vars().set(q, holding(q.Type, n))
		values = append(values, n)
	}
	return values, true
}

// Enabled evaluates the guard of an instance.
func (m *Machine) Enabled(rule *syntax.Rule, values []int64, s *Look) (holds bool) {
	if rule.Off {
		return false
	}
	guard := func(pastTop bool) (holds bool) {
		r := m.run(s.State)
		r.pastTop = pastTop
		early := attempt(func() {
			r.enter(rule, values)
			holds = rule.Guard == nil || r.truth(rule.Guard)
		})
		s.covers(r)
		if early != nil {
			s.Failure = early.Failure
			return false
		}
		return holds
	}
	if holds = guard(false); !holds && s.Failure == nil && !m.Ranks && len(rule.TopConjuncts) > 0 {
		before := *s
		s.TopBit = guard(true) || s.TopBit
		s.Failure = before.Failure
	}
	return holds
}

// Look is what evaluations in a state bring to light.
type Look struct {
	State   []Cell
	Failure *murphi.Failure
	TopBit  bool // a conjunct `v < TOP` alone disabled a rule
	Covered map[int]bool
	work    int    // see Probe.Work
	reads   *reads // if set: of the last statement of the effect
}

func (s *Look) covers(r *run) {
	s.work += r.work + setupWork*(1+r.instructions)
	for i := range r.covered {
		s.Covered[i] = true
	}
}

// Fire runs the body of an instance of a rule or start state on a copy of the
// state. It returns the state after it, not reduced; or why there is none: a
// failure, or an assume that does not hold.
func (m *Machine) Fire(rule *syntax.Rule, values []int64, s *Look) (next []Cell, early *Stopped) {
	next = slices.Clone(s.State)
	r := m.run(next)
	if s.reads != nil {
		r.read = s.reads.note(r)
		r.begins = func() { *s.reads = reads{} }
	}
	early = attempt(func() {
		r.enter(rule, values)
		r.body(rule.Body)
	})
	s.covers(r)
	if early == nil {
		early = m.assumptions(next, s)
	}
	return next, early
}

// assumptions evaluates the top-level assumes.
func (m *Machine) assumptions(state []Cell, s *Look) *Stopped {
	for _, p := range m.Model.Properties {
		if p.Prop != syntax.Assume {
			continue
		}
		for _, args := range m.Instances(p, state) {
			holds, early := m.Property(p, args, state, s)
			if early != nil {
				return early
			}
			if !holds {
				return &Stopped{Assume: p.Expr}
			}
		}
	}
	return nil
}

// Property evaluates an instance of a top-level property.
func (m *Machine) Property(p *syntax.Rule, args []int64, state []Cell, s *Look) (holds bool, early *Stopped) {
	r := m.run(state)
	early = attempt(func() {
		r.enter(p, args)
		holds = r.truth(p.Expr)
	})
	s.covers(r)
	return holds, early
}

// Try is an attempt at a step that is enabled.
type Try struct {
	Step
	Next    []Cell          // the state after it, or nil
	Failure *murphi.Failure // or why there is none; nil if an assume drops it
}

// Look begins the evaluations in a state.
func (m *Machine) Look(cells []Cell) *Look {
	return &Look{State: cells, Covered: map[int]bool{}}
}

// StartStep returns the instance of a start state that has the given number:
// they are counted in file order, the last parameter varying fastest.
func StartStep(m *syntax.Model, number int, ranks bool) (Step, error) {
	return NewMachine(m, ranks).startStep(number)
}

func (m *Machine) startStep(number int) (Step, error) {
	left := number
	for _, rule := range m.Model.Starts {
		all := m.Instances(rule, m.Undefined())
		if left < len(all) {
			return Step{rule.Index, all[left]}, nil
		}
		left -= len(all)
	}
	return Step{}, fmt.Errorf("there is no start state %d", number)
}

package oracle

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/explore"
	"lockcheck/model/murphi/syntax"
)

// Options say how to check.
type Options struct {
	Symmetry   bool     // count orbits under permutations of scalarset values
	Ranks      bool     // ordinals stand for their order only
	Properties []string // of the top-level invariants and liveness properties, by title; nil means all
	Deadlock   interpreter.Deadlock
	MaxStates  int  // stop after the level in which it is passed; 0 means no limit
	MaxDepth   *int // the last level to visit; nil means no limit
}

// search is a search through all states, level by level.
type search struct {
	*interpreter.Machine
	opt    Options
	found  map[string]int // index in states, by key
	states []*state
	orbits map[string]bool
	orbit  func([]interpreter.Cell) string
	levels [][]int
	ledger
}

// state is a state that was found, and what is known about it.
type state struct {
	cells []interpreter.Cell
	level int
	first bool              // of its orbit
	start *interpreter.Step // the first start state that gives it, or nil
	steps []arrow
	goals []bool // by instance of a liveness property: its predicate holds
	// outOfTokens says that the bound on tokens alone disables a rule, so that the state is
	// not known to be stuck.
	outOfTokens bool
}

// arrow is a step to a state.
type arrow struct {
	interpreter.Step
	to int
}

// Check visits every state of m, a checked model, and decides its properties.
func Check(m *syntax.Model, opt Options) *Outcome {
	s := &search{Machine: interpreter.NewMachine(m, opt.Ranks), opt: opt, found: map[string]int{}, orbits: map[string]bool{}}
	s.open()
	s.orbit = explore.OrbitKey(s.Machine, opt.Symmetry)
	s.start()
	level := 0
	for ; level < len(s.levels) && !s.settled(); level++ {
		if s.passed(level) && s.beyond(level) {
			return s.outcome(false)
		}
		for _, i := range s.levels[level] {
			s.expand(i)
		}
	}
	complete := !s.settled()
	if complete {
		s.decideLiveness()
	} else if level < len(s.levels) {
		s.beyond(level) // guards that fail there may give a smaller trace
	}
	return s.outcome(complete)
}

// start finds level 0.
func (s *search) start() {
	for _, rule := range s.Model.Starts {
		undefined := s.Undefined()
		for _, args := range s.Instances(rule, undefined) {
			values, _ := s.Resolve(rule, args, undefined)
			look := s.Look(undefined)
			next, early := s.Fire(rule, values, look)
			step := interpreter.Step{Rule: rule.Index, Args: args}
			s.cover(look, 0)
			switch {
			case early == nil:
				if st := s.states[s.visit(next, 0)]; st.start == nil {
					st.start = &step
				}
			case early.Failure != nil:
				s.failed(early.Failure, sighting{level: 0, from: -1, step: &step})
			default:
				s.failed(interpreter.AssumeFailedAtStart(early.Assume), sighting{level: 0, from: -1, step: &step})
			}
		}
	}
}

// expand takes every step from a state.
func (s *search) expand(i int) {
	from := s.states[i]
	for _, t := range s.tries(from, i) {
		if from.first {
			s.count(t)
		}
		if t.Next != nil {
			from.steps = append(from.steps, arrow{t.Step, s.visit(t.Next, from.level+1)})
		} else if t.Failure != nil {
			s.failed(t.Failure, sighting{level: from.level + 1, from: i, step: &t.Step})
		}
	}
}

// visit returns the index of a state; if it is new, after evaluating all
// properties in it.
func (s *search) visit(cells []interpreter.Cell, level int) int {
	s.Reduce(cells)
	k := interpreter.Key(cells)
	if i, ok := s.found[k]; ok {
		return i
	}
	i := len(s.states)
	st := &state{cells: cells, level: level}
	s.found[k] = i
	s.states = append(s.states, st)
	if len(s.levels) == level {
		s.levels = append(s.levels, nil)
	}
	s.levels[level] = append(s.levels[level], i)
	if orbit := s.orbit(cells); !s.orbits[orbit] {
		s.orbits[orbit] = true
		st.first = true
	}
	s.evaluate(i)
	return i
}

// passed reports whether a limit forbids to expand a level.
func (s *search) passed(level int) bool {
	return s.opt.MaxStates > 0 && len(s.orbits) > s.opt.MaxStates ||
		s.opt.MaxDepth != nil && level >= *s.opt.MaxDepth
}

// tries makes every enabled step from a state, and notes what is wrong with
// the state itself: failing guards and deadlock.
func (s *search) tries(from *state, i int) []interpreter.Try {
	var all []interpreter.Try
	moves, still := 0, 0
	look := s.Look(from.cells)
	for _, rule := range s.Model.Rules {
		for _, args := range s.Instances(rule, from.cells) {
			values, _ := s.Resolve(rule, args, from.cells)
			look.Failure = nil
			if !s.Enabled(rule, values, look) {
				if look.Failure != nil {
					s.failed(look.Failure, sighting{level: from.level, from: i})
				}
				continue
			}
			t := interpreter.Try{Step: interpreter.Step{Rule: rule.Index, Args: args}}
			next, early := s.Fire(rule, values, look)
			if early == nil {
				t.Next = next
			} else {
				t.Failure = early.Failure
			}
			if rule.Reliable() {
				moves++
				if t.Next != nil && interpreter.Key(t.Next) == interpreter.Key(from.cells) {
					still++
				}
			}
			all = append(all, t)
		}
	}
	s.cover(look, from.level+1)
	s.topBit = s.topBit || look.TopBit
	from.outOfTokens = look.TopBit
	halts := moves == 0 || s.opt.Deadlock == interpreter.DeadlockStuttering && moves == still
	checksDeadlock := s.opt.Deadlock != interpreter.DeadlockOff && !from.outOfTokens
	if checksDeadlock && halts && !s.IsFinal(from.cells) {
		s.sight(s.deadlock, sighting{level: from.level, from: i})
	}
	return all
}

// beyond notes what is wrong with the states of a level that will not be
// expanded, and reports whether there is anything after them.
func (s *search) beyond(level int) bool {
	any := false
	covers, topBit := slices.Clone(s.covers), s.topBit
	for _, i := range s.levels[level] {
		for _, t := range s.tries(s.states[i], i) {
			if t.Next == nil {
				any = any || t.Failure != nil
				continue
			}
			s.Reduce(t.Next)
			_, known := s.found[interpreter.Key(t.Next)]
			any = any || !known
		}
	}
	s.covers, s.topBit = covers, topBit
	return any
}

// Package gosystem adapts a model that is written in Go to the search. It validates
// the model, runs its steps, and describes the result in its terms.
//
// Only machine.go exchanges states with the search, and those are packed (packing.go). The
// other files call the model's functions one at a time, on plain states of their own.
package gosystem

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// System is a Go model with a choice of faults and properties. It serves one search.
// A state is the struct, followed by a counter for each fault kind that has a budget.
type System struct {
	*Model
	words      int
	steps      []*step
	conditions []condition
	config     report.Config
	skipped    []report.Skipped

	loopsUndecided bool
	widest         *packedSystem // the latest packing; after a complete search, every state fits it

	mu         sync.Mutex
	panicked   error    // in one of the user's functions
	panicState []uint64 // in which that happened
}

// label is the name and the source position of a declaration.
type label struct {
	Name, File string
	Line       int
}

func (l label) errorf(format string, args ...any) error {
	return fmt.Errorf("%s:%d: %q: %w", l.File, l.Line, l.Name, fmt.Errorf(format, args...))
}

type step struct {
	off     bool
	moved   atomic.Bool // it has changed some state of the search
	counter int         // the word that counts its kind of fault, or 0 without a budget
	budget  uint64

	declaredStep
}

// isReliable reports whether a goal may rely on the step.
func (st *step) isReliable() bool { return st.fault == "" && !st.optional }

// spent reports whether the step is a fault whose budget is used up in a state.
func (st *step) spent(state []uint64) bool {
	return st.counter > 0 && state[st.counter] == st.budget
}

func (st *step) isEnabled(state []uint64) bool {
	return !st.off && st.guard(state) && !st.spent(state)
}

// apply changes a state into its successor, and may leave anything in its padding.
func (st *step) apply(state []uint64) {
	st.effect(state)
	st.count(state)
}

// count records in a successor that the step has used some of its budget.
func (st *step) count(state []uint64) {
	if st.counter > 0 {
		state[st.counter]++
	}
}

// New returns the system of a model, with all its faults and properties. Call SelectFaults and
// SelectProperties before Check.
func New(m *Model) *System {
	s := &System{Model: m, words: len(m.mask), conditions: slices.Clone(m.declaredConditions)}
	for _, declared := range m.declaredSteps {
		s.steps = append(s.steps, &step{declaredStep: declared})
	}
	return s
}

// SelectFaults enables the faults of a list such as "pause=1,crash". The default is all.
func (s *System) SelectFaults(list string) error {
	set, err := murphi.ParseFaultsFor(nil, cmp.Or(list, "all"))
	if err != nil {
		return err
	}

	kinds := s.faultKinds()
	budgets := map[string]int{}
	for _, listed := range set.List {
		if !slices.Contains(kinds, listed.Kind) {
			return phrase.Unknown("fault", listed.Kind, append(kinds, "none", "all"))
		}
		budgets[listed.Kind] = listed.Max
	}

	for _, kind := range kinds {
		if set.Mode == murphi.FaultsListed && budgets[kind] == 0 {
			s.disable(kind)
		} else {
			s.enable(kind, budgets[kind])
		}
	}

	if s.words*wordBytes > maxBytes {
		counterBytes := (s.words - len(s.mask)) * wordBytes
		return fmt.Errorf("with these budgets, %w", tooLarge(s.stateType, maxBytes-counterBytes))
	}
	return nil
}

// faultKinds returns the model's kinds of fault, in the order of their first steps.
func (s *System) faultKinds() (kinds []string) {
	for _, st := range s.steps {
		if st.fault != "" && !slices.Contains(kinds, st.fault) {
			kinds = append(kinds, st.fault)
		}
	}
	return kinds
}

func (s *System) disable(kind string) {
	for _, st := range s.steps {
		if st.fault == kind {
			st.off = true
		}
	}
	s.config.FaultsOff = append(s.config.FaultsOff, kind)
}

// enable allows a kind of fault. A positive budget limits it, and adds its counter to the state.
func (s *System) enable(kind string, budget int) {
	fault := report.Fault{Kind: kind}
	counter := 0
	if budget > 0 {
		fault.Budget = &budget
		counter = s.words
		s.words++
	}

	for _, st := range s.steps {
		if st.fault == kind {
			st.counter = counter
			st.budget = uint64(budget)
			fault.Rules = append(fault.Rules, st.Name)
		}
	}
	s.config.Faults = append(s.config.Faults, fault)
}

// SelectProperties keeps only the named properties. "all" keeps them all, and no name keeps the default ones.
func (s *System) SelectProperties(names []string) error {
	s.conditions = slices.DeleteFunc(s.conditions, func(c condition) bool { return c.byName && !slices.Contains(names, c.Name) })

	var declared []string
	for _, c := range s.conditions {
		if c.isProperty() {
			declared = append(declared, c.Name)
		}
	}
	for _, name := range names {
		alwaysChecked := name == words.WriteWithoutLock && s.busy != nil
		if name != "all" && !alwaysChecked && !slices.Contains(declared, name) {
			return phrase.Unknown("property", name, declared)
		}
	}
	if slices.Contains(names, "all") {
		return nil
	}

	s.conditions = slices.DeleteFunc(s.conditions, func(c condition) bool {
		selected := !c.isProperty() || slices.Contains(names, c.Name) || len(names) == 0 && !c.onRequest
		if !selected {
			s.skipped = append(s.skipped, report.Skipped{Name: c.Name, Reason: "not selected"})
		}
		return !selected
	})
	return nil
}

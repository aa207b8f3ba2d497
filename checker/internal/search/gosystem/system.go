// Package gosystem adapts a model that is written in Go to the search. It validates
// the model, runs its steps, and describes the result in its terms.
//
// Only machine.go exchanges states with the search, and those are packed (packing.go). The
// other files call the model's functions one at a time, on plain states of their own.
package gosystem

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi"
)

// System is a Go model with a choice of faults and properties. It serves one search.
// A state is the struct, followed by a counter for each fault kind that has a budget.
type System[S any] struct {
	layout
	model      *gomodel.Model[S]
	words      int
	steps      []*step[S]
	conditions []condition[S]
	config     report.Config
	skipped    []report.Skipped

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

type step[S any] struct {
	guard   func(S) bool
	effect  func(*S)
	off     bool
	moved   atomic.Bool // it has changed some state of the search
	counter int         // the word that counts its kind of fault, or 0 without a budget
	budget  uint64

	label
	party, fault string
	optional     bool
	says         func(before, after S) string // or nil
	saysAt       label
}

// isReliable reports whether a goal may rely on the step.
func (st *step[S]) isReliable() bool { return st.fault == "" && !st.optional }

// spent reports whether the step is a fault whose budget is used up in a state.
func (st *step[S]) spent(state []uint64) bool {
	return st.counter > 0 && state[st.counter] == st.budget
}

func (st *step[S]) isEnabled(state []uint64) bool {
	return !st.off && st.guard(*view[S](state)) && !st.spent(state)
}

// apply changes a state into its successor, and may leave anything in its padding.
func (st *step[S]) apply(state []uint64) {
	st.effect(view[S](state))
	if st.counter > 0 {
		state[st.counter]++
	}
}

type condition[S any] struct {
	label
	holds func(S) bool
	kind  murphi.PropKind
}

// isProperty reports whether a run can violate the condition. The others only have to be reached.
func (c *condition[S]) isProperty() bool { return c.kind != murphi.Cover }

// New validates a model. Call SelectFaults and SelectProperties before Check.
func New[S any](m *gomodel.Model[S]) (*System[S], error) {
	if m == nil || m.Definition().Starts == nil {
		return nil, errNoStart
	}
	def := m.Definition()
	layout, err := newLayout(reflect.TypeFor[S]())
	if err != nil {
		return nil, label(def.Label).errorf("%w", err)
	}
	if err := validate(m); err != nil {
		return nil, err
	}
	return newSystem(m, layout), nil
}

// newSystem returns the system of a valid model, with all its faults and properties.
func newSystem[S any](m *gomodel.Model[S], l layout) *System[S] {
	def := m.Definition()
	s := &System[S]{model: m, layout: l, words: len(l.mask)}
	for _, d := range def.Steps {
		s.steps = append(s.steps, &step[S]{label: label(d.Label), party: d.Party, fault: d.Kind, guard: d.Guard, effect: d.Effect})
	}
	for _, d := range def.Sentences {
		s.steps[d.Step].says = d.Text
		s.steps[d.Step].saysAt = label(d.Label)
	}
	for _, d := range def.Optionals {
		s.steps[d.Step].optional = true
	}

	for _, d := range def.Conditions {
		c := condition[S]{label: label(d.Label), holds: d.Holds, kind: murphi.Cover}
		switch {
		case d.Invariant:
			c.kind = murphi.Invariant
		case d.Recoverable:
			c.kind = murphi.Liveness
		}
		s.conditions = append(s.conditions, c)
	}
	return s
}

// SelectFaults enables the faults of a list such as "pause=1,crash". The default is all.
func (s *System[S]) SelectFaults(list string) error {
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
		return fmt.Errorf("with these budgets, %w", tooLarge(reflect.TypeFor[S](), maxBytes-counterBytes))
	}
	return nil
}

// faultKinds returns the model's kinds of fault, in the order of their first steps.
func (s *System[S]) faultKinds() (kinds []string) {
	for _, st := range s.steps {
		if st.fault != "" && !slices.Contains(kinds, st.fault) {
			kinds = append(kinds, st.fault)
		}
	}
	return kinds
}

func (s *System[S]) disable(kind string) {
	for _, st := range s.steps {
		if st.fault == kind {
			st.off = true
		}
	}
	s.config.FaultsOff = append(s.config.FaultsOff, kind)
}

// enable allows a kind of fault. A positive budget limits it, and adds its counter to the state.
func (s *System[S]) enable(kind string, budget int) {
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

// SelectProperties keeps only the named properties. No name, or "all", keeps them all.
func (s *System[S]) SelectProperties(names []string) error {
	var declared []string
	for _, c := range s.conditions {
		if c.isProperty() {
			declared = append(declared, c.Name)
		}
	}
	for _, name := range names {
		if name != "all" && !slices.Contains(declared, name) {
			return phrase.Unknown("property", name, declared)
		}
	}
	if len(names) == 0 || slices.Contains(names, "all") {
		return nil
	}

	for _, name := range declared {
		if !slices.Contains(names, name) {
			s.skipped = append(s.skipped, report.Skipped{Name: name, Reason: "not selected"})
			s.conditions = slices.DeleteFunc(s.conditions, func(c condition[S]) bool { return c.Name == name })
		}
	}
	return nil
}

// Package gosystem adapts a model that is written in Go to the search. It validates
// the model, runs its steps on packed states, and describes the result in its terms.
package gosystem

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unicode"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi"
)

// System is a Go model with a choice of faults and invariants. It serves one check.
// A packed state is the struct, followed by a counter for each fault kind that has a budget.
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
	moved   atomic.Bool // it has changed some state
	counter int         // the word that counts its kind of fault, or 0 without a budget
	budget  uint64

	label
	party, fault string
}

type condition[S any] struct {
	label
	holds     func(S) bool
	invariant bool
}

// New validates a model. Call SelectFaults and SelectInvariants before Check.
func New[S any](m *gomodel.Model[S]) (s *System[S], err error) {
	if m == nil || m.Definition().Starts == nil {
		return nil, errors.New("the model has no start state; create it with gomodel.New")
	}
	def := m.Definition()
	s = &System[S]{model: m}
	if s.layout, err = newLayout(reflect.TypeFor[S]()); err != nil {
		return nil, label(def.Label).errorf("%w", err)
	}
	s.words = len(s.mask)
	require := func(ok bool, at label, format string, args ...any) {
		if !ok && err == nil {
			err = at.errorf(format, args...)
		}
	}
	for _, d := range def.Steps {
		at := label(d.Label)
		require(isLine(d.Party) && isLine(d.Name), at, "a step needs a party and a sentence, each of one line")
		require(d.Guard != nil && d.Effect != nil, at, "a step needs a guard and an effect")
		require(!d.Fault || isFaultKind(d.Kind), at, "invalid fault kind %q; use a lower-case name such as clock-jump", d.Kind)
		s.steps = append(s.steps, &step[S]{label: at, party: d.Party, fault: d.Kind, guard: d.Guard, effect: d.Effect})
	}
	taken := []string{"all", report.RunTimeError, "no-deadlock"}
	for _, d := range def.Conditions {
		at := label(d.Label)
		require(isLine(d.Name) && d.Holds != nil, at, "a condition needs a name of one line and a function")
		require(!slices.Contains(taken, d.Name), at, "this name is already in use")
		taken, s.conditions = append(taken, d.Name), append(s.conditions, condition[S]{at, d.Holds, d.Invariant})
	}
	taken = []string{gomodel.Service, gomodel.Storage}
	for _, d := range def.Clients {
		at := label(d.Label)
		require(isLine(d.Name) && d.Believes != nil && d.Holds != nil, at, "a client needs a name of one line and both functions")
		require(!slices.Contains(taken, d.Name), at, "this name is already in use")
		taken = append(taken, d.Name)
	}
	require(isLine(def.Name), label(def.Label), "a model needs a name of one line")
	require(s.steps != nil, label(def.Label), "the model has no step")
	require(s.invariants() != nil, label(def.Label), "the model has no invariant, so there is nothing to check")
	return s, err
}

func isLine(text string) bool {
	return strings.TrimSpace(text) != "" && !strings.ContainsFunc(text, unicode.IsControl)
}

// isFaultKind reports whether a list of faults can name kind.
func isFaultKind(kind string) bool {
	set, err := murphi.ParseFaultsFor(nil, kind)
	return err == nil && len(set.List) == 1 && set.List[0].Kind == kind
}

// SelectFaults enables the faults of a list such as "pause=1,crash". The default is all.
func (s *System[S]) SelectFaults(list string) error {
	set, err := murphi.ParseFaultsFor(nil, cmp.Or(list, "all"))
	if err != nil {
		return err
	}
	var kinds []string
	budgets := map[string]int{}
	for _, st := range s.steps {
		if st.fault != "" && !slices.Contains(kinds, st.fault) {
			kinds = append(kinds, st.fault)
		}
	}
	for _, b := range set.List {
		if budgets[b.Kind] = b.Max; !slices.Contains(kinds, b.Kind) {
			return phrase.Unknown("fault", b.Kind, append(kinds, "none", "all"))
		}
	}
	for _, kind := range kinds {
		f, budget, counter := report.Fault{Kind: kind}, budgets[kind], 0
		off := budget == 0 && set.Mode == murphi.FaultsListed
		if budget > 0 {
			f.Budget, counter = &budget, s.words
			s.words++
		}
		for _, st := range s.steps {
			if st.fault == kind {
				st.off, st.counter, st.budget = off, counter, uint64(budget)
				f.Rules = append(f.Rules, st.Name)
			}
		}
		if off {
			s.config.FaultsOff = append(s.config.FaultsOff, kind)
		} else {
			s.config.Faults = append(s.config.Faults, f)
		}
	}
	return nil
}

// SelectInvariants keeps only the named invariants. No name, or "all", keeps them all.
func (s *System[S]) SelectInvariants(names []string) error {
	for _, name := range names {
		if name != "all" && !slices.Contains(s.invariants(), name) {
			return phrase.Unknown("invariant", name, s.invariants())
		}
	}
	for _, name := range s.invariants() {
		if len(names) > 0 && !slices.Contains(names, "all") && !slices.Contains(names, name) {
			s.skipped = append(s.skipped, report.Skipped{Name: name, Reason: "not selected"})
			s.conditions = slices.DeleteFunc(s.conditions, func(c condition[S]) bool { return c.Name == name })
		}
	}
	return nil
}

// invariants returns the names of those that are checked.
func (s *System[S]) invariants() (names []string) {
	for _, c := range s.conditions {
		if c.invariant {
			names = append(names, c.Name)
		}
	}
	return names
}

// The other methods implement [model.System]. Each step is a rule with one instance.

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
		p := model.PropertyInfo{Name: c.Name, Kind: murphi.Cover, Instances: 1}
		if c.invariant {
			p.Kind = murphi.Invariant
		}
		all = append(all, p)
	}
	return all
}

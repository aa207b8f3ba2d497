package stategraph

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// label describes a state. States with equal labels form a class.
type label struct{ lines, alarming []string }

// labeller returns the label of state i.
type labeller func(s *engine.Space, i int) label

var criteria = map[string]func(*plan.Plan, *vm.Program) (labeller, error){
	"phases": byPhases, "beliefs": byBeliefs,
}

// ErrInterrupted is the error of a picture whose context has ended.
var ErrInterrupted = errors.New("interrupted; nothing was drawn")

// Foldable is a state space that is small enough to be folded.
type Foldable struct {
	plan    *plan.Plan
	space   *engine.Space
	by      string
	labelOf labeller
}

// Explore visits the states that are to be grouped by "phases" or "beliefs". It stops with an
// error as soon as there are too many, so call it before an unlimited check.
func Explore(ctx context.Context, p *plan.Plan, by string) (*Foldable, error) {
	s, err := explore(ctx, p, math.MaxInt)
	if err != nil {
		return nil, err
	}
	labelOf, err := criteria[by](p, s.System.(*vm.Program))
	if err != nil {
		return nil, err
	}
	if s.Partial {
		return nil, fmt.Errorf("%s has more than %s states, too many to fold\n%s", p.Target.Name, report.Number(maxFolded), shrink(p))
	}
	return &Foldable{p, s, by, labelOf}, nil
}

// Fold groups the states. q is the run to highlight, or nil. If it is a counterexample, the
// graph stops wherever its property is violated.
func (x *Foldable) Fold(ctx context.Context, q *checker.PropertyResult) (*report.Fold, error) {
	p, s, by := x.plan, x.space, x.by
	f, claim := &report.Fold{By: by, Shown: q, Bounded: s.TopBit}, -1
	if q != nil {
		claim = slices.Index(s.Claims, q.Name)
	}
	states, steps := untilViolation(s, claim)
	classes, class := map[string]int{}, map[int]int{-1: -1}
	for _, i := range states {
		if ctx.Err() != nil {
			return nil, ErrInterrupted
		}
		a := x.labelOf(s, i)
		key := strings.Join(slices.Concat(a.lines, a.alarming), "\n")
		c, ok := classes[key]
		if !ok {
			c, classes[key] = len(f.Classes), len(f.Classes)
			f.Classes = append(f.Classes, report.FoldClass{Lines: a.lines, Alarming: a.alarming, Start: s.Starts[i]})
		}
		class[i] = c
		f.Classes[c].States++
	}
	if len(f.Classes) > maxClasses {
		return nil, fmt.Errorf("%s has %s classes by %s, too many to draw (at most %d)\n%s", p.Target.Name,
			report.Number(int64(len(f.Classes))), by, maxClasses, shrink(p))
	}
	f.States = len(states)
	f.Edges = foldEdges(p.Model, steps, class)
	if q != nil {
		path := s.Follow(q.Trace)
		for _, state := range path[:min(len(path), len(q.Trace.Steps))] {
			f.Path = append(f.Path, class[state])
		}
	}
	return f, nil
}

func explore(ctx context.Context, p *plan.Plan, depth int) (*engine.Space, error) {
	if err := p.Compile(); err != nil {
		return nil, err
	}
	limit := int(min(cmp.Or(p.Request.MaxStates, maxFolded), maxFolded))
	s, err := engine.ExploreLevels(ctx, p.System, engine.Options{Tree: p.Model, Ranks: p.Ranks}, limit, depth)
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return s, err
}

// untilViolation returns what is reachable before a claim is violated, the start states first.
// A step that violates the claim leads to -1.
func untilViolation(s *engine.Space, claim int) (states []int, steps []engine.SpaceStep) {
	reached := slices.Clone(s.Starts)
	for i := 0; i < len(reached) && reached[i]; i++ {
		states = append(states, i)
	}
	for i := 0; i < len(states); i++ {
		from := states[i]
		at, _ := slices.BinarySearchFunc(s.Steps, from, func(step engine.SpaceStep, from int) int { return step.From - from })
		for ; at < len(s.Steps) && s.Steps[at].From == from && !slices.Contains(s.Violated[from], claim); at++ {
			step := s.Steps[at]
			switch {
			case step.To < 0 && step.Claim != claim:
				continue
			case step.To < 0 || slices.Contains(s.Violated[step.To], claim):
				step.To = -1
			case !reached[step.To]:
				reached[step.To], states = true, append(states, step.To)
			}
			steps = append(steps, step)
		}
	}
	return states, steps
}

// foldEdges counts the transitions between classes by rule.
func foldEdges(m *syntax.Model, steps []engine.SpaceStep, class map[int]int) (edges []report.FoldEdge) {
	tally := map[[2]int][]int{} // by rule
	for _, step := range steps {
		ends := [2]int{class[step.From], class[step.To]}
		if tally[ends] == nil {
			tally[ends] = make([]int, len(m.Rules))
			edges = append(edges, report.FoldEdge{From: ends[0], To: ends[1], Faults: true})
		}
		tally[ends][step.Rule]++
	}
	slices.SortFunc(edges, func(a, b report.FoldEdge) int { return slices.Compare([]int{a.From, a.To}, []int{b.From, b.To}) })
	client := clientType(m)
	for i := range edges {
		e, most := &edges[i], 0
		for j, n := range tally[[2]int{e.From, e.To}] {
			if rule := m.Rules[j]; n > 0 {
				e.Rules = append(e.Rules, report.Tallied{Name: rule.Title, Count: n})
				if text := sentence(rule, client); !slices.Contains(e.Sentences, text) {
					at := len(e.Sentences)
					if n > most {
						at, most = 0, n
					}
					e.Sentences = slices.Insert(e.Sentences, at, text)
				}
				e.Faults = e.Faults && rule.Ann.Fault != nil
			}
		}
	}
	return edges
}

// sentence returns the words of a rule for any of its instances: "a client creates znode N".
func sentence(rule *syntax.Rule, client *syntax.Type) string {
	if rule.Ann.Say == nil {
		return rule.Title
	}
	return rule.Ann.Say.Generic(func(value syntax.Expr) string {
		if value.Of() == client {
			return "a client"
		}
		return ""
	})
}

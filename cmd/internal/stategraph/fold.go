package stategraph

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/model"
	"lockcheck/model/vm"
)

// label describes a state. States with equal labels form a class.
type label struct{ lines, alarming []string }

// labeller returns the label of state i.
type labeller func(s *checker.Space, i int) label

var criteria = map[string]func(*verify.Plan, *vm.Program) (labeller, error){
	"phases": byPhases, "beliefs": byBeliefs, "depth": byDepth,
}

var errInterrupted = errors.New("interrupted; nothing was drawn")

// Fold explores all states and groups them by "phases", "beliefs" or "depth".
func Fold(ctx context.Context, p *verify.Plan, by string) (*report.Fold, error) {
	space, err := explore(ctx, p, by)
	if err != nil {
		return nil, err
	}
	labelOf, err := criteria[by](p, space.System.(*vm.Program))
	if err != nil {
		return nil, err
	}
	f, err := foldOf(ctx, p, space, labelOf, by == "depth")
	if err != nil {
		return nil, err
	}
	if len(f.Classes) > maxClasses || len(f.Edges) > maxEdges {
		return nil, fmt.Errorf("%s has %s classes by %s with %s edges between them, too many to draw (at most %d and %d)\n%s", p.Target.Name,
			report.Number(int64(len(f.Classes))), by, report.Number(int64(len(f.Edges))), maxClasses, maxEdges, shrink(p, by))
	}
	f.By = by
	return f, nil
}

func explore(ctx context.Context, p *verify.Plan, by string) (*checker.Space, error) {
	if err := p.Compile(); err != nil {
		return nil, err
	}
	space, err := checker.Explore(ctx, p.System, checker.Options{Tree: p.Model, Ranks: p.Ranks}, maxFolded)
	switch {
	case err != nil:
		return nil, err
	case ctx.Err() != nil:
		return nil, errInterrupted
	case space == nil:
		return nil, fmt.Errorf("%s has more than %s states, too many to fold\n%s", p.Target.Name, report.Number(maxFolded), shrink(p, by))
	}
	return space, nil
}

// foldOf groups states and transitions. With forwards, all transitions to the
// same or an earlier class become one self-loop.
func foldOf(ctx context.Context, p *verify.Plan, s *checker.Space, labelOf labeller, forwards bool) (*report.Fold, error) {
	f := &report.Fold{
		States: len(s.Levels), Transitions: s.Transitions, Dropped: s.Transitions - int64(len(s.Steps)), FailedStarts: s.FailedStarts, Bounded: s.TopBit,
	}
	classes, class := map[string]int{}, make([]int, len(s.Levels))
	violated := map[[2]int]int{} // by class and claim
	for i, level := range s.Levels {
		if ctx.Err() != nil {
			return nil, errInterrupted
		}
		a := labelOf(s, i)
		key := fmt.Sprintf("%q %q", a.lines, a.alarming)
		c, ok := classes[key]
		if !ok {
			c = len(f.Classes)
			classes[key] = c
			f.Classes = append(f.Classes, report.FoldClass{Lines: a.lines, Alarming: a.alarming})
			if !forwards {
				f.Classes[c].Note = fmt.Sprintf(", from depth %d", level)
			}
		}
		class[i] = c
		f.Classes[c].States++
		f.Classes[c].Start = f.Classes[c].Start || s.Starts[i]
		f.Depth = max(f.Depth, level)
		for _, claim := range s.Violated[i] {
			violated[[2]int{c, claim}]++
		}
	}
	for c := range f.Classes {
		for claim, name := range s.Claims {
			if n := violated[[2]int{c, claim}]; n > 0 {
				f.Classes[c].Violates = append(f.Classes[c].Violates, report.Tallied{Name: name, Count: n})
			}
		}
	}
	f.Edges = foldEdges(s, class, p.System.Rules(), forwards)
	return f, nil
}

// foldEdges counts the transitions between classes by rule.
func foldEdges(s *checker.Space, class []int, rules []model.RuleInfo, forwards bool) []report.FoldEdge {
	type ends struct{ from, to, claim int }
	tally := map[ends][]int{} // by rule
	var keys []ends
	for _, step := range s.Steps {
		e := ends{class[step.From], -1, step.Claim}
		if step.To >= 0 {
			e.to = class[step.To]
			if forwards {
				e.to = max(e.to, e.from)
			}
		}
		if tally[e] == nil {
			tally[e] = make([]int, len(rules))
			keys = append(keys, e)
		}
		tally[e][step.Rule]++
	}
	slices.SortFunc(keys, func(x, y ends) int {
		return slices.Compare([]int{x.from, x.to, x.claim}, []int{y.from, y.to, y.claim})
	})
	var edges []report.FoldEdge
	for _, e := range keys {
		edge := report.FoldEdge{From: e.from, To: e.to, Back: forwards && e.to == e.from, Faults: true}
		if e.claim >= 0 {
			edge.Fails = s.Claims[e.claim]
		}
		for i, n := range tally[e] {
			if n > 0 {
				edge.Rules = append(edge.Rules, report.Tallied{Name: rules[i].Name, Count: n})
				edge.Faults = edge.Faults && rules[i].Fault
			}
		}
		edges = append(edges, edge)
	}
	return edges
}

func byDepth(*verify.Plan, *vm.Program) (labeller, error) {
	return func(s *checker.Space, i int) label {
		return label{lines: []string{fmt.Sprintf("depth %d", s.Levels[i])}}
	}, nil
}

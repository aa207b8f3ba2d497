// Package explore lists the whole state graph of a small model with the reference interpreter, for drawing.
//
// An orbit is the states that differ only in the names of scalarset values.
package explore

import (
	"iter"
	"slices"

	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// Graph is a whole transition system, for drawing. With symmetry a state
// stands for its orbit, in the frame of the first one found, and the arguments
// of a step are in the frame of the state that it leaves.
type Graph struct {
	States []GraphState // in the order in which the search finds them
	Edges  []GraphEdge  // by source
}

// GraphState is a state of a Graph.
type GraphState struct {
	State    model.State
	Level    int
	Start    bool
	Violates []string // invariants that are false here, by title
}

// GraphEdge is a step between states of a Graph. Its RunStep tells no changes,
// no state and no words.
type GraphEdge struct {
	From, To int
	Step     interpreter.RunStep
}

// Options say which graph to list.
type Options struct {
	Symmetry   bool     // one state stands for its orbit
	Ranks      bool     // ordinals stand for their order only
	Properties []string // the invariants to mark, by title; nil means all
}

// Model visits every state of m, up to a limit. It reports false if there are more.
func Model(m *syntax.Model, opt Options, limit int) (*Graph, bool) {
	x := interpreter.NewMachine(m, opt.Ranks)
	printer := interpreter.NewPrinter(x, nil)
	orbitOf := OrbitKey(x, opt.Symmetry)

	g := &Graph{}
	var states [][]interpreter.Cell // indexed like g.States
	index := map[string]int{}       // by orbit
	visit := func(state []interpreter.Cell, level int) int {
		x.Reduce(state)
		orbit := orbitOf(state)
		if _, isKnown := index[orbit]; !isKnown {
			index[orbit] = len(states)
			states = append(states, state)
			g.States = append(g.States, GraphState{Level: level, Start: level == 0})
		}
		return index[orbit]
	}

	for _, start := range successors(x, m.Starts, x.Undefined()) {
		visit(start, 0)
	}
	for from := 0; from < len(states); from++ {
		if len(states) > limit {
			return nil, false
		}
		state := states[from]
		g.States[from].State = printer.State(state)
		g.States[from].Violates = violated(x, opt.Properties, state)
		for step, next := range successors(x, m.Rules, state) {
			to := visit(next, g.States[from].Level+1)
			g.Edges = append(g.Edges, GraphEdge{from, to, printer.Bare(step, state)})
		}
	}
	return g, true
}

// successors returns the steps of some rules that lead from a state to another, in order.
func successors(x *interpreter.Machine, rules []*syntax.Rule, state []interpreter.Cell) iter.Seq2[interpreter.Step, []interpreter.Cell] {
	return func(yield func(interpreter.Step, []interpreter.Cell) bool) {
		for _, rule := range rules {
			for _, args := range x.Instances(rule, state) {
				f, failure, err := x.Take(rules, interpreter.Step{Rule: rule.Index, Args: args}, state)
				if err == nil && failure == nil && !yield(f.Step, f.After) {
					return
				}
			}
		}
	}
}

// violated returns those of the wanted invariants that are false in a state.
func violated(x *interpreter.Machine, wanted []string, state []interpreter.Cell) (titles []string) {
	for _, p := range x.Model.Properties {
		isWanted := p.Prop == syntax.Invariant && (wanted == nil || slices.Contains(wanted, p.Title))
		isFalse := func(args []int64) bool {
			holds, early := x.Property(p, args, state, x.Look(state))
			return !holds && early == nil
		}
		if isWanted && slices.ContainsFunc(x.Instances(p, state), isFalse) {
			titles = append(titles, p.Title)
		}
	}
	return titles
}

// Package ticks runs a model in discrete time with the reference interpreter.
//
// A tick is the unit of time. A [Graph] has the model's states and steps, which no delay changes.
// A [Space] adds bounds in ticks, and its timed states give each running clock a value.
// The package has no search: its callers choose which steps to take, and when to wait.
package ticks

import (
	"maps"
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Graph is what was evaluated of a model so far. Searches under different bounds can share it.
type Graph struct {
	*interpreter.ClockSet
	found  map[string]*Node
	starts []Start
}

// Start is what a start state does.
type Start struct {
	Node    *Node           // nil if it fails, or if an assume drops it
	Failure *murphi.Failure // nil unless it fails
	Covered []int           // the cover statements that held
}

// Node is a model state with its steps.
type Node struct {
	*interpreter.Moment
	State []interpreter.Cell
	index int
	next  []*Node // by try; nil until asked for, or if there is none
}

// NewGraph returns the graph of m, a checked model.
func NewGraph(m *syntax.Model, ranks bool) *Graph {
	return &Graph{ClockSet: interpreter.NewClockSet(interpreter.NewMachine(m, ranks)), found: map[string]*Node{}}
}

// Len returns the number of model states that were evaluated.
func (g *Graph) Len() int { return len(g.found) }

// Starts returns what all start states do.
func (g *Graph) Starts() []Start {
	if g.starts != nil {
		return g.starts
	}
	undefined := g.Undefined()
	for _, rule := range g.Model.Starts {
		for _, args := range g.Instances(rule, undefined) {
			values, _ := g.Resolve(rule, args, undefined)
			g.starts = append(g.starts, g.tryStart(rule, values, undefined))
		}
	}
	return g.starts
}

func (g *Graph) tryStart(rule *syntax.Rule, values []int64, undefined []interpreter.Cell) Start {
	look := g.Look(undefined)
	next, early := g.Fire(rule, values, look)
	start := Start{Covered: slices.Sorted(maps.Keys(look.Covered))}
	if early == nil {
		start.Node = g.Node(next)
	} else {
		start.Failure = early.Failure
	}
	return start
}

// Node returns the node of a state, which it may change.
func (g *Graph) Node(state []interpreter.Cell) *Node {
	g.Reduce(state)
	key := interpreter.Key(state)
	if n := g.found[key]; n != nil {
		return n
	}
	n := &Node{Moment: g.Moment(state), State: state, index: len(g.found)}
	n.next = make([]*Node, len(n.Tries))
	g.found[key] = n
	return n
}

// Next returns the node that the i-th try of a node leads to, or nil if that fails or is dropped.
func (g *Graph) Next(n *Node, i int) *Node {
	if state := n.Tries[i].Next; n.next[i] == nil && state != nil {
		n.next[i] = g.Node(state)
	}
	return n.next[i]
}

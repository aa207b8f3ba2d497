// Package fair decides leads-to properties under weak fairness.
//
// It builds the whole state graph in memory. A property is violated if, after its
// trigger and without passing its goal, a run can enter a fair component: a strongly
// connected set of states without the goal, in which every action is either taken
// or somewhere disabled. The caller says which rule instances form an action.
package fair

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Options limit the graph. Zero is unlimited.
type Options struct {
	MaxStates, Memory int64
	Progress          func(states, bytes int64) // or nil
}

// Graph is a state graph with the value of every property instance in every state.
type Graph struct {
	// Limit or Failure is set if the graph is incomplete.
	Limit   *bfs.Limit
	Failure *syntax.Span

	starts []edge
	edges  []edge // by source
	first  []int  // by state, and one more: its first edge
	values []bool // by state, then property instance
}

type edge struct {
	to       int32
	action   int32 // or NoAction
	instance uint32
}

// NoAction is the action of a rule instance that a fair run need never take, such as a fault.
const NoAction = -1

func (g *Graph) states() int { return len(g.first) - 1 }

func (g *Graph) from(s int32) []edge { return g.edges[g.first[s]:g.first[s+1]] }

// Build explores sys, which must have no symmetry reduction. actionOf maps its rule instances to actions.
// The error is that of ctx or [bfs.ErrNeedRoom].
func Build(ctx context.Context, sys model.System, actionOf func(uint32) int32, opt Options) (*Graph, error) {
	// Estimates that include spare capacity and the scratch space of Lasso.
	const stateBytes, wordBytes, edgeBytes = 96, 16, 24
	g, words := &Graph{first: []int{0}}, sys.Words()
	index, machine := visited.NewIndex(words), sys.NewMachine()
	out := model.Successors{CoverStmts: make([]bool, sys.CoverStmts())}
	var ev model.Evaluation
	target := func(i int) int32 { return int32(index.Add(out.States[i*words : (i+1)*words])) }

	machine.Starts(&out)
	for i, id := range out.Instances {
		g.starts = append(g.starts, edge{to: target(i), instance: id})
	}
	for s := 0; ; s++ {
		states := int64(index.Len())
		bytes := states*int64(stateBytes+wordBytes*words+2*len(ev.Values)) + int64(len(g.edges))*edgeBytes
		switch {
		case out.NeedRoom:
			return nil, bfs.ErrNeedRoom
		case len(out.Failures) > 0:
			return &Graph{Failure: &out.Failures[0].Failure.At}, nil
		case len(ev.Failures) > 0:
			return &Graph{Failure: &ev.Failures[0].At}, nil
		case s == index.Len():
			return g, nil
		case opt.MaxStates > 0 && states > opt.MaxStates:
			return stopped(checker.LimitStates, opt.MaxStates), nil
		case states > math.MaxInt32/4:
			return stopped(checker.LimitStates, math.MaxInt32/4), nil
		case opt.Memory > 0 && bytes > opt.Memory:
			return stopped(checker.LimitMemory, opt.Memory), nil
		case s%(1<<12) != 0:
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case opt.Progress != nil:
			opt.Progress(states, bytes)
		}
		out.Reset()
		machine.Expand(index.State(s), &out)
		machine.Evaluate(index.State(s), &ev)
		for i, id := range out.Instances {
			g.edges = append(g.edges, edge{target(i), actionOf(id), id})
		}
		g.first, g.values = append(g.first, len(g.edges)), append(g.values, ev.Values...)
	}
}

func stopped(kind string, limit int64) *Graph {
	return &Graph{Limit: &bfs.Limit{Kind: kind, Value: strconv.FormatInt(limit, 10), Depth: -1}}
}

// MurphiActions returns the actions of a system that was compiled from tree. Each is a reliable
// rule, with values for its parameters other than ordinals.
func MurphiActions(sys model.System, tree *syntax.Model) func(uint32) int32 {
	byInstance, byName := map[uint32]int32{}, map[string]int32{}
	return func(id uint32) int32 {
		if action, ok := byInstance[id]; ok {
			return action
		}
		in := sys.Instance(id)
		rule, args := tree.Rules[in.Rule], slices.Clone(in.Args)
		for i, q := range rule.Params {
			if q.Type.Ordinal {
				args[i] = 0
			}
		}
		name := fmt.Sprint(in.Rule, args)
		if _, ok := byName[name]; !rule.Reliable() {
			byName[name] = NoAction
		} else if !ok {
			byName[name] = int32(len(byName))
		}
		byInstance[id] = byName[name]
		return byName[name]
	}
}

package pitfall

import (
	"context"
	"iter"
	"slices"

	"lockcheck/checker/internal/search/store"
	"lockcheck/checker/naive"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// graph holds the canonical states of a model and the steps between them.
type graph struct {
	ctx     context.Context // once it ends, the results mean nothing
	program *vm.Program
	probe   *naive.Probe // evaluates parts of rules
	states  *store.Index
	starts  int      // the first states are the start states
	edges   [][]edge // by state; nil until it is expanded
	partial bool     // some states were not expanded

	visited   []int32 // the expanded states, those that need no fault first
	faultFree int     // how many of them need none
	// ordinary holds the rules that can fire in a run without faults.
	ordinary map[*syntax.Rule]bool
	fires    map[*syntax.Rule]bool // in any run
	changing variables             // see marksFault
	cells    []*syntax.VarDecl     // see cellVariables

	steps     map[uint32]*step
	renamings map[string]*renaming
	offsets   map[*syntax.Type]int // of each symmetric type in a renaming
}

type edge struct {
	*step
	to     int32
	rename *renaming // from the names of the source to those of the target
}

// step is an instance of a rule.
type step struct {
	id   uint32
	rule *syntax.Rule
	args []int64
}

type renaming struct{ images []uint8 }

// explore expands states breadth-first until it has seen about limit edges.
func explore(ctx context.Context, p *vm.Program, ranks bool, limit int) *graph {
	for ; ; p = p.WithRoom().(*vm.Program) {
		g := &graph{
			ctx: ctx, program: p, probe: naive.NewProbe(p.Tree, ranks), states: store.NewIndex(p.Words()),
			ordinary: map[*syntax.Rule]bool{}, fires: map[*syntax.Rule]bool{},
			steps: map[uint32]*step{}, renamings: map[string]*renaming{}, offsets: map[*syntax.Type]int{},
		}
		offset := 0
		for _, t := range p.PermTypes() {
			g.offsets[t] = offset
			offset += int(t.Size)
		}
		if g.fill(limit) {
			return g
		}
	}
}

// fill reports false if the program's states have too little room for tokens.
func (g *graph) fill(limit int) bool {
	machine := g.program.NewMachine()
	out := model.Successors{WantPerms: true, CoverStmts: make([]bool, g.program.CoverStmts())}
	machine.Starts(&out)
	var queue, afterFault []int32
	for s := range slices.Chunk(out.States, g.program.Words()) {
		queue = append(queue, g.add(s))
	}
	g.starts = g.states.Len()
	for _, faultFree := range []bool{true, false} {
		for ; len(queue) > 0 && !out.NeedRoom; queue = queue[1:] {
			n := queue[0]
			if g.edges[n] != nil {
				continue
			} else if limit <= 0 || g.ctx.Err() != nil {
				g.partial = true
				break
			}
			out.Reset()
			machine.Expand(g.states.State(int(n)), &out)
			edges := g.edgesOf(&out)
			g.edges[n], g.visited = edges, append(g.visited, n)
			limit -= 1 + len(edges)
			for _, e := range edges {
				if faultFree && isFault(e.rule) {
					afterFault = append(afterFault, e.to)
					continue
				}
				queue = append(queue, e.to)
				if faultFree {
					g.ordinary[e.rule] = true
				}
			}
		}
		if faultFree {
			g.faultFree, queue = len(g.visited), append(queue, afterFault...)
		}
	}
	return !out.NeedRoom
}

func (g *graph) add(state []uint64) int32 {
	n := g.states.Add(state)
	if n == len(g.edges) {
		g.edges = append(g.edges, nil)
	}
	return int32(n)
}

func (g *graph) edgesOf(out *model.Successors) []edge {
	words, size := g.program.Words(), g.program.PermSize()
	edges := make([]edge, len(out.Instances))
	for i, id := range out.Instances {
		images := out.Perms[i*size:][:size]
		rename := g.renamings[string(images)]
		if rename == nil {
			rename = &renaming{slices.Clone(images)}
			g.renamings[string(images)] = rename
		}
		edges[i] = edge{g.step(id), g.add(out.States[i*words:][:words]), rename}
		g.fires[edges[i].rule] = true
	}
	return edges
}

func (g *graph) step(id uint32) *step {
	s := g.steps[id]
	if s == nil {
		instance := g.program.Instance(id)
		s = &step{id, g.program.Tree.Rules[instance.Rule], instance.Args}
		g.steps[id] = s
	}
	return s
}

// each returns some states, until the context ends.
func (g *graph) each(states []int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for _, n := range states {
			if g.ctx.Err() != nil || !yield(n) {
				return
			}
		}
	}
}

// across returns a step of an edge's source as its target names it.
func (g *graph) across(e edge, s *step) *step {
	return g.step(g.program.MapInstance(s.id, e.rename.images))
}

func (g *graph) enabled(state int32, s *step) bool {
	return slices.ContainsFunc(g.edges[state], func(e edge) bool { return e.step == s })
}

// enabledBy returns the edges that become possible when e is taken from a state.
func (g *graph) enabledBy(state int32, e edge) []edge {
	fresh := slices.Clone(g.edges[e.to])
	for _, before := range g.edges[state] {
		old := g.across(e, before.step)
		fresh = slices.DeleteFunc(fresh, func(next edge) bool { return next.step == old })
	}
	return fresh
}

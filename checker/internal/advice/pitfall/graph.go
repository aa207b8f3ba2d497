package pitfall

import (
	"context"
	"iter"
	"slices"
	"sync"

	"lockcheck/checker/internal/search/store"
	"lockcheck/checker/naive"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// graph holds a sample of a model's canonical states, and the steps between them.
type graph struct {
	*code
	ctx        context.Context // once it ends, the results mean nothing
	program    *vm.Program
	machine    model.Machine
	successors model.Successors    // if they need room, the results mean nothing either
	probe      func() *naive.Probe // evaluates parts of rules
	states     *store.Index
	starts     int      // the first states are the start states
	edges      [][]edge // by state; nil until it is expanded

	visited   []int32 // the sample, the states that need no fault first
	faultFree int     // how many of them need none
	partial   bool    // the sample is not the whole graph
	// ordinary holds the rules that fire in a run without faults.
	ordinary map[*syntax.Rule]bool
	sites    map[*syntax.Rule][]site // where each rule is enabled, in the order of the sample
	changing variables               // see changes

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

// site is a state, and a step whose party is being followed through it.
type site struct {
	state int32
	*step
}

type renaming struct{ images []uint8 }

// sample expands states until it has about size edges, of which at most half need no fault.
func sample(ctx context.Context, c *code, p *vm.Program, ranks bool, size int) *graph {
	g := &graph{
		code: c, ctx: ctx, program: p, machine: p.NewMachine(), states: store.NewIndex(p.Words()),
		successors: model.Successors{WantPerms: true, CoverStmts: make([]bool, p.CoverStmts())},
		probe:      sync.OnceValue(func() *naive.Probe { return naive.NewProbe(p.Tree, ranks) }),
		ordinary:   map[*syntax.Rule]bool{}, sites: map[*syntax.Rule][]site{},
		steps: map[uint32]*step{}, renamings: map[string]*renaming{}, offsets: map[*syntax.Type]int{},
	}
	offset := 0
	for _, t := range p.PermTypes() {
		g.offsets[t] = offset
		offset += int(t.Size)
	}
	open, afterFault := &frontier{seen: map[uint64]int{}}, &frontier{seen: map[uint64]int{}}
	g.machine.Starts(&g.successors)
	for s := range slices.Chunk(g.successors.States, p.Words()) {
		open.push(0, g.add(s))
	}
	g.starts = g.states.Len()
	size -= g.visit(open, afterFault, size/2)
	g.faultFree = len(g.visited)
	g.visit(afterFault, afterFault, size)
	g.partial = open.size+afterFault.size > 0
	return g
}

// visit adds open states to the sample, and returns the number of their edges.
func (g *graph) visit(open, afterFault *frontier, size int) (added int) {
	for open.size > 0 && added < size && g.ctx.Err() == nil {
		n := open.pop()
		if g.edges[n] != nil {
			continue
		}
		edges := g.from(n)
		g.visited, added = append(g.visited, n), added+1+len(edges)
		for _, e := range edges {
			g.sites[e.rule] = append(g.sites[e.rule], site{n, e.step})
			if isFault(e.rule) || open == afterFault {
				afterFault.push(situation(edges, e), e.to)
				continue
			}
			g.ordinary[e.rule] = true
			open.push(situation(edges, e), e.to)
		}
	}
	return added
}

// situation hashes the rule of an edge with the others that its party could take instead.
func situation(edges []edge, e edge) uint64 {
	hash := uint64(e.rule.Index + 1)
	for _, other := range edges {
		if !isFault(other.rule) && sameParty(other.step, e.step) {
			hash = hash*1_000_003 + uint64(other.rule.Index+1)
		}
	}
	return hash
}

// frontier holds the states to expand, those after the rarest situation first. A small sample
// then reaches every step of a client, where a breadth-first one interleaves only the early steps.
type frontier struct {
	seen   map[uint64]int
	queues [][]int32 // by how often the situation had been seen
	size   int
}

func (f *frontier) push(situation uint64, state int32) {
	const common = 32
	rank := min(f.seen[situation], common)
	if f.seen[situation]++; rank == len(f.queues) {
		f.queues = append(f.queues, nil)
	}
	f.queues[rank], f.size = append(f.queues[rank], state), f.size+1
}

func (f *frontier) pop() (state int32) {
	rank := slices.IndexFunc(f.queues, func(q []int32) bool { return len(q) > 0 })
	state, f.queues[rank], f.size = f.queues[rank][0], f.queues[rank][1:], f.size-1
	return state
}

func (g *graph) add(state []uint64) int32 {
	n := g.states.Add(state)
	if n == len(g.edges) {
		g.edges = append(g.edges, nil)
	}
	return int32(n)
}

// from returns the edges of a state, which it expands if the sample has not.
func (g *graph) from(state int32) []edge {
	out := &g.successors
	if g.edges[state] != nil || out.NeedRoom {
		return g.edges[state]
	}
	out.Reset()
	if g.machine.Expand(g.states.State(int(state)), out); out.NeedRoom {
		return nil
	}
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
	}
	g.edges[state] = edges
	return edges
}

func (g *graph) step(id uint32) *step {
	s := g.steps[id]
	if s == nil {
		instance := g.program.Instance(id)
		s = &step{id, g.model.Rules[instance.Rule], instance.Args}
		g.steps[id] = s
	}
	return s
}

// after follows a site across an edge, which may rename its party.
func (g *graph) after(at site, e edge) site {
	return site{e.to, g.step(g.program.MapInstance(at.id, e.rename.images))}
}

// moves returns the edges of a site's party, each with the site that it leads to.
func (g *graph) moves(at site) iter.Seq2[edge, site] {
	return func(yield func(edge, site) bool) {
		for _, e := range g.from(at.state) {
			if sameParty(e.step, at.step) && !yield(e, g.after(at, e)) {
				return
			}
		}
	}
}

// can reports whether a site's party has a step of a matching rule.
func (g *graph) can(at site, matches func(*syntax.Rule) bool) bool {
	return slices.ContainsFunc(g.from(at.state), func(e edge) bool { return matches(e.rule) && sameParty(e.step, at.step) })
}

func (g *graph) enabled(at site) bool {
	return slices.ContainsFunc(g.from(at.state), func(e edge) bool { return e.step == at.step })
}

// around returns a site, and the nearest ones that its party reaches by the steps that follow accepts.
func (g *graph) around(start site, follow func(from site, e edge) bool) iter.Seq[site] {
	const nearest = 32
	return func(yield func(site) bool) {
		found := []site{start}
		for i := 0; i < min(len(found), nearest) && yield(found[i]); i++ {
			for e, next := range g.moves(found[i]) {
				if !slices.Contains(found, next) && follow(found[i], e) {
					found = append(found, next)
				}
			}
		}
	}
}

// sameParty reports whether two steps can concern one party: they do not name different
// clients, or different nodes.
func sameParty(a, b *step) bool {
	for i, q := range a.rule.Params {
		isFirst := slices.IndexFunc(a.rule.Params, func(p *syntax.Quantifier) bool { return sameType(p.Type, q.Type) }) == i
		j := slices.IndexFunc(b.rule.Params, func(p *syntax.Quantifier) bool { return sameType(p.Type, q.Type) })
		if isFirst && j >= 0 && !q.Type.Ordinal && a.args[i] != b.args[j] {
			return false
		}
	}
	return true
}

func sameType(a, b *syntax.Type) bool {
	return a == b || a != nil && b != nil && a.Kind == syntax.Range && b.Kind == syntax.Range && a.Lo == b.Lo && a.Hi == b.Hi && !a.Ordinal && !b.Ordinal
}

// few returns the first of some sites. The order of the sample makes them differ.
func few(sites []site) []site { return sites[:min(len(sites), maxTried)] }

// maxTried bounds how often a test tries one rule, or one rule with one fault.
const maxTried = 4

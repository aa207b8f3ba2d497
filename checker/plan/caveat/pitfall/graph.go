package pitfall

import (
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"sync"

	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// graph holds a sample of a model's canonical states, and the steps between them.
type graph struct {
	*code
	ctx        context.Context // once it ends, the results mean nothing
	program    *vm.Program
	machine    model.Machine
	successors model.Successors          // if they need room, the results mean nothing either
	probe      func() *interpreter.Probe // evaluates parts of rules
	states     *visited.Index
	starts     int      // the first states are the start states
	edges      [][]edge // by state, in the order of their rules; nil until it is expanded
	// landmarks are those of a state's edges that are faults or deliveries. A test that looks for one from
	// every rule must not go through all the others each time.
	landmarks [][]edge

	visited   []int32 // the sample, the states that need no fault first
	faultFree int     // how many of them need none
	partial   bool    // the sample is not the whole graph
	// ordinary holds the rules that fire in a run without faults.
	ordinary map[*syntax.Rule]bool
	sites    map[*syntax.Rule][]site // where each rule is enabled, in the order of the sample
	changing variables               // see changesWithoutFaults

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
	id    uint32
	rule  *syntax.Rule
	args  []int64
	party string // equal for steps that name the same parties
}

// A site is a state, and a step whose party is being followed through it. A party is whom the
// step's arguments name, usually a client. The step need not be enabled in the state.
type site struct {
	state int32
	*step
}

// A renaming says which party of an edge's target each party of its source has become. Symmetry
// reduction keeps one of all the states that differ only in such names.
type renaming struct{ images []uint8 }

// newGraph returns a graph without states.
func newGraph(ctx context.Context, c *code, p *vm.Program, ranks bool) *graph {
	g := &graph{
		code:       c,
		ctx:        ctx,
		program:    p,
		machine:    p.NewMachine(),
		successors: model.Successors{WantPerms: true, CoverStmts: make([]bool, p.CoverStmts())},
		probe:      sync.OnceValue(func() *interpreter.Probe { return interpreter.NewProbe(p.Tree, ranks) }),
		states:     visited.NewIndex(p.Words()),
		ordinary:   map[*syntax.Rule]bool{},
		sites:      map[*syntax.Rule][]site{},
		steps:      map[uint32]*step{},
		renamings:  map[string]*renaming{},
		offsets:    map[*syntax.Type]int{},
	}

	offset := 0
	for _, t := range p.PermTypes() {
		g.offsets[t] = offset
		offset += int(t.Size)
	}
	return g
}

// sample returns a graph with about size states and edges together. It spends up to half of them on
// runs without faults, which show how the lock normally works, and the rest on states after a fault.
func sample(ctx context.Context, c *code, p *vm.Program, ranks bool, size int) *graph {
	g := newGraph(ctx, c, p, ranks)
	faultFree := &frontier{seen: map[uint64]int{}}
	afterFault := &frontier{seen: map[uint64]int{}}

	g.machine.Starts(&g.successors)
	for state := range slices.Chunk(g.successors.States, p.Words()) {
		faultFree.push(0, g.add(state))
	}
	g.starts = g.states.Len()

	spent := g.visit(faultFree, afterFault, size/2)
	g.faultFree = len(g.visited)

	g.visit(afterFault, afterFault, size-spent)
	g.partial = faultFree.size+afterFault.size > 0
	return g
}

// visit moves states from pending into the sample, until it has added size states and edges together.
// Successors that need a fault go to afterFault, which may be pending itself.
func (g *graph) visit(pending, afterFault *frontier, size int) (added int) {
	for pending.size > 0 && added < size && g.ctx.Err() == nil {
		state := pending.pop()
		if g.edges[state] != nil { // it was queued more than once
			continue
		}
		edges := g.edgesFrom(state)
		g.visited = append(g.visited, state)
		added += 1 + len(edges)

		options := map[string]uint64{} // by party
		for _, e := range edges {
			if _, known := options[e.party]; !known {
				options[e.party] = hashOfOptions(edges, e.step)
			}
			situation := options[e.party]*hashFactor + uint64(e.rule.Index+1)

			g.sites[e.rule] = append(g.sites[e.rule], site{state, e.step})
			needsFault := isFault(e.rule) || pending == afterFault
			if needsFault {
				afterFault.push(situation, e.to)
			} else {
				g.ordinary[e.rule] = true
				pending.push(situation, e.to)
			}
		}
	}
	return added
}

// addRandomRuns adds the states of seeded runs without faults, which get deeper than the sample. It
// records no sites for them.
func (g *graph) addRandomRuns() {
	const runs, length = 4, 10_000
	random := rand.New(rand.NewPCG(1, 1))
	for run := range runs {
		state := int32(run % g.starts)
		for range length {
			ordinary := slices.DeleteFunc(slices.Clone(g.edgesFrom(state)), func(e edge) bool { return isFault(e.rule) })
			if len(ordinary) == 0 {
				break
			}
			state = ordinary[random.IntN(len(ordinary))].to
			g.visited = append(g.visited, state)
		}
	}
}

const hashFactor = 1_000_003

// hashOfOptions hashes the rules that the party of a step could take among some edges. With the step's own
// rule, that is its situation: the party's place in its program, by which a [frontier] finds rare steps.
func hashOfOptions(edges []edge, s *step) (hash uint64) {
	for _, other := range edges {
		if !isFault(other.rule) && sameParty(other.step, s) {
			hash = hash*hashFactor + uint64(other.rule.Index+1)
		}
	}
	return hash
}

// frontier holds the states to expand, those after the rarest situation first. A small sample
// then reaches every step of a client, where a breadth-first one interleaves only the early steps.
type frontier struct {
	seen   map[uint64]int // how often each situation has been pushed
	queues [][]int32      // by how often the situation had been seen
	size   int
}

// push queues a state that was reached in a situation. The more often that has been seen, the
// later the state is expanded.
func (f *frontier) push(situation uint64, state int32) {
	const common = 32 // from here on, all share the last queue
	rank := min(f.seen[situation], common)
	f.seen[situation]++

	if rank == len(f.queues) {
		f.queues = append(f.queues, nil)
	}
	f.queues[rank] = append(f.queues[rank], state)
	f.size++
}

// pop removes the oldest state among those of the rarest situations. The frontier must not be empty.
func (f *frontier) pop() int32 {
	rank := slices.IndexFunc(f.queues, func(q []int32) bool { return len(q) > 0 })
	state := f.queues[rank][0]
	f.queues[rank] = f.queues[rank][1:]
	f.size--
	return state
}

// add returns the number of a state, and stores it without edges if it is new.
func (g *graph) add(state []uint64) int32 {
	n := g.states.Add(state)
	if n == len(g.edges) {
		g.edges = append(g.edges, nil)
		g.landmarks = append(g.landmarks, nil)
	}
	return int32(n)
}

// edgesFrom returns the edges of a state, which it expands if the sample has not.
func (g *graph) edgesFrom(state int32) []edge {
	out := &g.successors
	if g.edges[state] != nil || out.NeedRoom {
		return g.edges[state]
	}

	out.Reset()
	g.machine.Expand(g.states.State(int(state)), out)
	if out.NeedRoom { // testSamples starts again with a wider program
		return nil
	}

	words := g.program.Words()
	permSize := g.program.PermSize()
	edges := make([]edge, len(out.Instances))
	for i, id := range out.Instances {
		edges[i] = edge{
			step:   g.step(id),
			to:     g.add(out.States[i*words:][:words]),
			rename: g.renaming(out.Perms[i*permSize:][:permSize]),
		}
		if rule := edges[i].rule; isFault(rule) || g.delivers(rule) {
			g.landmarks[state] = append(g.landmarks[state], edges[i])
		}
	}
	g.edges[state] = edges
	return edges
}

// renaming returns the one copy of a renaming that all edges share.
func (g *graph) renaming(images []uint8) *renaming {
	r := g.renamings[string(images)]
	if r == nil {
		r = &renaming{slices.Clone(images)}
		g.renamings[string(images)] = r
	}
	return r
}

// step returns the one step of a rule instance, so that steps can be compared as pointers.
func (g *graph) step(id uint32) *step {
	s := g.steps[id]
	if s == nil {
		instance := g.program.Instance(id)
		s = &step{id: id, rule: g.model.Rules[instance.Rule], args: instance.Args}
		for i, param := range s.rule.Params {
			s.party += fmt.Sprintf("%p=%d ", param.Type, s.args[i])
		}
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
		for _, e := range g.edgesFrom(at.state) {
			if sameParty(e.step, at.step) && !yield(e, g.after(at, e)) {
				return
			}
		}
	}
}

// can reports whether a site's party has a step of a matching rule.
func (g *graph) can(at site, matches func(*syntax.Rule) bool) bool {
	return slices.ContainsFunc(g.edgesFrom(at.state), func(e edge) bool { return matches(e.rule) && sameParty(e.step, at.step) })
}

// canTake reports whether a site's party has a step of a rule.
func (g *graph) canTake(at site, r *syntax.Rule) bool {
	return slices.ContainsFunc(ofRule(g.edgesFrom(at.state), r), func(e edge) bool { return sameParty(e.step, at.step) })
}

// enabled reports whether a site's own step can fire in its state.
func (g *graph) enabled(at site) bool {
	return slices.ContainsFunc(ofRule(g.edgesFrom(at.state), at.rule), func(e edge) bool { return e.step == at.step })
}

// ofRule returns those of a state's edges that belong to a rule.
func ofRule(edges []edge, r *syntax.Rule) []edge {
	byRule := func(e edge, index int) int { return e.rule.Index - index }
	from, _ := slices.BinarySearchFunc(edges, r.Index, byRule)
	to, _ := slices.BinarySearchFunc(edges, r.Index+1, byRule)
	return edges[from:to]
}

// landmarksAt returns the faults and deliveries of a site's party.
func (g *graph) landmarksAt(at site) iter.Seq[edge] {
	return func(yield func(edge) bool) {
		g.edgesFrom(at.state)
		for _, e := range g.landmarks[at.state] {
			if sameParty(e.step, at.step) && !yield(e) {
				return
			}
		}
	}
}

// deliveryAt returns the first delivery that a site's party can take, or nil.
func (g *graph) deliveryAt(at site) *syntax.Rule {
	for e := range g.landmarksAt(at) {
		if !isFault(e.rule) {
			return e.rule
		}
	}
	return nil
}

// reachable yields start, and then the nearest sites that its party reaches by the steps that
// follow accepts, in breadth-first order.
func (g *graph) reachable(start site, follow func(from site, e edge) bool) iter.Seq[site] {
	const maxSites = 32
	return func(yield func(site) bool) {
		queue := []site{start}
		for i := 0; i < min(len(queue), maxSites); i++ {
			at := queue[i]
			if !yield(at) {
				return
			}
			for e, next := range g.moves(at) {
				if !slices.Contains(queue, next) && follow(at, e) {
					queue = append(queue, next)
				}
			}
		}
	}
}

// sameParty reports whether two steps can concern one party: they do not name different clients,
// or different nodes. A step's party is its first argument of each type, other than a token.
func sameParty(a, b *step) bool {
	for i, param := range a.rule.Params {
		namesParty := !param.Type.Ordinal && firstParam(a.rule, param.Type) == i
		if !namesParty {
			continue
		}
		j := firstParam(b.rule, param.Type)
		if j >= 0 && a.args[i] != b.args[j] {
			return false
		}
	}
	return true
}

// firstParam returns the index of a rule's first parameter of type t, or -1.
func firstParam(r *syntax.Rule, t *syntax.Type) int {
	return slices.IndexFunc(r.Params, func(param *syntax.Quantifier) bool { return sameType(param.Type, t) })
}

// sameType reports whether two types, which may be nil, name the same parties. Equal ranges do,
// because a model may write 1..N in each ruleset.
func sameType(a, b *syntax.Type) bool {
	if a == b {
		return true
	}
	isPlainRange := func(t *syntax.Type) bool { return t != nil && t.Kind == syntax.Range && !t.Ordinal }
	return isPlainRange(a) && isPlainRange(b) && a.Lo == b.Lo && a.Hi == b.Hi
}

// few returns the first maxTried sites. They are varied, because a sample takes rare situations first.
func few(sites []site) []site { return sites[:min(len(sites), maxTried)] }

// maxTried bounds how often a test tries one rule, or one rule with one fault.
const maxTried = 4

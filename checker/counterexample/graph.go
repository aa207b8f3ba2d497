// Package counterexample reconstructs shortest violating paths from the levels
// of a search, without parent pointers.
//
// A backward pass starts at the shallowest violations and keeps, in each level,
// the states with a step into the next layer. Each state records its cheapest
// continuation per actor. Forward passes over that graph pick the best path
// (path.go), count all paths (count.go) or list them in order (enumerate.go).
package counterexample

import (
	"math"
	"slices"

	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// cost orders paths by their faults, then by their switches of actor.
type cost uint64

const (
	oneFault  cost = 1 << 32
	oneSwitch cost = 1
	infinite  cost = math.MaxUint64
)

// actor is who takes a step: a value of a scalarset type, or the environment.
type actor int32

const (
	environment actor = -1
	noActor     actor = -2 // before the first step
	typeShift         = 20 // an actor is type<<typeShift + value
)

// move is the cheapest continuation from a state that starts with a given
// actor.
type move struct {
	actor actor
	cost  cost
}

// layer is one level of the graph.
type layer struct {
	states *visited.Index
	moves  [][]move // by number; empty where the run ends
}

func newLayer(w int, found []layerState) *layer {
	p := &layer{states: visited.NewIndex(w), moves: make([][]move, len(found))}
	for _, f := range found {
		p.moves[p.states.Add(f.state)] = f.moves
	}
	return p
}

// layerState is a state of a layer, as a worker finds it.
type layerState struct {
	state []uint64
	moves []move
}

// cost returns the cheapest continuation from s after a step by last. ok
// is false when s is on no shortest violating run.
func (p *layer) cost(s []uint64, last actor) (c cost, ok bool) {
	i, ok := p.states.Lookup(s)
	if !ok {
		return 0, false
	}
	if len(p.moves[i]) == 0 {
		return 0, true
	}
	c = infinite
	for _, m := range p.moves[i] {
		c = min(c, m.cost+switchCost(last, m.actor))
	}
	return c, true
}

func switchCost(last, next actor) cost {
	if last == next || last == noActor {
		return 0
	}
	return oneSwitch
}

// Config is the input of [Build].
type Config struct {
	*bfs.Result
	Liveness *liveness.Analysis // needed for liveness rows only
	Tree     *syntax.Model      // optional
	Ranks    bool
	Progress func(level int)
}

// Graph contains all shortest paths to a violation of one property.
type Graph struct {
	Config
	row    int
	depth  int
	actors []ruleActor
	layers []*layer // by level, 0 to depth
}

// Inconsistency is an error that reveals a bug in the checker.
type Inconsistency string

func (e Inconsistency) Error() string { return string(e) }

// ruleActor says where a rule's actor is found, and whether the rule is a fault.
type ruleActor struct {
	arg    int  // -1: the environment
	typ    int  // numbers the actor types
	offset int  // in a permutation, -1: not permuted
	fault  cost // of a step by the rule
}

// newRuleActors numbers the actor types. Without a tree, permuted types are
// told apart by their offset and all others count as one.
func newRuleActors(sys model.System, tree *syntax.Model) []ruleActor {
	var types []*syntax.Type
	var actors []ruleActor
	for i, r := range sys.Rules() {
		a := ruleActor{arg: r.Actor, typ: r.ActorOffset + 1, offset: r.ActorOffset}
		if r.Fault {
			a.fault = oneFault
		}
		if tree != nil && r.Actor >= 0 {
			t := tree.Rules[i].Params[r.Actor].Type
			a.typ = slices.Index(types, t)
			if a.typ < 0 {
				a.typ = len(types)
				types = append(types, t)
			}
		}
		actors = append(actors, a)
	}
	return actors
}

// step returns an instance's actor in the frames of the source and of the
// successor, and its cost as a fault. perm is nil if the frames are the same.
func (g *Graph) step(id uint32, perm []uint8) (here, there actor, fault cost) {
	inst := g.System.Instance(id)
	a := g.actors[inst.Rule]
	if a.arg < 0 {
		return environment, environment, a.fault
	}
	v := inst.Args[a.arg]
	here = actor(a.typ<<typeShift) + actor(v)
	if a.offset < 0 || len(perm) == 0 {
		return here, here, a.fault
	}
	return here, actor(a.typ<<typeShift) + actor(perm[a.offset+int(v)]), a.fault
}

// Build constructs the graph for a violated row of the property table.
func Build(cfg Config, row int) (*Graph, error) {
	g := &Graph{Config: cfg, row: row, depth: cfg.Found.Violated[row], actors: newRuleActors(cfg.System, cfg.Tree)}
	g.layers = make([]*layer, g.depth+1)
	var err error
	g.layers[g.depth], err = g.layer(g.depth, nil, g.violating)
	for d := g.depth - 1; d >= 0 && err == nil; d-- {
		g.layers[d], err = g.layer(d, g.candidates(d), g.predecessors)
	}
	return g, err
}

// layer collects the states of a level that pick takes.
func (g *Graph) layer(d int, candidates preselection, pick picker) (*layer, error) {
	if d >= g.Store.Levels() {
		return newLayer(g.Words, nil), nil
	}
	found := make([][]layerState, len(g.Workers))
	err := g.Run(g.Store.Chunks(d), nil, func(w *bfs.Worker, chunk int) error {
		all, err := g.Store.Read(w.ID, d, chunk)
		if err != nil {
			return err
		}
		if candidates != nil {
			all = candidates(w, all)
		}
		return pick(w, all, d, func(st []uint64, moves []move) {
			found[w.ID] = append(found[w.ID], layerState{slices.Clone(st), moves})
		})
	})
	g.Progress(d)
	return newLayer(g.Words, slices.Concat(found...)), err
}

// picker calls take for the states of a chunk that belong to the graph.
type picker func(w *bfs.Worker, all []uint64, level int, take func(st []uint64, moves []move)) error

// violating picks the states that violate the property.
func (g *Graph) violating(w *bfs.Worker, all []uint64, _ int, take func(st []uint64, moves []move)) error {
	if g.Table.Rows[g.row].Kind == property.Liveness {
		stuck, err := g.Liveness.Stuck(w, g.row, all)
		for n, is := range stuck {
			if is {
				take(all[n*g.Words:(n+1)*g.Words], nil)
			}
		}
		return err
	}
	for st := range slices.Chunk(all, g.Words) {
		if g.violates(w, st) {
			take(st, nil)
		}
	}
	return nil
}

// violates reports whether a state violates a safety property.
func (g *Graph) violates(w *bfs.Worker, st []uint64) bool {
	c := &g.Table.Rows[g.row]
	switch c.Kind {
	case property.Invariant:
		return !c.Holds(w.Evaluate(st))
	case property.Deadlock:
		return w.Deadlocked(st, w.Successors(st))
	}
	if slices.ContainsFunc(w.Evaluate(st).Failures, func(f murphi.Failure) bool { return g.Table.FailureRow(&f) == g.row }) {
		return true
	}
	w.Successors(st)
	return slices.ContainsFunc(w.Scratch.Failures, func(f model.InstanceFailure) bool {
		return f.InGuard && g.Table.FailureRow(&f.Failure) == g.row
	})
}

// endsPath reports whether a failed instance of a state at depth d ends a run.
func (g *Graph) endsPath(f *model.InstanceFailure, d int) bool {
	return d == g.depth-1 && !f.InGuard && g.Table.FailureRow(&f.Failure) == g.row
}

// predecessors picks the states with a step into the next layer, or with a
// failing step that violates the property.
func (g *Graph) predecessors(w *bfs.Worker, all []uint64, d int, take func(st []uint64, moves []move)) error {
	next := g.layers[d+1]
	for st := range slices.Chunk(all, g.Words) {
		w.Successors(st)
		if !g.leadsTo(&w.Scratch, next, d) {
			continue
		}
		w.Scratch.WantPerms = true
		w.Successors(st)
		w.Scratch.WantPerms = false
		var moves []move
		g.edges(&w.Scratch, next, d, func(_ int, _ uint32, who actor, c cost) {
			for i := range moves {
				if moves[i].actor == who {
					moves[i].cost = min(moves[i].cost, c)
					return
				}
			}
			moves = append(moves, move{who, c})
		})
		take(st, moves)
	}
	return nil
}

// leadsTo is a cheap test that avoids computing permutations for most states.
func (g *Graph) leadsTo(out *model.Successors, next *layer, d int) bool {
	for i := range out.Failures {
		if g.endsPath(&out.Failures[i], d) {
			return true
		}
	}
	for t := range slices.Chunk(out.States, g.Words) {
		if _, ok := next.states.Lookup(t); ok {
			return true
		}
	}
	return false
}

// edges calls f for each step in out that stays in the graph, with the cost of
// the cheapest path that starts with it. i is the index of the successor, or -1
// if the step fails.
func (g *Graph) edges(out *model.Successors, next *layer, d int, f func(i int, id uint32, who actor, c cost)) {
	size := g.System.PermSize()
	for i, id := range out.Instances {
		t := out.States[i*g.Words : (i+1)*g.Words]
		if _, ok := next.states.Lookup(t); !ok {
			continue
		}
		here, there, fault := g.step(id, out.Perms[i*size:(i+1)*size])
		c, _ := next.cost(t, there)
		f(i, id, here, fault+c)
	}
	for i := range out.Failures {
		if fail := &out.Failures[i]; g.endsPath(fail, d) {
			here, _, fault := g.step(fail.Instance, nil)
			f(-1, fail.Instance, here, fault)
		}
	}
}

package timed

import (
	"cmp"
	"slices"

	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/model"
)

// builder is one worker's scratch space for expanding nodes and linking edges.
type builder struct {
	g       *Graph
	machine model.Machine
	out     model.Successors
	ev      model.Evaluation
	table   *property.Table

	conditional     []int32 // the clocks with a `while`
	tracked, urgent clockSet
	verdicts        int // how many of ev.Values belong to properties

	steps, links, timers, findings numbers
	clockOf                        map[uint32]int32   // by instance
	renamed                        map[string][]int32 // by permutation: the new number of each clock

	free                         []edge // nodes take their edges from here
	taken                        []taken
	enabled, running             clockSet
	states                       []uint64
	targets                      successors // of the nodes at hand, before they are looked up
	key                          key
	clocks, keep, covers, failed []int32
}

// taken is an enabled instance of the node at hand.
type taken struct {
	instance   uint32
	clock, row int32
	successor  int32 // index in the machine's output, or -1
}

func newBuilder(g *Graph, m model.Machine) *builder {
	newSet := func() clockSet { return make(clockSet, g.running.width, g.running.width+8) } // padded against false sharing
	covers := g.sys.CoverStmts()
	b := &builder{
		g: g, machine: m, enabled: newSet(), running: newSet(), tracked: newSet(), urgent: newSet(),
		out:   model.Successors{WantPerms: true, WantCoverings: true, CoverStmts: make([]bool, covers, covers+64)},
		steps: numbers{}, links: numbers{}, timers: numbers{}, findings: numbers{},
		table:   property.NewTable(g.sys, g.opt.Tree, false),
		clockOf: map[uint32]int32{}, renamed: map[string][]int32{},
	}
	for i, c := range g.clocks {
		switch g.kinds[c.Rule] {
		case trackedDelay:
			b.tracked.add(int32(i))
		case zeroDelay:
			b.urgent.add(int32(i))
		}
		if c.Condition >= 0 && g.kinds[c.Rule] == freeDelay {
			b.ev.Settle(c.Condition)
		} else if c.Condition >= 0 {
			b.conditional = append(b.conditional, int32(i))
		}
	}
	for _, p := range g.sys.Properties() {
		b.verdicts += p.Instances
	}
	return b
}

// expand fills in some nodes. The edges to states that are not in the graph yet go to found.
func (b *builder) expand(nodes []int32, found *successors) error {
	b.targets.reset()
	if inspector, ok := b.machine.(model.Inspector); ok && len(nodes) >= min(bfs.MinBatch, b.g.batch) {
		b.states = b.states[:0]
		for _, n := range nodes {
			b.states = append(b.states, b.g.states.rows.row(n)...)
		}
		inspector.InspectEach(b.states, &b.out, &b.ev, func(i int) { b.fill(nodes[i], found) })
	} else {
		for _, n := range nodes {
			b.out.Reset()
			b.out.TopBit = false
			b.machine.Expand(b.g.states.rows.row(n), &b.out)
			b.machine.Evaluate(b.g.states.rows.row(n), &b.ev)
			b.fill(n, found)
		}
	}
	if b.out.NeedRoom {
		return errNeedRoom
	}
	b.lookUp(found)
	return nil
}

// lookUp sets the edges to b.targets that are in the graph, and moves the others to found.
func (b *builder) lookUp(found *successors) {
	table := &b.g.states
	table.preload(b.targets.hashes)
	for i, e := range b.targets.edges {
		state, hash := b.targets.state(i, table.rows.width), b.targets.hashes[i]
		e.to, _ = table.find(state, hash)
		if e.to < 0 {
			found.add(state, hash, e)
		}
	}
}

// fill fills in the node that the machine has just expanded and evaluated.
func (b *builder) fill(n int32, found *successors) {
	g := b.g
	out := &b.out
	running := clockSet(b.g.running.row(n))
	x := b.g.node(n)
	b.table.MustMatch(&b.ev) // findings are cached, so the evaluator sees few evaluations
	b.listTaken()
	x.timers = b.timersOf(running)
	x.findings = b.findingsOf()
	x.edges = b.allocate(len(b.taken))
	words, size := g.states.rows.width, len(out.Perms)/max(len(out.Instances), 1)
	for i, t := range b.taken {
		e := &x.edges[i]
		if t.successor < 0 {
			*e = edge{-1, b.stepOf(t, running, nil), unlinked}
			continue
		}
		next := out.States[int(t.successor)*words:][:words]
		*e = edge{-1, b.stepOf(t, running, out.Perms[int(t.successor)*size:][:size]), unlinked}
		b.targets.add(next, hashState(next), e)
	}
	found.counted += int64(len(x.edges))
}

// listTaken lists the instances with a successor, then those whose effect fails, then
// those that an assume drops after they covered something. It fills b.enabled and b.failed.
func (b *builder) listTaken() {
	b.taken, b.failed = b.taken[:0], b.failed[:0]
	for i, id := range b.out.Instances {
		b.take(id, -1, int32(i))
	}
	if !slices.IsSorted(b.out.Instances) {
		slices.SortFunc(b.taken, func(x, y taken) int { return cmp.Compare(x.instance, y.instance) })
	}
	for i := range b.out.Failures {
		f := &b.out.Failures[i]
		if row := int32(b.g.judge.Failure(&f.Failure)); f.InGuard {
			b.failed = append(b.failed, row)
		} else {
			b.take(f.Instance, row, -1)
		}
	}
	clear(b.enabled)
	for _, t := range b.taken {
		if t.clock >= 0 {
			b.enabled.add(t.clock)
		}
	}
	for _, c := range b.out.Coverings {
		if !slices.ContainsFunc(b.taken, func(t taken) bool { return t.instance == c.Instance }) {
			b.take(c.Instance, -1, -1)
		}
	}
}

func (b *builder) take(instance uint32, row, successor int32) {
	clock, ok := b.clockOf[instance]
	if !ok {
		clock = int32(b.g.sys.ClockOf(instance))
		b.clockOf[instance] = clock
	}
	b.taken = append(b.taken, taken{instance, clock, row, successor})
}

// allocate returns n edges, and never nil.
func (b *builder) allocate(n int) []edge {
	if len(b.free) <= n {
		b.free = make([]edge, max(n, 2048))
	}
	edges := b.free[:n:n]
	b.free = b.free[n:]
	return edges
}

// timersOf fills b.running and its tracked part for the node at hand, and numbers its timers.
func (b *builder) timersOf(tracked clockSet) int32 {
	g := b.g
	copy(b.running, b.enabled)
	for _, c := range b.conditional {
		b.running.set(c, b.ev.Values[g.clocks[c].Condition])
	}
	urgent := false
	for i, running := range b.running {
		tracked[i], urgent = running&b.tracked[i], urgent || running&b.enabled[i]&b.urgent[i] != 0
	}
	b.clocks, b.key = tracked.members(b.clocks[:0]), append(b.key[:0], bit(urgent))
	for _, c := range b.clocks {
		b.key = b.key.with(int32(2*g.clocks[c].Rule) + int32(bit(b.enabled.has(c))))
	}
	return g.timers.number(b.timers, b.key, func() timers {
		var list []timer
		for _, c := range b.clocks {
			list = append(list, timer{int32(g.clocks[c].Rule), b.enabled.has(c)})
		}
		return timers{list, urgent}
	})
}

func bit(set bool) byte {
	if set {
		return 1
	}
	return 0
}

// findingsOf numbers the findings of the state that was just evaluated.
func (b *builder) findingsOf() int32 {
	evaluator := b.g.judge
	for i := range b.ev.Failures {
		b.failed = append(b.failed, int32(evaluator.Failure(&b.ev.Failures[i])))
	}
	b.covers = b.covers[:0]
	for _, c := range b.out.GuardCovers {
		b.covers = append(b.covers, int32(evaluator.Statement(c)))
	}
	k := append(b.key[:0].withList(b.failed).withList(b.covers), bit(b.out.TopBit))
	for i, v := range b.ev.Values[:b.verdicts] {
		if i%8 == 0 {
			k = append(k, 0)
		}
		k[len(k)-1] |= bit(v) << (i % 8)
	}
	b.key = k
	return b.g.findings.number(b.findings, k, func() findings {
		f := findings{broken: slices.Clone(b.failed), guardCovers: slices.Clone(b.covers), topBit: b.out.TopBit}
		broken, reached := evaluator.State(&b.ev)
		for _, row := range broken {
			f.broken = append(f.broken, int32(row))
		}
		for _, c := range reached {
			f.reached = append(f.reached, int32(c))
		}
		return f
	})
}

// stepOf numbers a step of the node at hand.
func (b *builder) stepOf(t taken, running clockSet, perm []uint8) int32 {
	g := b.g
	at := running.index(t.clock)
	runs := t.clock >= 0 && b.running.has(t.clock)
	b.covers = b.covers[:0]
	for _, c := range b.out.Coverings {
		if c.Instance == t.instance {
			b.covers = append(b.covers, int32(g.judge.Statement(c.Statement)))
		}
	}
	b.key = append(append(b.key[:0], bit(runs)).with(int32(t.instance)).with(t.row).with(at).withList(b.covers), perm...)
	return g.steps.number(b.steps, b.key, func() step {
		rule, restarts := g.sys.Instance(t.instance).Rule, g.sys.Restarts(nil, t.instance)
		if t.clock >= 0 {
			restarts = append(restarts, int(t.clock))
		}
		return step{
			instance: t.instance, rule: int32(rule), row: t.row, at: at, runs: runs, fault: g.rules[rule].Fault,
			covers: slices.Clone(b.covers), perm: slices.Clone(perm), restarts: restarts,
		}
	})
}

// link finds which clocks go on running over an edge between expanded nodes.
func (b *builder) link(e outgoing) {
	g := b.g
	st := g.stepOf(e.edge)
	from := g.node(e.from).timers
	to := g.node(e.to).timers
	b.keep = b.keep[:0]
	for range g.timers.values[to].list {
		b.keep = append(b.keep, -1)
	}
	names, target := b.rename(st.perm), clockSet(g.running.row(e.to))
	b.clocks = clockSet(g.running.row(e.from)).members(b.clocks[:0])
	for i, c := range b.clocks {
		if at := target.index(names[c]); at >= 0 && !slices.Contains(st.restarts, int(c)) {
			b.keep[at] = int32(i)
		}
	}
	b.key = b.key[:0].with(from).with(to).with(st.at).withList(b.keep)
	e.link = g.links.number(b.links, b.key, func() link { return link{from, to, st.at, slices.Clone(b.keep)} })
}

// rename returns the new number of each clock under a permutation.
func (b *builder) rename(perm []uint8) []int32 {
	names, ok := b.renamed[string(perm)]
	if !ok {
		for c := range b.g.clocks {
			if len(perm) > 0 {
				c = b.g.sys.MapClock(c, perm)
			}
			names = append(names, int32(c))
		}
		b.renamed[string(perm)] = names
	}
	return names
}

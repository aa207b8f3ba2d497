package fair

import "slices"

// Lasso is an infinite run: a stem, then a loop that repeats forever. If the loop
// is empty, the run stays in a state where no action is enabled.
type Lasso struct {
	Start      uint32
	Stem, Loop []uint32 // rule instances
}

// Always is the trigger that holds in every state.
const Always = -1

// Lasso returns a fair run in which one property instance, the trigger, holds at
// some point and another, the goal, never holds from there on. It returns nil if
// there is none. The stem is a shortest one; the loop need not be.
func (g *Graph) Lasso(trigger, goal int) *Lasso {
	width := len(g.values) / g.states()
	holds := func(s int32, property int) bool { return property == Always || g.values[int(s)*width+property] }
	component := g.fairComponents(func(s int32) bool { return holds(s, goal) })

	// A node is a state and, in its lowest bit, whether a trigger awaits its goal.
	stem := g.path(g.starts, func(from int32, e edge) (int32, bool) {
		if !holds(e.to, goal) && (from&1 != 0 || holds(e.to, trigger)) {
			return e.to<<1 | 1, component[e.to] > 0
		}
		return e.to << 1, false
	})
	if stem == nil {
		return nil
	}
	return &Lasso{stem[0].instance, instances(stem[1:]), instances(g.loop(stem[len(stem)-1].to, component))}
}

// loop returns a fair cycle through a state of a fair component.
func (g *Graph) loop(entry int32, component []int32) []edge {
	var loop []edge
	for at, owed := entry, g.enabled(entry); len(owed) > 0 || at != entry; {
		leg := g.path(g.from(at), func(_ int32, e edge) (int32, bool) {
			switch {
			case component[e.to] != component[entry]:
				return blocked, false
			case len(owed) == 0:
				return e.to << 1, e.to == entry
			}
			return e.to << 1, slices.ContainsFunc(owed, func(action int32) bool { return g.settles(e, action) })
		})
		last := leg[len(leg)-1]
		loop, at, owed = append(loop, leg...), last.to, g.settle(owed, last)
	}
	return loop
}

// enabled returns the actions that are enabled in s, possibly with repeats.
func (g *Graph) enabled(s int32) []int32 {
	var actions []int32
	for _, e := range g.from(s) {
		if e.action != NoAction {
			actions = append(actions, e.action)
		}
	}
	return actions
}

// settles reports whether a cycle through e is fair to an action.
func (g *Graph) settles(e edge, action int32) bool {
	return e.action == action || !slices.ContainsFunc(g.from(e.to), func(next edge) bool { return next.action == action })
}

// settle removes the actions that e settles.
func (g *Graph) settle(owed []int32, e edge) []int32 {
	return slices.DeleteFunc(owed, func(action int32) bool { return g.settles(e, action) })
}

const blocked = -1

// path returns a shortest path that begins with one of the first edges, or nil.
// It searches nodes, which are states shifted left to make room for a flag. follow
// returns the node that an edge leads to, or blocked, and whether the path ends there.
func (g *Graph) path(first []edge, follow func(from int32, e edge) (node int32, found bool)) []edge {
	type visit struct {
		node, parent int32
		via          edge
	}
	seen, queue := make([]bool, 2*g.states()), []visit{{}}
	for i := int32(0); int(i) < len(queue); i++ {
		edges := first
		if i > 0 {
			edges = g.from(queue[i].via.to)
		}
		for _, e := range edges {
			node, found := follow(queue[i].node, e)
			if found {
				path := []edge{e}
				for ; i > 0; i = queue[i].parent {
					path = append(path, queue[i].via)
				}
				slices.Reverse(path)
				return path
			}
			if node != blocked && !seen[node] {
				seen[node], queue = true, append(queue, visit{node, i, e})
			}
		}
	}
	return nil
}

func instances(path []edge) []uint32 {
	ids := make([]uint32, len(path))
	for i, e := range path {
		ids[i] = e.instance
	}
	return ids
}

package fair

// The component numbers of states that are in no fair component.
const (
	unassigned = 0
	unfair     = -1
)

// fairComponents numbers, from 1, the fair components among the states that are
// not excluded. It is Tarjan's algorithm with an explicit stack.
func (g *Graph) fairComponents(excluded func(int32) bool) []int32 {
	type frame struct {
		state, low int32
		edges      []edge
	}
	component := make([]int32, g.states())
	position := make([]int32, g.states()) // in open, from 1; 0 if not visited
	var open []int32
	var calls []frame
	enter := func(s int32) {
		open = append(open, s)
		position[s] = int32(len(open))
		calls = append(calls, frame{s, position[s], g.from(s)})
	}
	for root := range int32(g.states()) {
		if position[root] == 0 && !excluded(root) {
			enter(root)
		}
		for len(calls) > 0 {
			f := &calls[len(calls)-1]
			if len(f.edges) > 0 {
				next := f.edges[0].to
				switch f.edges = f.edges[1:]; {
				case excluded(next):
				case position[next] == 0:
					enter(next)
				case component[next] == unassigned:
					f.low = min(f.low, position[next])
				}
				continue
			}
			if calls = calls[:len(calls)-1]; f.low < position[f.state] {
				caller := &calls[len(calls)-1]
				caller.low = min(caller.low, f.low)
				continue
			}
			g.classify(open[f.low-1:], component)
			open = open[:f.low-1]
		}
	}
	return component
}

// classify numbers a strongly connected component if it is fair. A single state
// without actions is: a run may stay there forever.
func (g *Graph) classify(states, component []int32) {
	number := states[0] + 1
	for _, s := range states {
		component[s] = number
	}
	owed := g.enabled(states[0])
	for _, s := range states {
		for _, e := range g.from(s) {
			if component[e.to] == number {
				owed = g.settle(owed, e)
			}
		}
	}
	if len(owed) > 0 {
		for _, s := range states {
			component[s] = unfair
		}
	}
}

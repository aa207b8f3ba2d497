package oracle

import (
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

// Explore visits every state of m, up to a limit. It reports false if there
// are more.
func Explore(m *syntax.Model, opt Options, limit int) (*Graph, bool) {
	s := &search{Machine: interpreter.NewMachine(m, opt.Ranks), opt: opt, found: map[string]int{}, orbits: map[string]bool{}}
	s.open()
	s.orbit = s.orbitKey()
	s.start()
	p := interpreter.NewPrinter(s.Machine, nil)
	g := &Graph{}
	place := map[string]int{} // in g.States, by orbit
	var first []int           // the state in s of each in g
	for level := 0; level < len(s.levels); level++ {
		for _, i := range s.levels[level] {
			if !s.states[i].first {
				continue
			}
			if len(first) == limit {
				return nil, false
			}
			place[s.orbit(s.states[i].cells)] = len(first)
			first = append(first, i)
			g.States = append(g.States, GraphState{
				State: p.State(s.states[i].cells), Level: level,
				Start: s.states[i].start != nil, Violates: s.violates(s.states[i].cells),
			})
			s.expand(i)
		}
	}
	for from, i := range first {
		st := s.states[i]
		for _, a := range st.steps {
			to := place[s.orbit(s.states[a.to].cells)]
			g.Edges = append(g.Edges, GraphEdge{from, to, p.Bare(a.Step, st.cells)})
		}
	}
	return g, true
}

// violates returns the invariants that are false in a state.
func (s *search) violates(cells []interpreter.Cell) []string {
	var titles []string
	for _, c := range s.claims {
		if c.property == nil || c.property.Prop != syntax.Invariant {
			continue
		}
		for _, args := range s.Instances(c.property, cells) {
			if holds, early := s.Property(c.property, args, cells, s.Look(cells)); !holds && early == nil {
				titles = append(titles, c.Name)
				break
			}
		}
	}
	return titles
}

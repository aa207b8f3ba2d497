package interpreter

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// A StuckRun is a run that the delays allow, and after which no reliable steps reach some goal.
type StuckRun struct {
	Start int // as [StartStep] takes it
	Steps []Step
}

// RunToStuck searches the timed model for a [StuckRun]. It returns nil if it finds none within the limits.
//
// A step is taken when some clock reaches a bound, or right after another step. So every run that it
// finds is possible, but it can miss one.
func (r Recovery) RunToStuck(ranks bool) *StuckRun {
	s, property := r.newSearch(ranks, func(*syntax.Rule) bool { return true })
	if s == nil {
		return nil
	}

	var arrivals []arrival // by index in s.level
	var goals []*reliableGoal
	for i, start := range s.start() {
		if start.node == nil {
			continue
		}
		if goals == nil {
			goals = s.reliableGoals(property, start.node, r.MaxStates)
		}
		s.visit(s.encode(s.place(start.node), func(int) uint32 { return 0 }))
		arrivals = s.arrive(arrivals, arrival{from: -1, start: i})
	}

	for next := 0; next < len(s.level) && !r.isExceeded(s); next++ {
		state := s.level[next]
		p := s.placeOf(state)
		if slices.ContainsFunc(goals, func(g *reliableGoal) bool { return g.isOutOfReach(p.node) }) {
			return runTo(arrivals, next)
		}
		for i := range p.moves {
			s.take(state, &p.moves[i])
			arrivals = s.arrive(arrivals, arrival{from: next, step: &p.node.tries[p.moves[i].try].Step})
		}
		s.waitForBound(state)
		arrivals = s.arrive(arrivals, arrival{from: next})
	}
	return nil
}

// An arrival says how a search first came to a timed state.
type arrival struct {
	from  int   // the index of the state before, or -1 for a start state
	start int   // which start state it is
	step  *Step // nil if only time has passed
}

// arrive records how the search came to its last state, if that is new.
func (s *tickSearch) arrive(arrivals []arrival, by arrival) []arrival {
	if len(arrivals) < len(s.level) {
		return append(arrivals, by)
	}
	return arrivals
}

func runTo(arrivals []arrival, end int) *StuckRun {
	var steps []Step
	at := arrivals[end]
	for ; at.from >= 0; at = arrivals[at.from] {
		if at.step != nil {
			steps = append(steps, *at.step)
		}
	}
	slices.Reverse(steps)
	return &StuckRun{Start: at.start, Steps: steps}
}

// A reliableGoal is an instance of a liveness property, with the states that are known to reach it.
type reliableGoal struct {
	graph     *timedGraph
	property  *syntax.Rule
	args      []int64
	reaches   map[*timedNode]bool
	maxStates int // of the graph
}

func (g *timedGraph) reliableGoals(property *syntax.Rule, start *timedNode, maxStates int) (goals []*reliableGoal) {
	for _, args := range g.instances(property, start.cells) {
		goals = append(goals, &reliableGoal{g, property, args, map[*timedNode]bool{}, maxStates})
	}
	return goals
}

// isOutOfReach reports whether no reliable steps lead from a state to the goal, whatever their delays. It
// reports false if that is undecided.
func (g *reliableGoal) isOutOfReach(from *timedNode) bool {
	before := map[*timedNode]*timedNode{from: nil}
	for open := []*timedNode{from}; len(open) > 0; open = open[1:] {
		n := open[0]
		if g.reaches[n] || g.graph.meets(g.property, g.args, n.cells) {
			for ; n != nil; n = before[n] {
				g.reaches[n] = true
			}
			return false
		}
		if len(g.graph.found) > g.maxStates {
			return false
		}

		for i, t := range n.tries {
			if !g.graph.model.Rules[t.Rule].Reliable() {
				continue
			}
			to := g.graph.effect(n, i).to
			if _, isKnown := before[to]; to != nil && !isKnown {
				before[to] = n
				open = append(open, to)
			}
		}
	}
	return true
}

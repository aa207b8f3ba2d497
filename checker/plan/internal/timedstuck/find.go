package timedstuck

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/ticks"
	"lockcheck/model/murphi/syntax"
)

// A Path is a run that the delays allow, and after which no reliable steps reach some goal.
type Path struct {
	Start int // as [interpreter.StartStep] takes it
	Steps []interpreter.Step
}

// RunToStuck searches the timed model for a [Path]. It returns nil if it finds none, and is then decided
// unless it has reached its limits.
//
// A step is taken when some clock reaches a bound, or right after another step. So it can miss a run.
// Its bounds are rounded outwards to milliseconds, so isPossible must confirm the first run to each state.
func (r Recovery) RunToStuck(ranks bool, isPossible func(*Path) bool) (_ *Path, isDecided bool) {
	s, property := r.newSearch(ranks, func(*syntax.Rule) bool { return true })
	if s == nil {
		return nil, false
	}

	var arrivals []arrival // by index in s.Queue
	var goals []*reliableGoal
	for i, start := range s.Starts() {
		if start.Node == nil {
			continue
		}
		if goals == nil {
			goals = reliableGoals(s.Graph, property, start.Node, r.MaxStates)
		}
		s.Begin(start.Node)
		arrivals = arrive(s, arrivals, arrival{from: -1, start: i})
	}

	isTested := map[*ticks.Node]bool{}
	for next := 0; next < len(s.Queue) && !r.isExceeded(s); next++ {
		state := s.Queue[next]
		node := s.NodeOf(state)
		if !isTested[node] && slices.ContainsFunc(goals, func(g *reliableGoal) bool { return g.isOutOfReach(node) }) {
			if run := runTo(arrivals, next); isPossible(run) {
				return run, true
			}
		}
		isTested[node] = true
		for move := range s.Moves(state) {
			s.Take(state, move)
			arrivals = arrive(s, arrivals, arrival{from: next, step: &move.Step})
		}
		s.WaitForBound(state)
		arrivals = arrive(s, arrivals, arrival{from: next})
	}
	return nil, !r.isExceeded(s)
}

// An arrival says how a search first came to a timed state.
type arrival struct {
	from  int               // the index of the state before, or -1 for a start state
	start int               // which start state it is
	step  *interpreter.Step // nil if only time has passed
}

// arrive records how the search came to its last state, if that is new.
func arrive(s *ticks.Space, arrivals []arrival, by arrival) []arrival {
	if len(arrivals) < len(s.Queue) {
		return append(arrivals, by)
	}
	return arrivals
}

func runTo(arrivals []arrival, end int) *Path {
	var steps []interpreter.Step
	at := arrivals[end]
	for ; at.from >= 0; at = arrivals[at.from] {
		if at.step != nil {
			steps = append(steps, *at.step)
		}
	}
	slices.Reverse(steps)
	return &Path{Start: at.start, Steps: steps}
}

// A reliableGoal is an instance of a liveness property, with the states that are known to reach it.
type reliableGoal struct {
	graph     *ticks.Graph
	property  *syntax.Rule
	args      []int64
	reaches   map[*ticks.Node]bool
	maxStates int // of the graph
}

func reliableGoals(g *ticks.Graph, property *syntax.Rule, start *ticks.Node, maxStates int) (goals []*reliableGoal) {
	for _, args := range g.Instances(property, start.State) {
		goals = append(goals, &reliableGoal{g, property, args, map[*ticks.Node]bool{}, maxStates})
	}
	return goals
}

// isOutOfReach reports whether no reliable steps lead from a state to the goal, whatever their delays. It
// reports false if that is undecided.
func (g *reliableGoal) isOutOfReach(from *ticks.Node) bool {
	before := map[*ticks.Node]*ticks.Node{from: nil}
	for open := []*ticks.Node{from}; len(open) > 0; open = open[1:] {
		n := open[0]
		if g.reaches[n] || g.graph.Meets(g.property, g.args, n.State) {
			for ; n != nil; n = before[n] {
				g.reaches[n] = true
			}
			return false
		}
		if g.graph.Len() > g.maxStates {
			return false
		}

		for i, t := range n.Tries {
			if !g.graph.Model.Rules[t.Rule].Reliable() {
				continue
			}
			to := g.graph.Next(n, i)
			if _, isKnown := before[to]; to != nil && !isKnown {
				before[to] = n
				open = append(open, to)
			}
		}
	}
	return true
}

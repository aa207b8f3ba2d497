package oracle

import "lockcheck/model/interpreter/ticks"

// tickSearch visits all timed states under given bounds. A step costs one
// event and a tick costs none: each level is closed under ticks before steps
// are taken from it.
type tickSearch struct {
	*ticks.Space
	rows      *tickRows
	maxStates int
	events    int
	result    *TickResult
}

func (s *tickSearch) search() {
	s.result.Complete = true
	s.Reached = s.noteState
	for _, start := range s.Starts() {
		s.result.reach(s.rows.statements(start.Covered), 0)
		switch {
		case start.Node != nil:
			s.Begin(start.Node)
		case start.Failure != nil:
			s.result.violate([]int{s.rows.row(start.Failure)}, 0)
		default:
			s.result.violate([]int{s.rows.spec}, 0)
		}
	}
	for len(s.Queue) > 0 && s.closeLevel() {
		from := s.Queue
		s.Queue = nil
		s.events++
		for _, state := range from {
			s.step(state)
		}
	}
	s.result.States = len(s.Seen)
}

// noteState counts the properties of a model state that is reached for the first time.
func (s *tickSearch) noteState(n *ticks.Node) {
	rows := s.rows.evaluate(n)
	s.result.ModelStates++
	s.result.violate(rows.violated, s.events)
	s.result.reach(rows.reached, s.events)
	s.result.TopBit = s.result.TopBit || n.TopBit
}

// closeLevel adds to the level what ticks lead to. It reports false if there
// are too many states.
func (s *tickSearch) closeLevel() bool {
	for i := 0; i < len(s.Queue); i++ {
		if s.maxStates > 0 && len(s.Seen) > s.maxStates {
			s.result.Complete = false
			return false
		}
		s.Tick(s.Queue[i])
	}
	return true
}

// step takes all steps from a timed state.
func (s *tickSearch) step(state ticks.State) {
	s.result.reach(s.rows.statements(s.NodeOf(state).Covered), s.events)
	for move := range s.Moves(state) {
		if move.Failure != nil {
			s.result.violate([]int{s.rows.row(move.Failure)}, s.events)
		}
		s.result.reach(s.rows.statements(move.Covered), s.events)
		s.Take(state, move)
	}
}

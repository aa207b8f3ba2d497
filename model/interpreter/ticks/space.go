package ticks

import (
	"encoding/binary"
	"iter"
	"math"
	"slices"

	"lockcheck/model/interpreter"
)

// Space holds the timed states that a search has found under some bounds.
type Space struct {
	*Graph
	Seen  map[State]bool
	Queue []State // each new state is appended
	// Reached, if set, is told of each node when the first timed state has it.
	Reached func(*Node)

	bounds []Bounds // by rule
	places []*place // by index of the node; nil until it is reached
}

// State is a timed state: the index of its node, and the value of each clock that matters there.
// Each takes four bytes.
type State string

// place is a node with the clocks that matter in it.
type place struct {
	node   *Node
	clocks []int
	most   []uint32     // by clock: where it stops
	due    []clockValue // time may not pass when one of these clocks is there
	moves  []Move
}

// clockValue is a value of the clock at a position.
type clockValue struct {
	clock int
	ticks uint32
}

// Move is a try that some value of its clock allows.
type Move struct {
	*interpreter.TimedTry
	try  int
	from *clockValue // nil: at any time
	to   *place      // nil until it is taken, or if it leads nowhere
	keep []int       // by clock of to: the clock here that runs on, or -1 if it is 0
}

// NewSpace returns a space without states. The bounds are by rule.
func NewSpace(g *Graph, bounds []Bounds) *Space {
	return &Space{Graph: g, Seen: map[State]bool{}, bounds: bounds}
}

// Begin visits a node with all clocks at 0.
func (s *Space) Begin(n *Node) {
	s.visit(encode(s.place(n), func(int) uint32 { return 0 }))
}

// NodeOf returns the model state of a timed state.
func (s *Space) NodeOf(state State) *Node { return s.placeOf(state).node }

// Moves returns the steps that the clocks of a state allow.
func (s *Space) Moves(state State) iter.Seq[*Move] {
	return func(yield func(*Move) bool) {
		moves := s.placeOf(state).moves
		for i := range moves {
			m := &moves[i]
			isEarly := m.from != nil && state.clock(m.from.clock) < m.from.ticks
			if !isEarly && !yield(m) {
				return
			}
		}
	}
}

// Take visits the state that a move leads to, if it has one.
func (s *Space) Take(state State, m *Move) {
	p := s.placeOf(state)
	to := s.Next(p.node, m.try)
	if to == nil {
		return
	}
	if m.to == nil {
		s.lead(p, m, to)
	}
	s.visit(after(state, m))
}

// Tick lets one tick pass, unless a step is due.
func (s *Space) Tick(state State) { s.wait(state, 1) }

// WaitForBound lets time pass until the next clock reaches one of its bounds, unless a step is due.
func (s *Space) WaitForBound(state State) {
	p := s.placeOf(state)
	shortest := uint32(math.MaxUint32)
	consider := func(bound clockValue) {
		if now := state.clock(bound.clock); now < bound.ticks {
			shortest = min(shortest, bound.ticks-now)
		}
	}
	for _, due := range p.due {
		consider(due)
	}
	for _, m := range p.moves {
		if m.from != nil {
			consider(*m.from)
		}
	}
	if shortest != math.MaxUint32 {
		s.wait(state, shortest)
	}
}

func (s *Space) wait(state State, ticks uint32) {
	p := s.placeOf(state)
	isDue := slices.ContainsFunc(p.due, func(b clockValue) bool { return state.clock(b.clock) >= b.ticks })
	if !isDue {
		s.visit(encode(p, func(i int) uint32 { return min(state.clock(i)+ticks, p.most[i]) }))
	}
}

// TimePasses reports whether due steps lead from a visited state to one without any.
func (s *Space) TimePasses(state State) bool { return s.timePasses(state, map[State]bool{}) }

func (s *Space) timePasses(state State, tried map[State]bool) bool {
	tried[state] = true
	p := s.placeOf(state)
	waits := true
	for i := range p.moves {
		m := &p.moves[i]
		at := slices.Index(p.clocks, m.Clock)
		b := s.bounds[m.Rule]
		isDue := m.to != nil && at >= 0 && b.forced && state.clock(at) >= b.latest
		if !isDue {
			continue
		}
		if next := after(state, m); !tried[next] && s.timePasses(next, tried) {
			return true
		}
		waits = false
	}
	return waits
}

func (s *Space) visit(state State) {
	if !s.Seen[state] {
		s.Seen[state] = true
		s.Queue = append(s.Queue, state)
	}
}

// after returns the timed state that a move leads to.
func after(state State, m *Move) State {
	return encode(m.to, func(i int) uint32 {
		if m.keep[i] < 0 {
			return 0
		}
		return state.clock(m.keep[i])
	})
}

// lead finds out where a move leads, and which clocks run on.
func (s *Space) lead(p *place, m *Move, to *Node) {
	m.to = s.place(to)
	for _, c := range m.to.clocks {
		from := slices.Index(p.clocks, c)
		if slices.Contains(m.Restarts, c) {
			from = -1
		}
		m.keep = append(m.keep, from)
	}
}

func (s *Space) place(n *Node) *place {
	for len(s.places) <= n.index {
		s.places = append(s.places, nil)
	}
	if p := s.places[n.index]; p != nil {
		return p
	}
	p := &place{node: n}
	s.places[n.index] = p
	if s.Reached != nil {
		s.Reached(n)
	}
	for _, c := range n.Running {
		if b := s.bounds[s.Clocks[c].Rule.Index]; b.matter() {
			p.clocks = append(p.clocks, c)
			p.most = append(p.most, b.most())
		}
	}
	for i := range n.Tries {
		s.offer(p, i)
	}
	return p
}

// offer adds the i-th try to a place, if any value of its clock allows it.
func (s *Space) offer(p *place, i int) {
	t := &p.node.Tries[i]
	b := s.bounds[t.Rule]
	at := slices.Index(p.clocks, t.Clock)
	switch {
	case b.earliest == 0:
		p.moves = append(p.moves, Move{TimedTry: t, try: i})
	case at >= 0:
		p.moves = append(p.moves, Move{TimedTry: t, try: i, from: &clockValue{at, b.earliest}})
	}
	if at >= 0 && b.forced && !t.Dropped() {
		p.due = append(p.due, clockValue{at, b.latest})
	}
}

func (s *Space) placeOf(state State) *place { return s.places[state.number(0)] }

func encode(p *place, clock func(i int) uint32) State {
	b := binary.LittleEndian.AppendUint32(make([]byte, 0, 64), uint32(p.node.index))
	for i := range p.clocks {
		b = binary.LittleEndian.AppendUint32(b, clock(i))
	}
	return State(b)
}

// clock returns the value of the i-th clock.
func (s State) clock(i int) uint32 { return s.number(i + 1) }

func (s State) number(i int) uint32 { return binary.LittleEndian.Uint32([]byte(s[4*i:][:4])) }

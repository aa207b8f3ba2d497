package liveness

import (
	"slices"

	"lockcheck/checker/bfs"
)

// recovering is a system in which reliable steps lead from every state to one in which nobody is stalled.
type recovering interface {
	// StallTest returns nil if the system has no such stalls.
	StallTest() func(state []uint64) bool
}

// holdsInUnstalledStates analyses only the states in which nobody is stalled, and the steps between them. If
// those reach every goal, so do all states. Otherwise nothing is known, and l must be discarded.
func (l *Analysis) holdsInUnstalledStates() (bool, error) {
	if system, ok := l.System.(recovering); ok {
		l.isStalled = system.StallTest()
	}
	if l.isStalled == nil {
		return false, nil
	}

	states, err := l.countStates()
	if err != nil || l.Limit != nil || states == l.States {
		return false, err
	}
	err = l.solve(states)
	return err == nil && l.Limit == nil && l.open == 0, err
}

// countStates returns the number of states that the analysis covers.
func (l *Analysis) countStates() (int64, error) {
	l.spans, l.open = l.divide(), 0
	unnumbered := func(*bfs.Worker, []uint64, []int64) error { return nil }
	_, err := l.sweep(false, func(w *bfs.Worker, s *span) error {
		return l.each(w, s, unnumbered, func([]uint64, int64) { s.open++ })
	})
	return l.open, err
}

// covers reports whether a state is part of the analysis.
func (l *Analysis) covers(state []uint64) bool { return l.isStalled == nil || !l.isStalled(state) }

// covered returns the states that are part of the analysis. They are valid until the worker's next call.
func (l *Analysis) covered(w *bfs.Worker, states []uint64) []uint64 {
	if l.isStalled == nil {
		return states
	}
	h := &l.locals[w.ID]
	h.unstalled = h.unstalled[:0]
	for state := range slices.Chunk(states, l.Words) {
		if !l.isStalled(state) {
			h.unstalled = append(h.unstalled, state...)
		}
	}
	return h.unstalled
}

package gosystem

import (
	"math/rand/v2"
	"unsafe"
)

// The limits of [System.explore]. They count work, so that its outcome is reproducible.
const (
	exploredStates = 30_000
	exploredGuards = 3_000_000
)

// explore runs a seeded depth-first search, which gets far from the start much sooner than the
// real search does. It calls found with each new state and its predecessor, until that returns
// false. It reports whether it has seen every reachable state.
func (s *System) explore(found func(before, after []uint64) bool) (complete bool) {
	random := rand.New(rand.NewPCG(0, 0))
	seen := map[string]bool{}
	guards := 0
	unseenSuccessor := func(state []uint64) []uint64 {
		first := random.IntN(len(s.steps))
		for i := range s.steps {
			guards++
			next := s.take(s.steps[(first+i)%len(s.steps)], state)
			if next != nil && !seen[keyOf(next)] {
				return next
			}
		}
		return nil
	}

	stack := s.starts()
	for len(stack) > 0 {
		if len(seen) >= exploredStates || guards >= exploredGuards {
			return false
		}
		state := stack[len(stack)-1]
		next := unseenSuccessor(state)
		if next == nil {
			stack = stack[:len(stack)-1]
			continue
		}

		if !found(state, next) {
			return false
		}
		seen[keyOf(next)] = true
		stack = append(stack, next)
	}
	return true
}

// keyOf returns a state as the key of a map. The state must not change afterwards.
func keyOf(state []uint64) string {
	return unsafe.String(view[byte](state), len(state)*wordBytes)
}

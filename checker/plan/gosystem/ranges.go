package gosystem

import (
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
)

// This file guesses which values each scalar takes. A wrong guess costs a restart of the search,
// but never changes its result.

// A valueRange includes both of its ends.
type valueRange struct{ low, high int64 }

// width returns how many bits tell the values apart.
func (r valueRange) width() int { return bits.Len64(uint64(r.high - r.low)) }

func (r valueRange) union(other valueRange) valueRange {
	return valueRange{min(r.low, other.low), max(r.high, other.high)}
}

// fullRange returns every value that a scalar can hold.
func (c *scalar) fullRange() valueRange {
	return valueRange{math.MinInt64 >> (64 - c.bits), math.MaxInt64 >> (64 - c.bits)}
}

// doubled returns a range around r of twice its width, so that a counter outgrows only a few.
func (c *scalar) doubled(r valueRange) valueRange {
	full := c.fullRange()
	width := 2 * r.width()
	if width >= c.bits {
		return full
	}
	margin := (int64(lowBits(width)) - (r.high - r.low)) / 2
	return valueRange{max(r.low, full.low+margin) - margin, min(r.high, full.high-margin) + margin}
}

// withHeadroom returns r with a quarter more values at the top, because a random walk rarely takes a
// counter to its maximum. That costs at most one bit, and none for up to four values.
func (c *scalar) withHeadroom(r valueRange) valueRange {
	margin := int64(uint64(r.high-r.low) / 4)
	return valueRange{r.low, min(r.high, c.fullRange().high-margin) + margin}
}

// include extends each scalar's range to its value in a plain state, and reports whether one has grown.
func include(ranges []valueRange, scalars []scalar, plain []uint64) (grown bool) {
	for i := range scalars {
		value := scalars[i].value(plain)
		if value < ranges[i].low || value > ranges[i].high {
			ranges[i] = ranges[i].union(valueRange{value, value})
			grown = true
		}
	}
	return grown
}

// guessRanges returns the values that the scalars take in the start states and on random walks,
// with some headroom.
func (s *System) guessRanges(scalars []scalar) []valueRange {
	starts := s.starts()
	ranges := make([]valueRange, len(scalars))
	for i, c := range scalars {
		value := c.value(starts[0])
		ranges[i] = valueRange{value, value}
		if c.isBool { // a flag such as Stale is rarely set, and costs only a bit
			ranges[i] = valueRange{0, 1}
		}
	}

	for _, start := range starts {
		include(ranges, scalars, start)
	}
	s.walk(starts, func(plain []uint64) bool { return include(ranges, scalars, plain) })
	for i := range scalars {
		ranges[i] = scalars[i].withHeadroom(ranges[i])
	}
	return ranges
}

// walk calls visit with the states of seeded random walks. They are longer than those of
// [System.sample], and keep no state. A panic is ignored, because it may lie beyond the limits of the search.
// The walks end early once visit has seen nothing new in several of them.
func (s *System) walk(starts [][]uint64, visit func(plain []uint64) (isNew bool)) {
	const maxMoves, maxGuards, walkLength, patience = 10_000, 200_000, 500, 1_500
	defer func() { _ = recover() }()

	random := rand.New(rand.NewPCG(0, 0))
	state := make([]uint64, s.words)
	var enabled []*step
	lastNew := 0
	for move := 0; move < min(maxMoves, maxGuards/len(s.steps), lastNew+patience); move++ {
		if len(enabled) == 0 || move%walkLength == 0 {
			copy(state, starts[random.IntN(len(starts))])
		}

		enabled = enabled[:0]
		for _, st := range s.steps {
			if st.isEnabled(state) {
				enabled = append(enabled, st)
			}
		}
		if len(enabled) > 0 {
			enabled[random.IntN(len(enabled))].apply(state)
			if visit(state) {
				lastNew = move
			}
		}
	}
}

// maxRestarts bounds the cost of wrong guesses: the last restart gives every scalar its full range.
// It must stay below the limit of engine.Check.
const maxRestarts = 5

// widen returns the ranges for a restart, counted from 1. old are the ranges that were too small,
// and seen also includes the values that did not fit.
func widen(scalars []scalar, old, seen []valueRange, restart int) []valueRange {
	ranges := slices.Clone(seen)
	outgrown := map[string]valueRange{} // by family
	for i, c := range scalars {
		if seen[i] == old[i] {
			continue
		}
		ranges[i] = c.doubled(seen[i])
		if other, exists := outgrown[c.family]; exists {
			outgrown[c.family] = seen[i].union(other)
		} else {
			outgrown[c.family] = seen[i]
		}
	}

	// A queue outgrows one element after another, so later restarts widen the whole array.
	for i, c := range scalars {
		values, inOutgrownFamily := outgrown[c.family]
		switch {
		case restart >= maxRestarts:
			ranges[i] = c.fullRange()
		case restart > 1 && inOutgrownFamily:
			ranges[i] = c.clamp(ranges[i].union(values))
		}
	}
	return ranges
}

// clamp drops the values that a scalar cannot hold. On a 32-bit processor, an array can have
// both whole elements and halves.
func (c *scalar) clamp(r valueRange) valueRange {
	full := c.fullRange()
	return valueRange{max(r.low, full.low), min(r.high, full.high)}
}

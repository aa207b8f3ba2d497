package gosystem

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report"
)

// A transition is a step of [System.explore] to a new state.
type transition struct{ before, after []uint64 }

// growth is how one field has changed during [System.explore].
type growth struct {
	field
	values  int // distinct, including that of the start state
	changes int
}

// GrowingField returns a sentence on the field that most likely keeps the search from ending,
// or "" if no field looks like a counter without a bound.
func (s *System[S]) GrowingField() string {
	// This runs after a timeout, in the little time that a test has left. So wide states are fewer.
	const maxWords = 16 * exploredStates
	var explored []transition
	complete := s.explore(func(before, after []uint64) bool {
		explored = append(explored, transition{before, after})
		return len(explored)*s.words <= maxWords
	})
	if complete {
		return ""
	}

	start := s.starts()[0]
	var growing []growth
	for _, f := range s.fields { // one at a time, because the values of all may not fit in memory
		if g, unbounded := f.growthIn(start, explored); unbounded {
			growing = append(growing, g)
		}
	}
	if len(growing) == 0 {
		return ""
	}

	// A copy of a counter, such as the holder's token, grows with it. But it skips some values,
	// or it is also reset, so it changes more often.
	counter := slices.MaxFunc(growing, func(a, b growth) int {
		return cmp.Or(a.values-b.values, b.changes-a.changes)
	})
	return fmt.Sprintf("The field %s keeps growing: it takes at least %s values. Bound it in a guard.",
		counter.path, report.Number(int64(counter.values)))
}

// growthIn also reports whether the field looks unbounded: a byte has wrapped around, or a larger
// field has had as many values and still took new ones in the second half of the transitions.
// A bit mask has many values too, but its changes do not carry.
func (f field) growthIn(start []uint64, explored []transition) (g growth, unbounded bool) {
	g.field = f
	values := map[string]bool{}
	carries := false // some change has both set and cleared bits, as adding does
	lastNew := 0     // the number of the latest transition to a new value
	for i, t := range explored {
		before, after := f.bytes(t.before), f.bytes(t.after)
		if bytes.Equal(before, after) {
			continue
		}
		g.changes++
		carries = carries || setsAndClearsBits(before, after)
		if !values[string(after)] {
			values[string(after)] = true
			lastNew = i + 1
		}
	}

	const valuesOfByte = 256
	stillGrows := f.typ.Size() == 1 || lastNew > len(explored)/2
	unbounded = len(values) >= valuesOfByte && carries && stillGrows

	values[string(f.bytes(start))] = true
	g.values = len(values)
	return g, unbounded
}

func setsAndClearsBits(before, after []byte) bool {
	var set, cleared byte
	for i := range before {
		set |= after[i] &^ before[i]
		cleared |= before[i] &^ after[i]
	}
	return set != 0 && cleared != 0
}

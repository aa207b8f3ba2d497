package gosystem

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report"
)

// A transition is a step of [System.explore] to a new state.
type transition struct {
	before, after []uint64
	previous      int // the number of the transition that led to before, from 1, or 0 for a start state
}

// growth is how one field has changed during [System.explore].
type growth struct {
	field
	values  int // distinct, including that of the start state
	changes int
}

// GrowingField returns a sentence on the field that most likely keeps the search from ending,
// or "" if no field looks like a counter without a bound.
func (s *System) GrowingField() string {
	// This runs after a timeout, in the little time that a test has left. So wide states are fewer.
	const maxWords = 16 * exploredStates
	var explored []transition
	numbers := map[string]int{} // of the transitions, by the state after them
	complete := s.explore(func(before, after []uint64) bool {
		explored = append(explored, transition{before, after, numbers[keyOf(before)]})
		numbers[keyOf(after)] = len(explored)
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
// A bit mask has many values too, but its changes do not carry. So has a field that records the
// choices of a short run, but no single run changes it often.
func (f field) growthIn(start []uint64, explored []transition) (g growth, unbounded bool) {
	g.field = f
	values := map[string]bool{}
	carries := false // some change has both set and cleared bits, as adding does
	lastNew := 0     // the number of the latest transition to a new value

	changesInRun := make([]int, len(explored)+1) // by the number of the run's last transition
	for i, t := range explored {
		changesInRun[i+1] = changesInRun[t.previous]
		before, after := f.bytes(t.before), f.bytes(t.after)
		if bytes.Equal(before, after) {
			continue
		}
		g.changes++
		changesInRun[i+1]++
		carries = carries || setsAndClearsBits(before, after)
		if !values[string(after)] {
			values[string(after)] = true
			lastNew = i + 1
		}
	}

	const valuesOfByte = 256
	stillGrows := f.typ.Size() == 1 || lastNew > len(explored)/2
	growsInOneRun := slices.Max(changesInRun) >= valuesOfByte/2
	unbounded = len(values) >= valuesOfByte && carries && stillGrows && growsInOneRun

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

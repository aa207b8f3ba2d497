package gosystem

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report"
)

// growth is how one field has changed during [System.explore].
type growth struct {
	field
	values  map[string]bool
	changes int
	carries bool // some change has both set and cleared bits, as adding does
	lastNew int  // the number of the latest state in which it took a new value
}

// GrowingField returns a sentence on the field that most likely keeps the search from ending,
// or "" if no field looks like a counter without a bound.
func (s *System[S]) GrowingField() string {
	var fields []*growth
	for _, f := range s.fields {
		fields = append(fields, &growth{field: f, values: map[string]bool{}})
	}

	states := 0
	complete := s.explore(func(before, after []uint64) bool {
		states++
		for _, g := range fields {
			g.record(before, after, states)
		}
		return true
	})

	fields = slices.DeleteFunc(fields, func(g *growth) bool { return !g.looksUnbounded(states) })
	if complete || len(fields) == 0 {
		return ""
	}

	// A copy of a counter, such as the holder's token, grows with it. But it skips some values,
	// or it is also reset, so it changes more often.
	start := s.starts()[0]
	for _, g := range fields {
		g.values[string(g.bytes(start))] = true
	}
	counter := slices.MaxFunc(fields, func(a, b *growth) int {
		return cmp.Or(len(a.values)-len(b.values), b.changes-a.changes)
	})
	return fmt.Sprintf("The field %s keeps growing: it takes at least %s values. Bound it in a guard.",
		counter.path, report.Number(int64(len(counter.values))))
}

// record notes the field's value in the state of the given number.
func (g *growth) record(before, after []uint64, number int) {
	value := g.bytes(after)
	if bytes.Equal(value, g.bytes(before)) {
		return
	}
	g.changes++
	g.carries = g.carries || setsAndClearsBits(g.bytes(before), value)
	if !g.values[string(value)] {
		g.values[string(value)] = true
		g.lastNew = number
	}
}

func setsAndClearsBits(before, after []byte) bool {
	var set, cleared byte
	for i := range before {
		set |= after[i] &^ before[i]
		cleared |= before[i] &^ after[i]
	}
	return set != 0 && cleared != 0
}

// looksUnbounded reports whether a byte has wrapped around, or a larger field has had as many
// values and still took new ones in the second half of the explored states. A bit mask has
// many values too, but its changes do not carry.
func (g *growth) looksUnbounded(states int) bool {
	const valuesOfByte = 256
	if len(g.values) < valuesOfByte || !g.carries {
		return false
	}
	return g.typ.Size() == 1 || g.lastNew > states/2
}

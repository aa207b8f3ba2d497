package timeline

import (
	"cmp"
	"math"
	"slices"

	"lockcheck/out/internal/sequence"
)

// Sizes along the axis, in pixels.
const (
	axisWidth = 780
	minGap    = 4 // keeps the guides of two instants apart
)

// axis maps times to x, in proportion.
type axis struct{ instants []*instant }

// instant is a time at which a step happens, or a bar starts or ends.
type instant struct {
	time      nanos
	x         int
	shortened bool // the interval before it is not to scale
}

// instantAt returns the instant of a time, which it adds if it is new.
func (a *axis) instantAt(t nanos) *instant {
	i, found := slices.BinarySearchFunc(a.instants, t, func(in *instant, t nanos) int {
		if math.Abs(float64(in.time-t)) <= 2 { // rounded sums
			return 0
		}
		return cmp.Compare(in.time, t)
	})
	if !found {
		a.instants = slices.Insert(a.instants, i, &instant{time: t})
	}
	return a.instants[i]
}

// scale places the instants from left on. It shortens an interval far above reference, because
// a pause of hours would leave no room for a lease of seconds.
func (a *axis) scale(left int, reference nanos) {
	const maxRatio = 3
	drawn := make([]nanos, len(a.instants))
	for i, in := range a.instants[1:] {
		length := in.time - a.instants[i].time
		in.shortened = length > maxRatio*reference
		if in.shortened {
			length = reference
		}
		drawn[i+1] = drawn[i] + length
	}
	x := left - minGap
	for i, in := range a.instants {
		x = max(x+minGap, left+int(axisWidth*drawn[i]/max(drawn[len(drawn)-1], 1)))
		in.x = x
	}
}

// widthOf returns the width of a cell for a line of text.
func widthOf(text string, bold bool) int {
	return int(math.Ceil(sequence.TextWidth(text, bold))) + 2*Padding
}

// centred returns a cell around x that fits a box.
func centred(x int, box sequence.Box) Cell {
	half := 2 * Padding
	for _, l := range box.Lines {
		half = max(half, (widthOf(l.Text, l.Bold)+1)/2)
	}
	left := max(x-half, 0)
	return Cell{Left: left, Right: left + 2*half, Box: box}
}

// stacked puts each cell, from left to right, in the first row that has room for it. Moving
// a cell sideways instead would falsify its time.
func stacked(cells []Cell) (rows [][]Cell) {
	for _, c := range cells {
		i := slices.IndexFunc(rows, func(row []Cell) bool { return row[len(row)-1].Right <= c.Left })
		if i < 0 {
			i = len(rows)
			rows = append(rows, nil)
		}
		rows[i] = append(rows[i], c)
	}
	return rows
}

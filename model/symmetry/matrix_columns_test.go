package symmetry

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"lockcheck/model/effort"
)

// matrixSample is some states of a matrix shape, with their canonical forms as the
// scalar code finds them.
type matrixSample struct {
	*packer
	raw, ranked, want []uint64
}

// sampleMatrix returns n random states of a random shape of that size, whose column keys
// have up to 64 bits. In half of the shapes no slot can be undefined.
func sampleMatrix(t *testing.T, rng *rand.Rand, rows, cols, n int) matrixSample {
	row := rng.IntN(2)
	col, sizes := 1-row, make([]int, 2)
	sizes[row], sizes[col] = rows, cols
	arrays := []array{{over: []int{row, col}, hi: 1}, {over: []int{row}, hi: 2}}
	for _, a := range []array{
		{over: []int{col, row}, hi: 2},
		{over: []int{row, col}, kind: Ordinal},
		{over: []int{row}, kind: Ordinal},
		{over: []int{row}, hi: 1 << 50},
		{over: []int{col}, kind: Ordinal},
		{over: []int{col}, kind: Scalar, of: row},
		{over: []int{col}, kind: Scalar, of: row},
		{over: []int{col}, hi: 1<<(1+rng.IntN(50)) - 2},
		{kind: Scalar, of: row},
		{kind: Ordinal},
	} {
		if rng.IntN(2) == 0 {
			arrays = append(arrays, a)
		}
	}
	shape, defined := shapeOf(sizes, arrays...), rng.IntN(2) == 0
	s := matrixSample{packer: newPacker(t, mustNew(t, shape), shape, 4, rng)}
	if defined {
		s.packer = withoutUndefined(t, s.packer)
	}
	if s.matrix == nil { // the keys are too wide
		return sampleMatrix(t, rng, rows, cols, n)
	}
	scratch := s.scratch()
	for range n {
		vals := randomState(shape, rng)
		for i, slot := range shape.Slots {
			if defined && vals[i] == Undefined {
				vals[i] = 0
			}
			if slot.Hi > 2 && rng.IntN(2) == 0 { // so that keys have their top bits set
				vals[i] = slot.Hi
			}
		}
		state := s.pack(vals)
		s.raw = append(s.raw, state...)
		scratch.rankChanged(state, nil)
		s.ranked = append(s.ranked, state...)
		scratch.Canonicalise(state, nil, nil)
		s.want = append(s.want, state...)
	}
	return s
}

// withoutUndefined returns the same layout, with the code 0 for the least value.
func withoutUndefined(t *testing.T, p *packer) *packer {
	var codes []Code
	for _, f := range p.fields {
		c := Code{Word: f.word, Shift: f.shift, Bias: f.bias + 1}
		for f.mask>>c.Width != 0 {
			c.Width++
		}
		codes = append(codes, c)
	}
	packing, err := p.r.Pack(codes)
	if err != nil {
		t.Fatal(err)
	}
	return &packer{packing, p.words}
}

func (s matrixSample) agrees() bool {
	raw, ranked, scratch := slices.Clone(s.raw), slices.Clone(s.ranked), s.scratch()
	scratch.CanonicaliseAll(raw, false)
	scratch.CanonicaliseAll(ranked, true)
	return slices.Equal(raw, s.want) && slices.Equal(ranked, s.want)
}

func TestMatricesAgreeWithSingleStates(t *testing.T) {
	fullKeys := 0
	for rows := 1; rows <= maxRows; rows++ {
		for cols := 1; cols <= maxColumns; cols++ {
			for seed := range uint64(effort.Size(4, 4, 20, 60)) {
				rng := rand.New(rand.NewPCG(seed, uint64(100*rows+cols)))
				s := sampleMatrix(t, rng, rows, cols, 1+rng.IntN(2*columnStates))
				if !s.SortsLanes() && rows < cols { // otherwise the other type may be the rows
					t.Fatalf("%d by %d, seed %d: the columns are not used", rows, cols, seed)
				}
				if !s.agrees() {
					t.Fatalf("%d by %d, seed %d: the canonical forms differ", rows, cols, seed)
				}
				if slices.ContainsFunc(s.matrix.layouts[0], func(b keyBits) bool { return b.mask>>(63-b.rotation)&1 != 0 }) {
					fullKeys++
				}
			}
		}
	}
	if fullKeys == 0 {
		t.Error("no shape has column keys of 64 bits")
	}
}

// Each operation of the matrix in turn does nothing in one lane, which is one state of a column.
func TestABugInAnyLaneIsFound(t *testing.T) {
	var s matrixSample
	for rng := rand.New(rand.NewPCG(1, 1)); s.packer == nil || len(s.matrix.refs) == 0 || len(s.ordinals) == 0; {
		s = sampleMatrix(t, rng, 3, 5, 40*columnStates)
	}
	if !s.agrees() {
		t.Fatal("the canonical forms differ without a bug")
	}
	var lane int
	skip := func(run func(), outputs ...*column) {
		var before [2]uint64
		for i, c := range outputs {
			before[i] = c[lane]
		}
		run()
		for i, c := range outputs {
			c[lane] = before[i]
		}
	}
	for name, plant := range map[string]func() (undo func()){
		"copyBits": func() func() {
			return replace(&copyBits, func(dst, src *column, rotation, mask uint64) {
				skip(func() { copyBitsGo(dst, src, rotation, mask) }, dst)
			})
		},
		"setWhere": func() func() {
			return replace(&setWhere, func(dst, src *column, test, want, mask, value uint64) {
				skip(func() { setWhereGo(dst, src, test, want, mask, value) }, dst)
			})
		},
		"markGreater": func() func() {
			return replace(&markGreater, func(greater, a, b *column) { skip(func() { markGreaterGo(greater, a, b) }, greater) })
		},
		"swapWhere": func() func() {
			return replace(&swapWhere, func(a, b, masks *column) { skip(func() { swapWhereGo(a, b, masks) }, a, b) })
		},
		"sortPair": func() func() {
			return replace(&sortPair, func(a, b *column) { skip(func() { sortPairGo(a, b) }, a, b) })
		},
		"swapBitsWhere": func() func() {
			return replace(&swapBitsWhere, func(dst, masks *column, distance, low uint64) {
				skip(func() { swapBitsWhereGo(dst, masks, distance, low) }, dst)
			})
		},
	} {
		undo := plant()
		for lane = 0; lane < columnStates; lane += effort.Size(columnStates/4-1, columnStates/4-1, 1) {
			if s.agrees() {
				t.Errorf("a bug of %s in lane %d is not found", name, lane)
			}
		}
		undo()
	}
}

func replace[T any](p *T, with T) (undo func()) {
	before := *p
	*p = with
	return func() { *p = before }
}

// A network that sorts all sequences of zeros and ones sorts every sequence.
func TestNetworksSort(t *testing.T) {
	var sizes []int
	for n, network := range networks {
		sizes = append(sizes, len(network))
		for input := range uint(1) << n {
			x := input
			for _, c := range network {
				if x>>c.low&1 > x>>c.high&1 {
					x ^= 1<<c.low | 1<<c.high
				}
			}
			if zeros := ^x & (1<<n - 1); zeros&(zeros+1) != 0 {
				t.Fatalf("%d elements: %b becomes %b", n, input, x)
			}
		}
	}
	if got := fmt.Sprint(sizes[:9]); got != "[0 0 1 3 5 9 12 16 19]" {
		t.Errorf("the networks have %s comparators", got)
	}
}

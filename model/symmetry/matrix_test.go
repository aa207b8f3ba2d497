package symmetry

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// randomMatrixShape returns a shape with either type as the rows.
func randomMatrixShape(rng *rand.Rand) Shape {
	row := rng.IntN(2)
	col := 1 - row
	arrays := []array{{over: []int{row, col}, hi: 1}}
	for _, a := range []array{
		{over: []int{col, row}, hi: 2},
		{over: []int{row}, hi: 1},
		{over: []int{row}, kind: Ordinal},
		{over: []int{col}, hi: 1},
		{over: []int{col}, kind: Ordinal},
		{over: []int{col}, kind: Scalar, of: row},
		{over: []int{col}, kind: Scalar, of: row},
		{kind: Scalar, of: row},
	} {
		if rng.IntN(2) == 0 {
			arrays = append(arrays, a)
		}
	}
	return shapeOf([]int{1 + rng.IntN(4), 1 + rng.IntN(3)}, arrays...)
}

func TestMatrixAgainstOracle(t *testing.T) {
	const shapes = 120
	applied := 0
	for seed := range uint64(shapes) {
		rng := rand.New(rand.NewPCG(seed, 8))
		o := newOracle(randomMatrixShape(rng))
		r := mustNew(t, o.shape)
		p := newPacker(t, r, o.shape, 5, rng)
		if p.matrix == nil {
			continue
		}
		applied++
		s := p.scratch()
		canonicalise := p.canoniser(s.canonise)
		ranked := func(vals []int64, perm []uint8) {
			copy(vals, o.rank(vals)) // so that ordinals fit their fields
			canonicalise(vals, perm)
		}
		if err := checkLaws(o, r, ranked, rng, 25); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		// A random walk covers the shortcut for successors of canonical states.
		vals := randomState(o.shape, rng)
		for range 100 {
			ranked(vals, nil)
			from, i := p.pack(vals), rng.IntN(len(vals))
			vals[i] = o.rank(randomState(o.shape, rng))[i]
			want, got := p.pack(vals), p.pack(vals)
			s.Canonicalise(want, nil, nil)
			if s.Canonicalise(got, from, nil); !slices.Equal(got, want) {
				t.Fatalf("seed %d: %x from %x, want %x", seed, got, from, want)
			}
		}
	}
	if applied < shapes*3/4 {
		t.Errorf("the fast path applied to only %d shapes", applied)
	}
}

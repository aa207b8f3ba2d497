package symmetry

import (
	"math/bits"
	"slices"
)

// columnStates is small enough for all columns to stay in the first-level cache.
const columnStates = 128

// column holds the same word of many states.
type column [columnStates]uint64

// columns is the scratch space of [Scratch.CanonicaliseAll].
type columns struct {
	words []column
	keys  []column // by lane, then by word of the key

	taken, above, greater column
}

// SortsLanes reports whether canonical forms need only ranks and a sort of a few
// lanes. Only then is [Scratch.CanonicaliseAll] faster than one state at a time.
func (p *Packing) SortsLanes() bool {
	const maxLanes = 8 // the sorting network is quadratic
	return !p.ties &&
		!slices.ContainsFunc(p.ordinals, func(k ranking) bool { return !k.small }) &&
		!slices.ContainsFunc(p.lanes, func(k laneKeys) bool { return k.hi-k.lo > maxLanes })
}

// CanonicaliseAll is [Scratch.Canonicalise] for states that are packed one after
// another. ranked says that their ordinals are already ranks.
//
// One state at a time, mispredicted branches dominate. So this applies the same
// branch-free operations to a column of states.
func (s *Scratch) CanonicaliseAll(states []uint64, ranked bool) {
	words, c := len(s.was), &s.columns
	if !s.p.SortsLanes() {
		for state := range slices.Chunk(states, words) {
			s.Canonicalise(state, nil, nil)
		}
		return
	}
	c.words = slices.Grow(c.words[:0], words)[:words]
	for rows := range slices.Chunk(states, columnStates*words) {
		for w := range c.words {
			c.words[w].load(rows[w:], words)
		}
		for i := 0; i < len(s.p.ordinals) && !ranked; i++ {
			c.rank(&s.p.ordinals[i])
		}
		for i := range s.p.lanes {
			c.sort(&s.p.lanes[i])
		}
		for w := range c.words {
			c.words[w].store(rows[w:], words)
		}
	}
}

// load reads every stride-th word. It leaves the rest of the column as it is.
//
//go:noinline
func (c *column) load(words []uint64, stride int) {
	for i, at := uint(0), uint(0); at < uint(len(words)); i, at = i+1, at+uint(stride) {
		c[i%columnStates] = words[at]
	}
}

//go:noinline
func (c *column) store(words []uint64, stride int) {
	for i, at := uint(0), uint(0); at < uint(len(words)); i, at = i+1, at+uint(stride) {
		words[at] = c[i%columnStates]
	}
}

// rank closes the lowest gap between the ordinals of each state until none is left.
func (c *columns) rank(k *ranking) {
	c.taken = column{}
	for _, f := range k.fields {
		markValues(&c.taken, &c.words[f.word], uint64(f.shift), f.mask, 1<<f.least)
	}
	for closeGap(&c.above, &c.taken) {
		for _, f := range k.fields {
			decrementWhere(&c.words[f.word], &c.above, uint64(f.shift), f.mask, f.least)
		}
	}
}

// closeGap lowers the places above the first free one in each set. It copies them to
// lowered, and reports whether there were any.
//
//go:noinline
func closeGap(lowered, taken *column) bool {
	var moved uint64
	for i, set := range taken {
		set |= 3 // undefined and 0 keep their places
		above := set & (set + 1)
		lowered[i], taken[i] = above, set^above|above>>1
		moved |= above
	}
	return moved != 0
}

// sort orders the lanes of a type by their keys, with a sorting network.
func (c *columns) sort(k *laneKeys) {
	lanes, words := k.hi-k.lo, k.words
	if words == 0 {
		return
	}
	c.keys = slices.Grow(c.keys[:0], lanes*words)[:lanes*words]
	clear(c.keys)
	key := func(lane int) []column { return c.keys[lane*words:][:words] }
	for lane := range lanes {
		for w := range words {
			for _, b := range k.layouts[w*lanes+lane] {
				copyBits(&key(lane)[w], &c.words[b.word], uint64(b.rotation), bits.RotateLeft64(b.mask, int(b.rotation)))
			}
		}
		for _, g := range k.globals {
			setWhere(&key(lane)[g.at], &c.words[g.word], g.mask<<g.shift, g.naming(lane), 1<<g.bit, 1<<g.bit)
		}
	}
	for sorted := 1; sorted < lanes; sorted++ {
		for lane := sorted; lane > 0; lane-- {
			c.orderKeys(key(lane-1), key(lane))
		}
	}
	for lane := range lanes {
		for w := range words {
			for _, b := range k.layouts[w*lanes+lane] {
				copyBits(&c.words[b.word], &key(lane)[w], uint64(-b.rotation&63), b.mask)
			}
		}
		for _, g := range k.globals {
			setWhere(&c.words[g.word], &key(lane)[g.at], 1<<g.bit, 1<<g.bit, g.mask<<g.shift, g.naming(lane))
		}
	}
}

// naming returns the bits of the field when it names a lane.
func (g *keyGlobal) naming(lane int) uint64 { return uint64(int64(lane)-g.bias) << g.shift }

// orderKeys swaps two keys in the rows where the first is greater.
func (c *columns) orderKeys(a, b []column) {
	c.greater = column{}
	for w := len(a) - 1; w >= 0; w-- {
		markGreater(&c.greater, &a[w], &b[w])
	}
	for w := range a {
		swapWhere(&a[w], &b[w], &c.greater)
	}
}

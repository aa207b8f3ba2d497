package store

// table is an exact set of keys: open addressing with linear probing in a flat
// slice. About 13 to 26 bytes a state of one word.
//
// Invariants: a slot is zero or holds a key; a key is in the run of taken
// slots that begins at its home slot; the key zero is kept apart, in hasZero.
type table[K key] struct {
	slots   []K // a power of two
	n       int // taken slots
	hasZero bool
}

const (
	minSlots    = 64
	fullEighths = 5 // a table grows when five eighths are taken
)

// find returns the slot of k, or the empty one where it would go. The key zero
// has the slot after the last. h is hash(k).
func (t *table[K]) find(k *K, h uint64) (int, bool) {
	var zero K
	if *k == zero {
		return len(t.slots), t.hasZero
	}
	mask := len(t.slots) - 1
	for i := int(h) & mask; ; i = (i + 1) & mask {
		switch t.slots[i] {
		case *k:
			return i, true
		case zero:
			return i, false
		}
	}
}

// prefetch reads the home slots of some keys. Unlike those of find, its cache misses overlap,
// because no branch depends on them. The result only keeps the compiler from removing the reads.
//
//go:noinline
func (t *table[K]) prefetch(keys []K) (sum uint64) {
	slots, mask := t.slots, len(t.slots)-1
	for i := range keys {
		home := int(hash(&keys[i]))
		sum += slots[home&mask][0] + slots[(home+2)&mask][0] // probing often enters the next cache line
	}
	return sum
}

// add adds k, and reports whether it was new.
func (t *table[K]) add(k *K, h uint64) bool {
	i, ok := t.find(k, h)
	switch {
	case ok:
		return false
	case i == len(t.slots):
		t.hasZero = true
		return true
	}
	t.slots[i] = *k
	if t.n++; t.n*8 >= len(t.slots)*fullEighths {
		t.grow()
	}
	return true
}

func (t *table[K]) grow() {
	var zero K
	old := t.slots
	t.slots = make([]K, 2*len(old))
	for i := range old {
		if old[i] != zero {
			at, _ := t.find(&old[i], hash(&old[i]))
			t.slots[at] = old[i]
		}
	}
}

// appendAll appends every key, in no order.
func (t *table[K]) appendAll(dst []K) []K {
	var zero K
	for i := range t.slots {
		if t.slots[i] != zero {
			dst = append(dst, t.slots[i])
		}
	}
	if t.hasZero {
		dst = append(dst, zero)
	}
	return dst
}

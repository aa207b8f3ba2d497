package store

// recent is a worker's direct-mapped cache of states that it recently added or
// read. It filters out about half of all duplicates and has no false positives:
// an empty slot holds a key that maps to another slot.
type recent[K key] struct {
	slots []K
	shift uint
}

// newRecent returns an array of about so many bytes. It should lie well within
// the second-level cache: a larger one catches more, but costs more than the
// sorting that it saves.
func newRecent[K key](bytes int) recent[K] {
	var k K
	r := recent[K]{shift: 60}
	n := 16 // the least: a state must have somewhere else to live
	for n*16*len(k) <= bytes {
		n *= 2
		r.shift--
	}
	r.slots = make([]K, n)
	r.reset()
	return r
}

// reset empties the cache.
func (r *recent[K]) reset() {
	clear(r.slots)
	var zero, other K
	home := r.home(&zero)
	for r.home(&other) == home {
		other[0]++
	}
	r.slots[home] = other
}

// home needs a hash that is good at the top only, so a multiplication is enough.
func (r *recent[K]) home(k *K) uint64 {
	const odd = 0x9e3779b97f4a7c15
	h := (*k)[0] * odd
	for i := 1; i < len(*k); i++ {
		h = (h ^ h>>32 ^ (*k)[i]) * odd
	}
	return h >> (r.shift & 63)
}

// filter appends the uncached states to buf, which must have the capacity, and
// caches them. It is branch-free because hits are unpredictable.
func (r *recent[K]) filter(buf []K, states []uint64, w int) []K {
	n := len(buf)
	buf = buf[:cap(buf)]
	for i := 0; i+w <= len(states); i += w {
		k := loadKey[K](states[i : i+w])
		slot := &r.slots[r.home(&k)]
		differ := (*slot)[0] ^ k[0]
		for j := 1; j < len(k); j++ {
			differ |= (*slot)[j] ^ k[j]
		}
		*slot, buf[n] = k, k
		n += int((differ | -differ) >> 63)
	}
	return buf[:n]
}

// remember remembers keys that are visited.
func (r *recent[K]) remember(keys []K) {
	for i := range keys {
		r.slots[r.home(&keys[i])] = keys[i]
	}
}

// seen reports whether k is remembered, and remembers it.
func (r *recent[K]) seen(k *K) bool {
	slot := &r.slots[r.home(k)]
	if *slot == *k {
		return true
	}
	*slot = *k
	return false
}

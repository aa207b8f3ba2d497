package vm

import "unsafe"

// This file has the loops over planes in which a batch spends its time. A plane fits one AVX2
// register, so each loop has a counterpart in kernels_amd64.s, with exactly the same results.

// assignPlanes copies the bits of some states from src to dst, which are the same or do not overlap.
func assignPlanes(dst, src []plane, states plane) {
	src = src[:len(dst)]
	if useAVX2 {
		assignAVX2(unsafe.SliceData(dst), unsafe.SliceData(src), len(dst), states)
		return
	}
	for i := range dst {
		dst[i].assign(src[i], states)
	}
}

// allZero returns those states in which all the planes are 0.
func allZero(planes []plane, states plane) plane {
	if useAVX2 {
		return allZeroAVX2(unsafe.SliceData(planes), len(planes), states)
	}
	for i := range planes {
		states = states.andNot(planes[i])
	}
	return states
}

// widen sets n to an unsigned number of fewer bits, in all states.
func (n *number) widen(planes []plane) {
	high := n[len(planes):] // also checks the length for the assembly
	if useAVX2 {
		widenAVX2(n, unsafe.SliceData(planes), len(planes))
		return
	}
	copy(n[:], planes)
	clear(high)
}

func (n *number) equal(m *number, states plane) plane {
	if useAVX2 {
		return equalAVX2(n, m, states)
	}
	for i := range n {
		states = states.andNot(n[i].xor(m[i]))
	}
	return states
}

func (n *number) less(m *number, states plane) plane {
	if useAVX2 {
		return lessAVX2(n, m, states)
	}
	var less plane // the highest bit that differs decides
	for i := range signBit {
		less = less.xor(less.xor(m[i]).and(n[i].xor(m[i])))
	}
	return less.xor(less.xor(n[signBit]).and(n[signBit].xor(m[signBit]))).and(states)
}

// add sets n to x + y, and returns the states in which an operand or the sum is not
// small. n may be an operand.
func (n *number) add(x, y *number, states plane) (overflow plane) {
	if useAVX2 {
		return addAVX2(n, x, y, states)
	}
	overflow = x.undefined(states).or(y.undefined(states))
	var carry, carryIn plane
	for i := range n {
		differ := x[i].xor(y[i])
		carryIn, carry = carry, x[i].and(y[i]).or(differ.and(carry))
		n[i].assign(differ.xor(carryIn), states)
	}
	return overflow.or(carry.xor(carryIn).and(states)).or(n.undefined(states))
}

// anyValue returns the value that n has in the first of a non-empty set of states, and
// those of the set that have it too.
func (n *number) anyValue(states plane) (k int64, where plane) {
	word, bit := states.first()
	if useAVX2 {
		return valueAVX2(n, word, 63-bit, states)
	}
	for i := range n {
		value := n[i].words()[word] >> (bit & 63) & 1
		k |= int64(value) << i
		states = states.andNot(n[i].xor(uniform(value)))
	}
	return k << (64 - numberBits) >> (64 - numberBits), states
}

// transpose splits a column into planes, by swapping ever smaller blocks of bits.
func (c *column) transpose(planes *[64]plane) {
	if useAVX2 {
		transposeAVX2(c, planes)
		return
	}
	for i := range planes {
		planes[i] = plane{c[i], c[64+i], c[128+i], c[192+i]}
	}
	for size, mask := uint(32), uint64(1<<32-1); size > 0; size, mask = size/2, mask^mask<<(size/2) {
		swap := func(low, high uint64) (uint64, uint64) {
			differ := (low>>(size%64) ^ high) & mask
			return low ^ differ<<(size%64), high ^ differ
		}
		for i := uint(0); i < 64; i = (i + size + 1) &^ size {
			p, q := &planes[i], &planes[(i+size)%64]
			p.a, q.a = swap(p.a, q.a)
			p.b, q.b = swap(p.b, q.b)
			p.c, q.c = swap(p.c, q.c)
			p.d, q.d = swap(p.d, q.d)
		}
	}
}

package bitslice

import "unsafe"

// This file has the loops over planes in which a batch spends its time. A plane fits one AVX2
// register, so each loop has a counterpart in kernels_amd64.s, with exactly the same results.

// AssignPlanes copies the bits of some states from src to dst, which are the same or do not overlap.
func AssignPlanes(dst, src []Plane, states Plane) {
	src = src[:len(dst)]
	if useAVX2 {
		assignAVX2(unsafe.SliceData(dst), unsafe.SliceData(src), len(dst), states)
		return
	}
	for i := range dst {
		dst[i].Assign(src[i], states)
	}
}

// AllZero returns those states in which all the planes are 0.
func AllZero(planes []Plane, states Plane) Plane {
	if useAVX2 {
		return allZeroAVX2(unsafe.SliceData(planes), len(planes), states)
	}
	for i := range planes {
		states = states.AndNot(planes[i])
	}
	return states
}

// Widen sets n to an unsigned number of fewer bits, in all states.
func (n *Number) Widen(planes []Plane) {
	high := n[len(planes):] // also checks the length for the assembly
	if useAVX2 {
		widenAVX2(n, unsafe.SliceData(planes), len(planes))
		return
	}
	copy(n[:], planes)
	clear(high)
}

func (n *Number) Equal(m *Number, states Plane) Plane {
	if useAVX2 {
		return equalAVX2(n, m, states)
	}
	for i := range n {
		states = states.AndNot(n[i].Xor(m[i]))
	}
	return states
}

func (n *Number) Less(m *Number, states Plane) Plane {
	if useAVX2 {
		return lessAVX2(n, m, states)
	}
	var less Plane // the highest bit that differs decides
	for i := range SignBit {
		less = less.Xor(less.Xor(m[i]).And(n[i].Xor(m[i])))
	}
	return less.Xor(less.Xor(n[SignBit]).And(n[SignBit].Xor(m[SignBit]))).And(states)
}

// Add sets n to x + y, and returns the states in which an operand or the sum is not
// small. n may be an operand.
func (n *Number) Add(x, y *Number, states Plane) (overflow Plane) {
	if useAVX2 {
		return addAVX2(n, x, y, states)
	}
	overflow = x.Undefined(states).Or(y.Undefined(states))
	var carry, carryIn Plane
	for i := range n {
		differ := x[i].Xor(y[i])
		carryIn, carry = carry, x[i].And(y[i]).Or(differ.And(carry))
		n[i].Assign(differ.Xor(carryIn), states)
	}
	return overflow.Or(carry.Xor(carryIn).And(states)).Or(n.Undefined(states))
}

// AnyValue returns the value that n has in the first of a non-empty set of states, and
// those of the set that have it too.
func (n *Number) AnyValue(states Plane) (k int64, where Plane) {
	word, bit := states.first()
	if useAVX2 {
		return valueAVX2(n, word, 63-bit, states)
	}
	for i := range n {
		value := n[i].Words()[word] >> (bit & 63) & 1
		k |= int64(value) << i
		states = states.AndNot(n[i].Xor(Uniform(value)))
	}
	return k << (64 - numberBits) >> (64 - numberBits), states
}

// Transpose splits a column into planes, by swapping ever smaller blocks of bits.
func (c *Column) Transpose(planes *[64]Plane) {
	if useAVX2 {
		transposeAVX2(c, planes)
		return
	}
	for i := range planes {
		planes[i] = Plane{c[i], c[64+i], c[128+i], c[192+i]}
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

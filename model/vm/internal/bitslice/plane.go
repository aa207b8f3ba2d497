package bitslice

import (
	"encoding/binary"
	"math/bits"

	"lockcheck/model"
)

// States is the number of bits in a plane.
const States = model.MaxStreamed

// Plane holds one bit of each state of a batch, or a set of these states. It is a
// struct because the compiler would not keep an array in registers.
type Plane struct{ a, b, c, d uint64 }

// Uniform returns the plane whose bits all equal the lowest bit of x.
func Uniform(x uint64) Plane {
	x = -(x & 1)
	return Plane{x, x, x, x}
}

// FirstStates returns the set of the states below n.
func FirstStates(n int) Plane {
	word := func(from int) uint64 { return 1<<max(n-from, 0) - 1 }
	return Plane{word(0), word(64), word(128), word(192)}
}

func (p Plane) And(q Plane) Plane    { return Plane{p.a & q.a, p.b & q.b, p.c & q.c, p.d & q.d} }
func (p Plane) AndNot(q Plane) Plane { return Plane{p.a &^ q.a, p.b &^ q.b, p.c &^ q.c, p.d &^ q.d} }
func (p Plane) Or(q Plane) Plane     { return Plane{p.a | q.a, p.b | q.b, p.c | q.c, p.d | q.d} }
func (p Plane) Xor(q Plane) Plane    { return Plane{p.a ^ q.a, p.b ^ q.b, p.c ^ q.c, p.d ^ q.d} }
func (p Plane) Empty() bool          { return p.a|p.b|p.c|p.d == 0 }

func (p Plane) Words() [4]uint64 { return [...]uint64{p.a, p.b, p.c, p.d} }
func (p Plane) Has(i uint8) bool { return p.Words()[i/64]>>(i%64)&1 != 0 }

// first returns the word and the bit of the lowest state in a non-empty set.
func (p Plane) first() (word, bit int) {
	switch {
	case p.a != 0:
		return 0, bits.TrailingZeros64(p.a)
	case p.b != 0:
		return 1, bits.TrailingZeros64(p.b)
	case p.c != 0:
		return 2, bits.TrailingZeros64(p.c)
	}
	return 3, bits.TrailingZeros64(p.d)
}

// Assign copies the bits of some states from q.
func (p *Plane) Assign(q, states Plane) {
	p.a ^= (p.a ^ q.a) & states.a
	p.b ^= (p.b ^ q.b) & states.b
	p.c ^= (p.c ^ q.c) & states.c
	p.d ^= (p.d ^ q.d) & states.d
}

// List returns the states of a set in ascending order, in buf.
func (p Plane) List(buf *[States]uint8) []uint8 {
	const eachByte = 0x0101010101010101
	n := 0
	for k, set := range p.Words() {
		for first := uint64(64*k) * eachByte; set != 0; set, first = set>>8, first+8*eachByte {
			binary.LittleEndian.PutUint64(buf[n:], first+bitIndexes[uint8(set)])
			n += bits.OnesCount8(uint8(set))
		}
	}
	return buf[:n]
}

// bitIndexes lists the set bits of a byte, one index per byte.
var bitIndexes = func() (lists [256]uint64) {
	for set := 1; set < len(lists); set++ {
		lists[set] = lists[set&(set-1)]<<8 | uint64(bits.TrailingZeros(uint(set)))
	}
	return lists
}()

// Column holds one word of each state of a batch.
type Column [States]uint64

// Matching returns those states in which the planes in mask have the bits of value.
func Matching(planes []Plane, mask, value uint64, states Plane) Plane {
	for ; mask != 0; mask &= mask - 1 {
		i := bits.TrailingZeros64(mask) & 63
		states = states.AndNot(planes[i].Xor(Uniform(value >> i)))
	}
	return states
}

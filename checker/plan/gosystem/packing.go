package gosystem

import (
	"math/bits"
	"regexp"
)

// The search stores packed states, in which a field has only the bits that its values need. The
// user's functions get plain states: the struct as it lies in memory, and the counters of faults.

// A scalar is a number within one word of a plain state: a field, or a counter of faults. A field
// that straddles two words, as it can on a 32-bit processor, has a scalar in each.
type scalar struct {
	word, shift, bits int
	family            string // the path without indices, which the elements of an array share
	isBool            bool
}

var arrayIndex = regexp.MustCompile(`\[\d+\]`)

// scalars returns the scalars of a plain state of so many words. Padding has none.
func (l *layout) scalars(words int) (all []scalar) {
	for _, f := range l.fields {
		family := arrayIndex.ReplaceAllLiteralString(f.path, "[]")
		first := int(f.offset / wordBytes)

		var masks [2]uint64
		withinMasks := field{offset: f.offset % wordBytes, typ: f.typ}
		withinMasks.setAllBits(masks[:])
		for i, mask := range masks {
			if mask != 0 {
				all = append(all, scalar{first + i, bits.TrailingZeros64(mask), bits.OnesCount64(mask), family, f.isBool()})
			}
		}
	}

	for word := len(l.mask); word < words; word++ {
		all = append(all, scalar{word: word, bits: 64})
	}
	return all
}

// value reads a scalar as signed, whatever its type. So 255 in a byte, a common mark for
// "nobody", is -1, which is close to the other values.
func (c *scalar) value(plain []uint64) int64 {
	return int64(plain[c.word]<<(64-c.shift-c.bits)) >> (64 - c.bits)
}

// A slot is the place of a scalar in a packed state. It holds the scalar's distance from base.
type slot struct {
	base, plainMask       uint64 // at the scalar's place in its plain word
	excessMask            uint64 // the bits of plainMask for which a distance has no room
	packedMask            uint64
	plainWord, packedWord uint16
	rotation              uint8 // to the left, from the plain word to the packed one
}

// A packing converts between plain and packed states. Both directions visit only the fields that
// differ from those of a known state, because a step changes few, and the store's order puts
// similar states next to each other.
type packing struct {
	words  int      // of a packed state
	origin []uint64 // the plain state whose packed form is all zeros
	plain  []plainWord
	packed []packedWord
}

type plainWord struct {
	bitFields
	slots [wordBytes]slot // by a scalar's highest byte
}

type packedWord struct {
	bitFields
	slots [64]*slot // by a slot's highest bit
}

// bitFields divides some bits of a word into fields.
type bitFields struct {
	highest uint64 // the highest bit of each field
	lower   uint64 // their other bits
}

// add adds the field with the given bits, and returns the position of the highest.
func (f *bitFields) add(mask uint64) int {
	position := bits.Len64(mask) - 1
	f.highest |= 1 << position
	f.lower |= mask &^ (1 << position)
	return position
}

// changed returns the highest bit of each field in which two words differ. A difference in the
// lower bits carries into it.
func (f *bitFields) changed(a, b uint64) uint64 {
	diff := a ^ b
	return ((diff&f.lower + f.lower) | diff) & f.highest
}

// newPacking gives each scalar room for its range of values.
func newPacking(plainWords int, scalars []scalar, ranges []valueRange) *packing {
	p := &packing{
		origin: make([]uint64, plainWords),
		plain:  make([]plainWord, plainWords),
		packed: make([]packedWord, 1),
	}

	taken := 0 // bits of the last packed word
	for i, c := range scalars {
		width := ranges[i].width()
		if taken+width > 64 { // a slot lies within one word
			p.packed = append(p.packed, packedWord{})
			taken = 0
		}

		plainMask := lowBits(c.bits) << c.shift
		plain, packed := &p.plain[c.word], &p.packed[len(p.packed)-1]
		s := &plain.slots[plain.add(plainMask)/8]
		*s = slot{
			base:       uint64(ranges[i].low) << c.shift & plainMask,
			plainMask:  plainMask,
			excessMask: plainMask &^ (lowBits(width) << c.shift),
			packedMask: lowBits(width) << taken,
			plainWord:  uint16(c.word),
			packedWord: uint16(len(p.packed) - 1),
			rotation:   uint8((taken - c.shift) & 63),
		}
		if width > 0 {
			packed.slots[packed.add(s.packedMask)] = s
		}
		p.origin[c.word] |= s.base
		taken += width
	}
	p.words = len(p.packed)
	return p
}

func lowBits(n int) uint64 { return 1<<n - 1 }

// repack turns packed, the packed form of before, into that of after. If a value does not fit,
// packed is left invalid.
func (p *packing) repack(packed, before, after []uint64) (fits bool) {
	words, before := p.plain[:len(after)], before[:len(after)]
	var excess uint64
	for i, plain := range after {
		word := &words[i]
		for changed := word.changed(before[i], plain); changed != 0; changed &= changed - 1 {
			s := &word.slots[uint(bits.TrailingZeros64(changed))/8]
			distance := (plain - s.base) & s.plainMask
			excess |= distance & s.excessMask
			packed[s.packedWord] = packed[s.packedWord]&^s.packedMask | bits.RotateLeft64(distance, int(s.rotation))
		}
	}
	return excess == 0
}

// unpack turns plain, the plain form of the packed state before, into that of after.
// It also copies after to before.
func (p *packing) unpack(plain, before, after []uint64) {
	for i, packed := range after {
		word := &p.packed[i]
		for changed := word.changed(before[i], packed); changed != 0; changed &= changed - 1 {
			s := word.slots[bits.TrailingZeros64(changed)]
			distance := bits.RotateLeft64(packed&s.packedMask, -int(s.rotation))
			plain[s.plainWord] = plain[s.plainWord]&^s.plainMask | (distance+s.base)&s.plainMask
		}
		before[i] = packed
	}
}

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
	base                    uint64
	plainMask, packedMask   uint64 // before shifting
	plainWord, packedWord   uint16
	plainShift, packedShift uint8
}

// A packing converts between plain and packed states. Both directions visit only the fields that
// differ from those of a known state, because a step changes few, and the store's order puts
// similar states next to each other.
type packing struct {
	words       int      // of a packed state
	origin      []uint64 // the plain state whose packed form is all zeros
	used        []uint64 // by plain word: the bits that are not padding
	ofPlainByte []*slot
	ofPackedBit []*slot
}

// newPacking gives each scalar room for its range of values.
func newPacking(plainWords int, scalars []scalar, ranges []valueRange) *packing {
	p := &packing{
		words:       1,
		origin:      make([]uint64, plainWords),
		used:        make([]uint64, plainWords),
		ofPlainByte: make([]*slot, plainWords*wordBytes),
	}

	slots := make([]slot, len(scalars))
	for i, c := range scalars {
		width := ranges[i].width()
		if len(p.ofPackedBit)+width > 64*p.words { // a slot lies within one word
			p.ofPackedBit = append(p.ofPackedBit, make([]*slot, 64*p.words-len(p.ofPackedBit))...)
			p.words++
		}

		s := &slots[i]
		*s = slot{
			base:      uint64(ranges[i].low),
			plainMask: lowBits(c.bits), plainWord: uint16(c.word), plainShift: uint8(c.shift),
			packedMask: lowBits(width), packedWord: uint16(p.words - 1), packedShift: uint8(len(p.ofPackedBit) % 64),
		}
		for range width {
			p.ofPackedBit = append(p.ofPackedBit, s)
		}
		for b := range c.bits / 8 {
			p.ofPlainByte[c.word*wordBytes+c.shift/8+b] = s
		}
		p.origin[c.word] |= s.base & s.plainMask << c.shift
		p.used[c.word] |= s.plainMask << c.shift
	}
	return p
}

func lowBits(n int) uint64 { return 1<<n - 1 }

// repack turns packed, the packed form of before, into that of after. It reports whether the two
// states differ. If a value does not fit, packed is left invalid.
func (p *packing) repack(packed, before, after []uint64) (changed, fits bool) {
	var excess uint64
	for word, used := range p.used {
		for diff := (before[word] ^ after[word]) & used; diff != 0; {
			s := p.ofPlainByte[word*wordBytes+bits.TrailingZeros64(diff)/8]
			from, to := s.plainShift&63, s.packedShift&63

			distance := (after[word]>>from - s.base) & s.plainMask
			excess |= distance &^ s.packedMask
			packed[s.packedWord] = packed[s.packedWord]&^(s.packedMask<<to) | distance<<to

			diff &^= s.plainMask << from
			changed = true
		}
	}
	return changed, excess == 0
}

// unpack turns plain, the plain form of the packed state before, into that of after.
func (p *packing) unpack(plain, before, after []uint64) {
	for word, packed := range after {
		for diff := before[word] ^ packed; diff != 0; {
			s := p.ofPackedBit[word*64+bits.TrailingZeros64(diff)]
			from, to := s.packedShift&63, s.plainShift&63

			value := (packed>>from&s.packedMask + s.base) & s.plainMask
			plain[s.plainWord] = plain[s.plainWord]&^(s.plainMask<<to) | value<<to

			diff &^= s.packedMask << from
		}
	}
}

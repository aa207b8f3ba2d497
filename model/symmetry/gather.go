package symmetry

import "math/bits"

// keyLayout maps scattered bits of a packed state to a one-word sort key.
type keyLayout []keyBits

// keyBits selects bits of a word, and rotates them to their place in a key.
type keyBits struct {
	mask           uint64
	word, rotation uint8
}

// with also maps the masked bits at a position to those of the key from bit on.
func (l keyLayout) with(at position, mask uint64, bit uint8) keyLayout {
	return append(l, keyBits{mask << at.shift, at.word, (bit - at.shift) & 63})
}

// gather reads one key per layout from a state. Inlined, its loop would run out
// of registers.
//
//go:noinline
func gather(keys []uint64, layouts []keyLayout, state []uint64) {
	for i := range keys {
		var key uint64
		for _, b := range layouts[i] {
			key |= bits.RotateLeft64(state[b.word]&b.mask, int(b.rotation))
		}
		keys[i] = key
	}
}

// scatter writes a key into a state.
func (l keyLayout) scatter(state []uint64, key uint64) {
	for _, b := range l {
		word := &state[b.word]
		*word ^= (*word ^ bits.RotateLeft64(key, -int(b.rotation))) & b.mask
	}
}

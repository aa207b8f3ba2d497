package timed

import "math/bits"

// clockSet is a set of clock numbers.
type clockSet []uint64

func (s clockSet) has(c int32) bool { return s[c>>6]>>(c&63)&1 != 0 }
func (s clockSet) add(c int32)      { s[c>>6] |= 1 << (c & 63) }

func (s clockSet) set(c int32, member bool) {
	s[c>>6] = s[c>>6]&^(1<<(c&63)) | uint64(bit(member))<<(c&63)
}

// index returns how many members are below c, or -1 if c is none.
func (s clockSet) index(c int32) int32 {
	if c < 0 || !s.has(c) {
		return -1
	}
	n := bits.OnesCount64(s[c>>6] & (1<<(c&63) - 1))
	for _, w := range s[:c>>6] {
		n += bits.OnesCount64(w)
	}
	return int32(n)
}

// members appends the members to list, in ascending order.
func (s clockSet) members(list []int32) []int32 {
	for i, w := range s {
		for ; w != 0; w &= w - 1 {
			list = append(list, int32(64*i+bits.TrailingZeros64(w)))
		}
	}
	return list
}

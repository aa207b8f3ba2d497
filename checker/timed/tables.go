package timed

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"sync"
)

// paged is an array of rows that grows without copying, so it leaves no garbage and
// pointers into it stay valid.
type paged[T any] struct {
	pages [][]T
	width int // of a row
	len   int32
}

const pageRows = 512

// grow appends a row of zeros.
func (p *paged[T]) grow() {
	if p.len%pageRows == 0 {
		p.pages = append(p.pages, make([]T, pageRows*p.width))
	}
	p.len++
}

// extend appends rows of zeros until there are n.
func (p *paged[T]) extend(n int32) {
	for p.len < n {
		p.grow()
	}
}

func (p *paged[T]) row(i int32) []T {
	at := int(uint32(i)%pageRows) * p.width
	return p.pages[uint32(i)/pageRows][at : at+p.width]
}

// at returns the only element of a row.
func (p *paged[T]) at(i int32) *T { return &p.pages[uint32(i)/pageRows][uint32(i)%pageRows] }

// stateTable numbers packed states in the order in which they are added.
type stateTable struct {
	rows paged[uint64]
	// slots is an open-addressing index. A slot holds a state's hash above its number
	// plus 1. The top bits of the hash select the slot, so growing reads no states.
	slots []uint64
	shift uint
}

func newStateTable(words int) stateTable {
	const initialBits = 8
	return stateTable{rows: paged[uint64]{width: words}, slots: make([]uint64, 1<<initialBits), shift: 32 - initialBits}
}

func hashState(state []uint64) uint32 {
	var h uint64
	for _, w := range state {
		high, low := bits.Mul64(h^w^0xa0761d6478bd642f, 0x9e3779b97f4a7c15)
		h = high ^ low
	}
	return uint32(h * 0xe7037ed1a0b428db >> 32)
}

// find returns the number of a state, or -1, and its slot. It only reads.
func (t *stateTable) find(state []uint64, hash uint32) (n int32, slot int) {
	for slot = int(hash >> t.shift); t.slots[slot] != 0; slot = (slot + 1) & (len(t.slots) - 1) {
		if n := int32(t.slots[slot]) - 1; uint32(t.slots[slot]>>32) == hash && slices.Equal(state, t.rows.row(n)) {
			return n, slot
		}
	}
	return -1, slot
}

// add returns the number of a state, which it adds if it is new.
func (t *stateTable) add(state []uint64, hash uint32) int32 {
	n, slot := t.find(state, hash)
	if n >= 0 {
		return n
	}
	n = t.rows.len
	t.rows.grow()
	copy(t.rows.row(n), state)
	t.slots[slot] = uint64(hash)<<32 | uint64(n+1)
	if int(n) > len(t.slots)/3*2 {
		t.double()
	}
	return n
}

func (t *stateTable) double() {
	old := t.slots
	t.slots, t.shift = make([]uint64, 2*len(old)), t.shift-1
	for _, entry := range old {
		if entry == 0 {
			continue
		}
		slot := int(entry >> 32 >> t.shift)
		for t.slots[slot] != 0 {
			slot = (slot + 1) & (len(t.slots) - 1)
		}
		t.slots[slot] = entry
	}
}

// interned numbers distinct values by a key. Workers add to it concurrently, and read
// values only while none adds.
type interned[T any] struct {
	mu      sync.Mutex
	numbers map[string]int32
	values  []T
	bytes   int64
}

// numbers is a worker's own copy of the numbers that it has used, which needs no lock.
type numbers map[string]int32

// number returns the number of the value with that key, and calls value if it is new.
func (t *interned[T]) number(own numbers, k key, value func() T) int32 {
	if n, ok := own[string(k)]; ok {
		return n
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	text := string(k)
	n, ok := t.numbers[text]
	if !ok {
		if t.numbers == nil {
			t.numbers = map[string]int32{}
		}
		n = int32(len(t.values))
		t.numbers[text], t.values = n, append(t.values, value())
		t.bytes += internedBytes
	}
	own[text] = n
	return n
}

// internedBytes is about what a value takes with its key.
const internedBytes = 320

// key is a list of numbers as a map key.
type key []byte

func (k key) with(n int32) key {
	if uint32(n+1) < 0x80 {
		return append(k, byte(n+1))
	}
	return binary.AppendUvarint(k, uint64(uint32(n+1)))
}

func (k key) withList(list []int32) key {
	k = k.with(int32(len(list)))
	for _, n := range list {
		k = k.with(n)
	}
	return k
}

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

package timed

import (
	"encoding/binary"
	"sync"
)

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

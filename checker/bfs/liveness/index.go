package liveness

import (
	"errors"
	"math/bits"
	"sync/atomic"

	"lockcheck/checker/visited"
)

// fingerprintIndex numbers states by their slot in a linear-probing table of
// fingerprints, which is much faster than finding them in sorted runs. It is exact:
// it is used only if no two of its states share a fingerprint, and after a complete
// search every successor that the analysis covers is among them.
type fingerprintIndex struct {
	slots []atomic.Uint64 // a fingerprint, or 0 if empty
	words int             // of a state
}

const indexBytesPerState = 16

// FingerprintMask selects the bits of a fingerprint. Tests narrow it to force collisions.
var FingerprintMask = ^uint64(0)

var errCollision = errors.New("two states have the same fingerprint")

func newFingerprintIndex(states int64, words int) *fingerprintIndex {
	return &fingerprintIndex{make([]atomic.Uint64, states*indexBytesPerState/8+1), words}
}

// insert adds distinct states, and writes their numbers. It is safe for concurrent use.
func (x *fingerprintIndex) insert(states []uint64, numbers []int64) error {
	x.fingerprints(states, numbers)
	for i, fingerprint := range numbers {
		for {
			numbers[i] = x.slot(uint64(fingerprint))
			slot := &x.slots[numbers[i]]
			if slot.CompareAndSwap(0, uint64(fingerprint)) {
				break
			}
			if slot.Load() == uint64(fingerprint) {
				return errCollision
			}
		}
	}
	return nil
}

// locate writes the numbers of states that were inserted.
func (x *fingerprintIndex) locate(states []uint64, numbers []int64) {
	x.fingerprints(states, numbers)
	for i, fingerprint := range numbers {
		numbers[i] = x.slot(uint64(fingerprint))
	}
}

// fingerprints writes the fingerprints of states, and reads their home slots. In a loop
// that does nothing else, the cache misses overlap.
func (x *fingerprintIndex) fingerprints(states []uint64, dst []int64) {
	for i := range dst {
		dst[i] = int64(visited.Hash(states[i*x.words:][:x.words])&FingerprintMask | 1)
	}
	for _, fingerprint := range dst {
		x.slots[x.home(uint64(fingerprint))].Load()
	}
}

func (x *fingerprintIndex) home(fingerprint uint64) uint64 {
	i, _ := bits.Mul64(fingerprint, uint64(len(x.slots)))
	return i
}

// slot returns the slot that holds a fingerprint, or where it would go.
func (x *fingerprintIndex) slot(fingerprint uint64) int64 {
	for i := x.home(fingerprint); ; {
		if held := x.slots[i].Load(); held == fingerprint || held == 0 {
			return int64(i)
		}
		i++
		if i == uint64(len(x.slots)) {
			i = 0
		}
	}
}

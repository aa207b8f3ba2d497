package store

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"math/bits"
)

// A block holds strictly ascending keys. The first is in the run's index, and
// each other is coded relative to its predecessor:
//
//   - a one-word key as the varint of the difference;
//   - a wider key as the non-zero bytes of the XOR, since neighbours differ in a
//     few scattered fields. Each group of eight words starts with a bitmap of
//     the changed words, and each changed word with a bitmap of its bytes.

// blockRef is the entry of a block in the index of its run.
type blockRef[K key] struct {
	first K
	at    uint32 // where its bytes begin in the part
	size  uint32 // bytes
	keys  uint32
	sum   uint32
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

var errBlock = errors.New("invalid block encoding")

// deltaBytes bounds the encoded size of a key of w words.
func deltaBytes(w int) int { return binary.MaxVarintLen64 * w }

// putDelta encodes next at buf[at:] and returns the offset after it.
func putDelta[K key](buf []byte, at int, prev, next *K) int {
	if len(*next) == 1 {
		return at + binary.PutUvarint(buf[at:], (*next)[0]-(*prev)[0])
	}
	group := at
	for i := 0; i < len(*next); i++ {
		if i%8 == 0 {
			group, buf[at] = at, 0
			at++
		}
		x := (*prev)[i] ^ (*next)[i]
		if x == 0 {
			continue
		}
		buf[group] |= 1 << (i % 8)
		header, changed := at, byte(0)
		for at++; x != 0; at++ {
			shift := bits.TrailingZeros64(x) & 56
			buf[at] = byte(x >> shift)
			changed |= 1 << (shift / 8)
			x &^= 0xff << shift
		}
		buf[header] = changed
	}
	return at
}

// decodeBlock decodes a block into dst, which must have the capacity.
func decodeBlock[K key](dst []K, first *K, keys int, data []byte) ([]K, error) {
	dst = dst[:keys]
	dst[0] = *first
	var used int
	if len(*first) == 1 {
		used = decodeVarints(dst, data)
	} else {
		used = decodeXORs(dst, data)
	}
	if used != len(data) {
		return nil, errBlock
	}
	return dst, nil
}

// decodeVarints fills dst[1:] and returns the bytes used, or -1.
func decodeVarints[K key](dst []K, data []byte) int {
	k, at := dst[0][0], 0
	for n := 1; n < len(dst); n++ {
		for shift := 0; ; shift += 7 {
			if at >= len(data) {
				return -1
			}
			c := data[at]
			at++
			if k += uint64(c&0x7f) << (shift & 63); c < 0x80 {
				break
			}
		}
		dst[n][0] = k
	}
	return at
}

// decodeXORs fills dst[1:] and returns the bytes used, or -1.
func decodeXORs[K key](dst []K, data []byte) int {
	at := 0
	for n := 1; n < len(dst); n++ {
		k := &dst[n]
		*k = dst[n-1]
		for group := 0; group < len(*k); group += 8 {
			if at >= len(data) {
				return -1
			}
			words := data[at]
			for at++; words != 0; words &= words - 1 {
				i := group + bits.TrailingZeros8(words)
				if i >= len(*k) || at >= len(data) || at+bits.OnesCount8(data[at]) >= len(data) {
					return -1
				}
				changed, x := data[at], uint64(0)
				for at++; changed != 0; changed &= changed - 1 {
					x |= uint64(data[at]) << (8 * bits.TrailingZeros8(changed) & 63)
					at++
				}
				(*k)[i] ^= x
			}
		}
	}
	return at
}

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

// encodeKeys writes the keys that follow prev to buf, and returns their size.
func encodeKeys[K key](buf []byte, prev *K, keys []K) (size int) {
	if len(*prev) == 1 {
		return encodeVarints(buf, (*prev)[0], wordsOf(keys))
	}
	for i := range keys {
		size = putXOR(buf, size, prev, &keys[i])
		prev = &keys[i]
	}
	return size
}

func encodeVarints(buf []byte, prev uint64, keys []uint64) (at int) {
	for _, k := range keys {
		delta := k - prev
		for ; delta >= 0x80; delta >>= 7 {
			buf[at] = byte(delta) | 0x80
			at++
		}
		buf[at], prev = byte(delta), k
		at++
	}
	return at
}

// putXOR encodes next at buf[at:] and returns the offset after it.
func putXOR[K key](buf []byte, at int, prev, next *K) int {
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
		used = decodeVarints(wordsOf(dst), data)
	} else {
		used = decodeXORs(dst, data)
	}
	if used != len(data) {
		return nil, errBlock
	}
	return dst, nil
}

// decodeVarints fills dst[1:] and returns the bytes used, or -1.
func decodeVarints(dst []uint64, data []byte) int {
	k, at := dst[0], uint(0)
	for n := 1; n < len(dst); n++ {
		if at >= uint(len(data)) {
			return -1
		}
		c := data[at]
		at++
		k += uint64(c & 0x7f)
		for shift := 7; c >= 0x80; shift += 7 {
			if at >= uint(len(data)) {
				return -1
			}
			c = data[at]
			at++
			k += uint64(c&0x7f) << (shift & 63)
		}
		dst[n] = k
	}
	return int(at)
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

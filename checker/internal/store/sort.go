package store

import "math/bits"

const (
	digitBits = 11
	digits    = 1 << digitBits
	// insertionMax keys or fewer are sorted by insertion.
	insertionMax = 20
)

// sortKeys sorts keys and removes duplicates. The result is in keys or in tmp,
// which must be at least as long.
func sortKeys[K key](keys, tmp []K) []K {
	var k K
	src, dst := keys, tmp[:len(keys)]
	if len(k) > 1 || len(keys) <= insertionMax {
		sortMSD(src, dst, len(k)-1)
		return distinct(src)
	}
	// One word needs so few passes that least significant digit first is faster.
	for differ := differingBits(keys, 0); differ != 0; src, dst = dst, src {
		var ends [digits]uint32
		shift := bits.TrailingZeros64(differ)
		distribute(src, dst, ends[:], 0, shift)
		differ &^= (digits - 1) << shift
	}
	return distinct(src)
}

// sortMSD is a most-significant-digit radix sort of keys that are equal above
// the given word. It never looks at most digits of a wide key.
func sortMSD[K key](keys, tmp []K, word int) {
	if len(keys) <= insertionMax {
		insertionSort(keys)
		return
	}
	differ := differingBits(keys, word)
	for ; differ == 0; differ = differingBits(keys, word) {
		if word--; word < 0 {
			return
		}
	}
	var ends [1 << 8]uint32
	distribute(keys, tmp, ends[:], word, max(bits.Len64(differ)-8, 0))
	copy(keys, tmp)
	from := uint32(0)
	for _, to := range &ends {
		if to-from > 1 {
			sortMSD(keys[from:to], tmp[from:to], word)
		}
		from = to
	}
}

// differingBits returns the bits of a word that are not the same in all keys.
func differingBits[K key](keys []K, word int) (differ uint64) {
	first := keys[0][word]
	for i := range keys {
		differ |= keys[i][word] ^ first
	}
	return differ
}

// distribute is a stable counting sort by one digit. ends has a zero for each
// value of the digit, and receives the end of each bucket.
func distribute[K key](src, dst []K, ends []uint32, word, shift int) {
	mask := uint64(len(ends) - 1)
	for i := range src {
		ends[src[i][word]>>(shift&63)&mask]++
	}
	sum := uint32(0)
	for i, n := range ends {
		ends[i] = sum
		sum += n
	}
	for i := range src {
		at := &ends[src[i][word]>>(shift&63)&mask]
		dst[*at] = src[i]
		*at++
	}
}

func insertionSort[K key](keys []K) {
	for i := 1; i < len(keys); i++ {
		k := keys[i]
		j := i
		for ; j > 0 && less(&k, &keys[j-1]); j-- {
			keys[j] = keys[j-1]
		}
		keys[j] = k
	}
}

// distinct drops duplicates from sorted keys.
func distinct[K key](keys []K) []K {
	if len(keys) == 0 {
		return keys
	}
	n := 1
	for i := 1; i < len(keys); i++ {
		keys[n] = keys[i]
		n += int(below(&keys[n-1], &keys[n])) // sorted: below or equal
	}
	return keys[:n]
}

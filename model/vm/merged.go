package vm

import (
	"math/bits"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// mergedCodes is the set of a leaf's codes that a program does not tell apart. It stores the lowest
// in place of the others.
type mergedCodes uint16

const maxMergedCodes = 16

func (m mergedCodes) has(code uint64) bool { return m>>code&1 == 1 }

func (m mergedCodes) stored() uint64 { return uint64(bits.TrailingZeros16(uint16(m))) }

// possibleCodes returns the codes that leaf n may have, or none if they cannot be merged.
func (l *layout) possibleCodes(n int) (codes mergedCodes) {
	t, f := l.leaves[n].typ, &l.fields[n]
	if t.Kind != syntax.Enum || t.Count() > maxMergedCodes || f.undef || f.mask == 0 {
		return 0
	}
	for value := range t.Count() {
		if !l.neverHas(n, value) {
			codes |= 1 << (value - f.bias)
		}
	}
	return codes
}

// withMerged returns l with some codes merged, by slot. Every leaf keeps its bits.
func (l *layout) withMerged(merged map[string]mergedCodes) *layout {
	coarse := new(*l)
	coarse.fields = slices.Clone(l.fields)
	for n := range coarse.fields {
		coarse.fields[n].merged = merged[l.leaves[n].slot]
	}
	return coarse
}

// isForgotten reports whether all values of leaf n are merged.
func (l *layout) isForgotten(n int) bool {
	return l.fields[n].merged != 0 && l.fields[n].merged == l.possibleCodes(n)
}

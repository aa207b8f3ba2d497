package timed

import (
	"math"

	"lockcheck/checker/zone"
)

// signature is the part of a zone that decides which steps can still follow it.
// One zone is LU-simulated by another zone of the same node exactly if its
// signature is pointwise at most the other's.
//
// This is the aLU inclusion test of Herbreteau, Srivathsan and Walukiewicz
// (2012), with the terms that depend on one zone computed once. Only clocks with
// a lower bound L contribute a row, and only those with an upper bound U a
// column, so a signature is much smaller than its matrix.
//
// Unlike in the paper, a clock that equals L simulates all greater values. That
// is sound only because every guard is closed: x >= L, never x > L.
type signature []zone.Bound

// signature returns the signature of z, a zone of the node last entered. The
// result is valid until the next call.
func (p *passage) signature(z *zone.DBM) signature {
	sig := p.sig[:0]
	for x, up := range p.up {
		if up == zone.NoBound {
			continue
		}
		least := z.At(0, x)
		overdue := least < zone.LE(-up) // then the value of x no longer matters
		for y, low := range p.low {
			switch {
			case low == zone.NoBound || x == y:
			case overdue:
				sig = append(sig, math.MinInt64)
			default:
				sig = append(sig, min(z.At(y, x), least+zone.LT(low))) // adding LT keeps the strictness
			}
		}
	}
	p.sig = sig
	return sig
}

// subsumedBy reports whether s is at most the signature at the start of other.
func (s signature) subsumedBy(other signature) bool {
	other = other[:len(s)]
	for i, b := range s {
		if b > other[i] {
			return false
		}
	}
	return true
}

// antichain holds the maximal zones of one node.
type antichain struct {
	signatures signature   // concatenated, oldest first
	size       int         // number of signatures
	pending    []*zone.DBM // the zones of the newest ones, which belong to the next level
}

// subsumes reports whether a member subsumes sig. Recent members are likeliest to.
func (a *antichain) subsumes(sig signature) bool {
	for i := a.size - 1; i >= 0; i-- {
		if sig.subsumedBy(a.signatures[i*len(sig):]) {
			return true
		}
	}
	return false
}

// add inserts z as pending, and drops the members that it subsumes. The zones of
// pending ones go to spare.
func (a *antichain) add(sig signature, z *zone.DBM, spare *[]*zone.DBM) {
	signatures, pending, size := a.signatures[:0], a.pending[:0], 0
	for i := range a.size {
		member := a.signatures[i*len(sig):][:len(sig)]
		k := i - (a.size - len(a.pending))
		if member.subsumedBy(sig) {
			if k >= 0 {
				*spare = append(*spare, a.pending[k])
			}
			continue
		}
		signatures = append(signatures, member...)
		size++
		if k >= 0 {
			pending = append(pending, a.pending[k])
		}
	}
	*a = antichain{append(signatures, sig...), size + 1, append(pending, z)}
}

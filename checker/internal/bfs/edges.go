package bfs

import (
	"slices"
	"sync"

	"lockcheck/checker/internal/store"
)

// EdgeLog records every transition of a search by fingerprint, so that liveness
// and trace reconstruction need not expand all states again. It is only an
// accelerator: its readers give exact results even if fingerprints collide, and
// also work without it.
type EdgeLog struct {
	capacity   int64 // in bytes
	markFaults bool  // only liveness needs to know

	mu     sync.Mutex
	levels [][]Segment
	bytes  int64
}

// Segment lists expanded states, each followed by its successors.
type Segment []Entry

// Entry is a state's fingerprint, with two flags in the low bits.
type Entry uint64

const (
	sourceFlag Entry = 1 << iota
	markFlag         // on a source: a rule failed; on a successor: reached by a fault
)

// FingerprintMask selects the hash bits of a fingerprint. Tests narrow it to
// force collisions.
var FingerprintMask uint64 = 1<<62 - 1

// Fingerprint returns the fingerprint of a packed state.
func Fingerprint(state []uint64) uint64 { return store.Hash(state) & FingerprintMask }

// Fingerprint returns the fingerprint of the entry's state.
func (e Entry) Fingerprint() uint64 { return uint64(e >> 2) }

// Failed reports whether a rule failed in a source state.
func (e Entry) Failed() bool { return e&markFlag != 0 }

// Fault reports whether a successor is reached by a fault. It is recorded only
// if the system has a liveness property.
func (e Entry) Fault() bool { return e&markFlag != 0 }

// Level returns the segments of an expanded level, in no particular order.
func (g *EdgeLog) Level(depth int) []Segment {
	if depth >= len(g.levels) {
		return nil
	}
	return g.levels[depth]
}

// All yields each source state with its successors.
func (s Segment) All(yield func(source Entry, successors []Entry) bool) {
	for len(s) > 0 {
		n := 1
		for n < len(s) && s[n]&sourceFlag == 0 {
			n++
		}
		if !yield(s[0], s[1:n]) {
			return
		}
		s = s[n:]
	}
}

// record buffers a state and its successors, which start at first in l.succ.
func (g *EdgeLog) record(l *local, state []uint64, first int, failed bool) {
	l.edges = append(l.edges, newEntry(state, failed)|sourceFlag)
	for i := first; i < len(l.succ.Instances); i++ {
		fault := g.markFaults && l.IsFault(l.succ.Instances[i])
		l.edges = append(l.edges, newEntry(l.succ.States[i*len(state):][:len(state)], fault))
	}
}

func newEntry(state []uint64, marked bool) Entry {
	e := Entry(Fingerprint(state) << 2)
	if marked {
		e |= markFlag
	}
	return e
}

func (g *EdgeLog) overflowed() bool { return g.bytes > g.capacity }

func (g *EdgeLog) add(depth int, s Segment) {
	s = slices.Clone(s)
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.bytes += 8 * int64(cap(s)); g.overflowed() {
		return
	}
	if depth == len(g.levels) {
		g.levels = append(g.levels, nil)
	}
	g.levels[depth] = append(g.levels[depth], s)
}

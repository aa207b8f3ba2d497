package liveness

import (
	"math/bits"
	"slices"
	"sync/atomic"

	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/internal/worker"
)

// fingerprintIndex numbers states by their slot in a linear-probing table of
// fingerprints. It is exact: it is built only if no two visited states share a
// fingerprint, and after a complete search every successor is a visited state.
type fingerprintIndex []atomic.Uint64 // fingerprint plus 1, or 0 if empty

// IndexBytesPerState is the memory that liveness needs to use an edge log.
const IndexBytesPerState = 16

// newFingerprintIndex returns nil without an edge log or after a collision.
func newFingerprintIndex(r *bfs.Result) (fingerprintIndex, error) {
	if r.Edges == nil {
		return nil, nil
	}
	index := make(fingerprintIndex, r.States*IndexBytesPerState/8+1)
	sources := make([][]int32, len(r.Workers))
	var collided atomic.Bool
	for level := range r.Store.Levels() {
		err := r.Run(r.Edges.Segments(level), collided.Load, func(w *worker.Worker, i int) error {
			segment, err := r.Edges.Read(w.ID, level, i)
			sources[w.ID] = segment.Sources(sources[w.ID])
			for _, at := range sources[w.ID] {
				index.prefetch(segment[at].Fingerprint())
			}
			for _, at := range sources[w.ID] {
				if !index.add(segment[at].Fingerprint()) {
					collided.Store(true)
				}
			}
			return err
		})
		if err != nil || collided.Load() {
			return nil, err
		}
	}
	return index, nil
}

// add reports whether a fingerprint was new. It is safe for concurrent use.
func (x fingerprintIndex) add(fingerprint uint64) bool {
	for {
		slot := &x[x.slot(fingerprint)]
		if slot.CompareAndSwap(0, fingerprint+1) {
			return true
		}
		if slot.Load() == fingerprint+1 {
			return false
		}
	}
}

func (x fingerprintIndex) home(fingerprint uint64) uint64 {
	i, _ := bits.Mul64(fingerprint<<32, uint64(len(x)))
	return i
}

// prefetch reads the home slot of a fingerprint. In a loop that does nothing else, the
// cache misses overlap.
func (x fingerprintIndex) prefetch(fingerprint uint64) { x[x.home(fingerprint)].Load() }

// slot returns the slot that holds a fingerprint, or where it would go.
func (x fingerprintIndex) slot(fingerprint uint64) int64 {
	for i := x.home(fingerprint); ; {
		if held := x[i].Load(); held == fingerprint+1 || held == 0 {
			return int64(i)
		}
		if i++; i == uint64(len(x)) {
			i = 0
		}
	}
}

// propagateFromLog updates one level from the edge log.
func (l *Analysis) propagateFromLog(level int) error {
	first := l.sources[level] == nil
	if first {
		l.sources[level] = make([][]int32, l.Edges.Segments(level))
	}
	open := l.sources[level]
	return l.Run(len(open), l.stopped, func(w *worker.Worker, i int) error {
		if !first && len(open[i]) == 0 {
			return nil
		}
		segment, err := l.Edges.Read(w.ID, level, i)
		if err != nil {
			return err
		}
		h := &l.locals[w.ID]
		if first {
			open[i] = slices.Clone(l.propagateSegment(h, segment, l.openSources(h, segment)))
		} else {
			open[i] = l.propagateSegment(h, segment, open[i])
		}
		return nil
	})
}

// openSources returns the offsets of a segment's open sources, in a buffer of h.
func (l *Analysis) openSources(h *local, segment bfs.Segment) []int32 {
	h.pending = segment.Sources(h.pending)
	for _, at := range h.pending {
		l.index.prefetch(segment[at].Fingerprint())
	}
	return slices.DeleteFunc(h.pending, func(at int32) bool { return l.allSet(l.index.slot(segment[at].Fingerprint())) })
}

// propagateSegment updates the open sources at some offsets, and returns those that
// stay open.
func (l *Analysis) propagateSegment(h *local, segment bfs.Segment, open []int32) []int32 {
	states, ends := h.wanted[:0], h.numbers[:0] // each source, then its successors
	for _, at := range open {
		states = segment.AppendFaultFree(states, int(at))
		ends = append(ends, int64(len(states)))
	}
	h.wanted, h.numbers = states, ends
	for _, fingerprint := range states {
		l.index.prefetch(fingerprint)
	}
	left, from := open[:0], int64(0)
	for n, end := range ends {
		state, closed := l.index.slot(states[from]), false
		for i := from + 1; i < end && !closed; i++ {
			closed = l.inherit(state, l.index.slot(states[i])) && l.allSet(state)
		}
		if from = end; !closed {
			left = append(left, open[n])
		}
	}
	l.open.Add(int64(len(left) - len(open)))
	return left
}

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
	var collided atomic.Bool
	for level := range r.Store.Levels() {
		err := r.Run(r.Edges.Segments(level), collided.Load, func(w *worker.Worker, i int) error {
			segment, err := r.Edges.Read(w.ID, level, i)
			for source := range segment.All {
				if !index.add(source.Fingerprint()) {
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

// slot returns the slot that holds a fingerprint, or where it would go.
func (x fingerprintIndex) slot(fingerprint uint64) int64 {
	i, _ := bits.Mul64(fingerprint<<32, uint64(len(x)))
	for {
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
	if l.closed[level] == nil {
		l.closed[level] = make([][]bool, l.Edges.Segments(level))
	}
	closed := l.closed[level]
	return l.Run(len(closed), l.stopped, func(w *worker.Worker, i int) error {
		if closed[i] != nil && !slices.Contains(closed[i], false) {
			return nil
		}
		segment, err := l.Edges.Read(w.ID, level, i)
		if err == nil {
			closed[i] = l.propagateSegment(segment, closed[i])
		}
		return err
	})
}

// propagateSegment updates the sources that are not closed, and returns the new
// flags. closed is nil in the first sweep.
func (l *Analysis) propagateSegment(segment bfs.Segment, closed []bool) []bool {
	n, newlyClosed := -1, int64(0)
	for source, successors := range segment.All {
		if n++; n == len(closed) {
			closed = append(closed, false)
		} else if closed[n] {
			continue
		}
		state := l.index.slot(source.Fingerprint())
		if closed[n] = l.allSet(state); closed[n] {
			continue
		}
		for _, next := range successors {
			if next.Fault() {
				continue
			}
			if l.inherit(state, l.index.slot(next.Fingerprint())); l.allSet(state) {
				closed[n] = true
				newlyClosed++
				break
			}
		}
	}
	l.open.Add(-newlyClosed)
	return closed
}

package liveness

import (
	"math/bits"

	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/internal/worker"
)

// fingerprintIndex numbers states by their slot in a linear-probing table of
// fingerprints. It is exact: it is built only if no two visited states share a
// fingerprint, and after a complete search every successor is a visited state.
type fingerprintIndex []uint64 // fingerprint plus 1, or 0 if empty

// newFingerprintIndex returns nil without an edge log or after a collision.
func newFingerprintIndex(r *bfs.Result) fingerprintIndex {
	if r.Edges == nil {
		return nil
	}
	index := make(fingerprintIndex, 1<<bits.Len64(uint64(r.States*3/2)))
	for level := range r.Store.Levels() {
		for _, segment := range r.Edges.Level(level) {
			for source := range segment.All {
				slot := &index[index.slot(source.Fingerprint())]
				if *slot != 0 {
					return nil
				}
				*slot = source.Fingerprint() + 1
			}
		}
	}
	return index
}

// slot returns the slot that holds a fingerprint, or where it would go.
func (x fingerprintIndex) slot(fingerprint uint64) int64 {
	mask := uint64(len(x) - 1)
	i := fingerprint & mask
	for x[i] != fingerprint+1 && x[i] != 0 {
		i = (i + 1) & mask
	}
	return int64(i)
}

// propagateFromLog updates one level from the edge log.
func (l *Analysis) propagateFromLog(level int) error {
	segments := l.Edges.Level(level)
	return l.Run(len(segments), l.stopped, func(_ *worker.Worker, i int) error {
		var closed int64
		for source, successors := range segments[i].All {
			state := l.index.slot(source.Fingerprint())
			if l.allSet(state) {
				continue
			}
			for _, next := range successors {
				if next.Fault() {
					continue
				}
				if l.inherit(state, l.index.slot(next.Fingerprint())); l.allSet(state) {
					closed++
					break
				}
			}
		}
		l.open.Add(-closed)
		return nil
	})
}

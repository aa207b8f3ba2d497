package counterexample

import (
	"math/bits"
	"slices"

	"lockcheck/checker/internal/bfs"
)

// filter is a Bloom filter of fingerprints, with one hash function. A false
// positive only costs an expansion. The nil filter passes every state.
type filter []uint64

// newFilter returns a filter with at least 64 bits for each of n entries.
func newFilter(n int) filter { return make(filter, 1<<bits.Len(uint(n+1024))) }

func (f filter) add(fingerprint uint64) {
	f[fingerprint/64&uint64(len(f)-1)] |= 1 << (fingerprint % 64)
}

func (f filter) has(fingerprint uint64) bool {
	return f[fingerprint/64&uint64(len(f)-1)]>>(fingerprint%64)&1 != 0
}

// apply returns the packed states that pass the filter.
func (f filter) apply(states []uint64, words int) []uint64 {
	if f == nil {
		return states
	}
	var passed []uint64
	for state := range slices.Chunk(states, words) {
		if f.has(bfs.Fingerprint(state)) {
			passed = append(passed, state...)
		}
	}
	return passed
}

// candidates uses the edge log to find a superset of the states of level d that
// have a step into the next layer or a failing step.
func (g *Graph) candidates(d int) (filter, error) {
	if g.Edges == nil {
		return nil, nil
	}
	next := g.layers[d+1].states
	targets, sources := newFilter(next.Len()), newFilter(next.Len())
	for i := range next.Len() {
		targets.add(bfs.Fingerprint(next.State(i)))
	}
	for i := range g.Edges.Segments(d) {
		segment, err := g.Edges.Read(0, d, i)
		if err != nil {
			return nil, err
		}
		for source, successors := range segment.All {
			if source.Failed() || slices.ContainsFunc(successors, func(e bfs.Entry) bool { return targets.has(e.Fingerprint()) }) {
				sources.add(source.Fingerprint())
			}
		}
	}
	return sources, nil
}

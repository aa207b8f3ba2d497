package counterexample

import (
	"math/bits"
	"slices"

	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/internal/worker"
	"lockcheck/model"
)

// filter is a Bloom filter of fingerprints, with one hash function. A false
// positive only costs an expansion.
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
	var passed []uint64
	for state := range slices.Chunk(states, words) {
		if f.has(bfs.Fingerprint(state)) {
			passed = append(passed, state...)
		}
	}
	return passed
}

// A preselection returns some states of a chunk, among them all that a picker would
// take. It is much cheaper than the picker.
type preselection func(w *worker.Worker, states []uint64) []uint64

// candidates preselects the states of level d that have a step into the next layer or
// a failing step.
func (g *Graph) candidates(d int) (preselection, error) {
	next := g.layers[d+1].states
	targets := newFilter(next.Len())
	for i := range next.Len() {
		targets.add(bfs.Fingerprint(next.State(i)))
	}
	if g.Edges == nil {
		return func(w *worker.Worker, states []uint64) []uint64 { return g.expandTowards(w, states, targets) }, nil
	}
	sources := newFilter(next.Len())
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
	return func(_ *worker.Worker, states []uint64) []uint64 { return sources.apply(states, g.Words) }, nil
}

// expandTowards expands states in batches, and keeps those with a successor that passes
// the filter. A failure has no source, so it keeps its whole batch.
func (g *Graph) expandTowards(w *worker.Worker, states []uint64, targets filter) (kept []uint64) {
	batcher, _ := w.Batcher()
	streamer, ok := batcher.(model.Streamer)
	if !ok || len(states) < bfs.MinBatch*g.Words {
		return states
	}
	out, words := &w.Scratch, g.Words
	for batch := range slices.Chunk(states, model.MaxStreamed*words) {
		var leads [model.MaxStreamed]bool
		failed := false
		out.Reset()
		streamer.ExpandStream(batch, out, true, func(sources []uint8) {
			failed = failed || len(out.Failures) > 0
			for i, source := range sources {
				if targets.has(bfs.Fingerprint(out.States[i*words:][:words])) {
					leads[source] = true
				}
			}
		})
		for i := range len(batch) / words {
			if failed || leads[i] {
				kept = append(kept, batch[i*words:][:words]...)
			}
		}
	}
	return kept
}

package bfs

import (
	"math/bits"
	"slices"

	"lockcheck/checker/internal/property"
	"lockcheck/checker/internal/worker"
	"lockcheck/model"
)

// local holds one worker's buffers and findings.
type local struct {
	*worker.Worker
	succ  model.Successors // accumulates rule coverage
	ev    model.Evaluation
	found property.Findings
	edges []Entry // of the current chunk
	batch batchEdges
	moved [model.MaxStreamed / 64]uint64

	stepFails bool // the effect of some step has failed

	_ [64]byte // against false sharing between workers
}

// batchSize is roughly how many successors are added to the store at once.
const batchSize = 256

// MinBatch states repay the fixed cost of a call of the batch engine.
const MinBatch = 16

// expandChunk adds the successors of one chunk to the store.
func (s *search) expandChunk(l *local, depth, chunk int) error {
	states, err := s.Store.Read(l.ID, depth, chunk)
	if err != nil {
		return err
	}
	return s.expandStates(l, depth, states)
}

func (s *search) expandStates(l *local, depth int, states []uint64) (err error) {
	batcher, _ := l.Batcher()
	l.edges = l.edges[:0]
	if streamer, ok := batcher.(model.Streamer); ok && len(states) >= MinBatch*s.Words {
		err = s.expandBatches(l, streamer, depth, states)
	} else {
		err = s.expandEach(l, depth, states)
	}
	if err == nil && s.Edges != nil {
		s.Edges.add(depth, l.edges)
	}
	return err
}

func (s *search) expandEach(l *local, depth int, states []uint64) error {
	out, words, deadlock := &l.succ, s.Words, s.Table.DeadlockRow
	out.Reset()
	for ; len(states) > 0; states = states[words:] {
		state, first, failures := states[:words], len(out.Instances), len(out.Failures)
		l.Expand(state, out)
		if out.NeedRoom {
			return nil
		}
		if s.Edges != nil {
			s.Edges.record(l, state, first, len(out.Failures) > failures)
		}
		if deadlock < 0 && len(out.Instances) < batchSize && len(states) > words {
			continue
		}
		if deadlock >= 0 && l.Deadlocked(state, out) {
			l.found.Violate(deadlock, depth)
		}
		s.recordFailures(l, depth)
		if err := s.Store.Add(l.ID, out.States); err != nil {
			return err
		}
		out.Reset()
	}
	return nil
}

// expandBatches is a faster expandEach for many states.
func (s *search) expandBatches(l *local, streamer model.Streamer, depth int, states []uint64) (err error) {
	store := func(sources []uint8) {
		if err != nil || l.succ.NeedRoom {
			return
		}
		if s.Edges != nil {
			s.Edges.recordPiece(l, s.Words, sources)
		}
		s.recordFailures(l, depth)
		err = s.Store.Add(l.ID, l.succ.States)
	}
	l.succ.Reset()
	if s.Table.DeadlockRow >= 0 {
		l.succ.Moved = &l.moved
	}
	for batch := range slices.Chunk(states, model.MaxStreamed*s.Words) {
		l.batch.reset()
		clear(l.moved[:])
		if streamer.ExpandStream(batch, &l.succ, s.Edges != nil, store); err != nil || l.succ.NeedRoom {
			return err
		}
		if s.Edges != nil {
			l.edges = l.batch.appendTo(l.edges, batch, s.Words)
		}
		if s.Table.DeadlockRow >= 0 {
			s.findDeadlock(l, depth, batch)
		}
	}
	return nil
}

// findDeadlock looks at the states of a batch that the machine has not seen move.
func (s *search) findDeadlock(l *local, depth int, batch []uint64) {
	for k, moved := range l.moved {
		for still := ^moved; still != 0 && l.found.Violated[s.Table.DeadlockRow] > depth; still &= still - 1 {
			at := (64*k + bits.TrailingZeros64(still)) * s.Words
			if at >= len(batch) {
				return
			}
			if state := batch[at:][:s.Words]; l.Deadlocked(state, l.Successors(state)) {
				l.found.Violate(s.Table.DeadlockRow, depth)
			}
		}
	}
}

// recordFailures attributes a failing guard to the expanded state, and a
// failing effect to the step that leaves it.
func (s *search) recordFailures(l *local, depth int) {
	for i := range l.succ.Failures {
		f, at := &l.succ.Failures[i], depth+1
		if f.InGuard {
			at = depth
		} else {
			l.stepFails = true
		}
		l.found.Violate(s.Table.FailureRow(&f.Failure), at)
	}
}

// evaluate checks the properties on new states.
func (s *search) evaluate(l *local, states []uint64, depth int) {
	s.Table.SkipDecided(&l.ev, depth, &l.found)
	if batcher, ok := l.Batcher(); ok && len(states) >= MinBatch*s.Words && batcher.AllQuiet(states, &l.ev) {
		return
	}
	for words := s.Words; len(states) > 0; states = states[words:] {
		if l.EvaluateInto(&l.ev, states[:words]); !l.ev.Quiet {
			s.Table.Record(&l.ev, depth, &l.found)
		}
	}
}

package bfs

import (
	"math/bits"
	"slices"

	"lockcheck/checker/bfs/property"
	"lockcheck/model"
)

// local holds one worker's buffers and findings.
type local struct {
	*Worker
	succ  model.Successors // accumulates rule coverage
	ev    model.Evaluation
	found property.Findings
	moved [model.MaxStreamed / 64]uint64

	stepFails bool // the effect of some step has failed

	_ [64]byte // against false sharing between workers
}

// batchSize is roughly how many successors are added to the store at once.
const batchSize = 256

// expandChunk adds the successors of one chunk to the store.
func (s *search) expandChunk(l *local, depth, chunk int) error {
	states, err := s.Store.Read(l.ID, depth, chunk)
	if err != nil {
		return err
	}
	return s.expandStates(l, depth, states)
}

func (s *search) expandStates(l *local, depth int, states []uint64) error {
	if streamer := l.Streamer(states); streamer != nil {
		return s.expandBatches(l, streamer, depth, states)
	}
	return s.expandEach(l, depth, states)
}

func (s *search) expandEach(l *local, depth int, states []uint64) error {
	out, words, deadlock := &l.succ, s.Words, s.Table.DeadlockRow
	out.Reset()
	for ; len(states) > 0; states = states[words:] {
		state := states[:words]
		l.Expand(state, out)
		if out.NeedRoom {
			return nil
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
	store := func([]uint8) {
		if err != nil || l.succ.NeedRoom {
			return
		}
		s.recordFailures(l, depth)
		err = s.Store.Add(l.ID, l.succ.States)
	}
	l.succ.Reset()
	if s.Table.DeadlockRow >= 0 {
		l.succ.Moved = &l.moved
	}
	for batch := range slices.Chunk(states, model.MaxStreamed*s.Words) {
		clear(l.moved[:])
		if streamer.ExpandStream(batch, &l.succ, false, store); err != nil || l.succ.NeedRoom {
			return err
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

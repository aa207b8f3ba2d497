package liveness

import (
	"slices"

	"lockcheck/checker/internal/worker"
	"lockcheck/model"
)

// batch is a set of open states whose successors are looked up together.
type batch struct {
	succ       model.Successors
	open       []openState
	successors []uint64 // of all open states, without faults
	pending    []int32  // indices in open that have successors left to try
	wanted     []uint64 // the next successor of each pending state
	to         []int64  // the numbers of wanted
}

// propagateByExpanding updates one level without stored edges.
func (l *Analysis) propagateByExpanding(level int) error {
	chunks := len(l.done[level])
	step := max(1, min(batchChunks, chunks/(4*len(l.Workers))))
	return l.Run((chunks+step-1)/step, l.stopped, func(w *worker.Worker, task int) error {
		return l.resolve(w, level, task*step, min((task+1)*step, chunks))
	})
}

// openState is a state with an unset bit.
type openState struct {
	number   int64
	chunk, n int32 // where it is in the level
	step     int32 // next successor to try, as an index in batch.successors
	end      int32 // index after its last successor
}

// batchChunks bounds the chunks in a batch. Batching pays because their
// successors fall in many of the same blocks.
const batchChunks = 16

// batchWords bounds the memory for a batch's successors.
const batchWords = 1 << 20

// resolve updates the open states of some chunks. It looks up one successor of
// each at a time, because the first usually suffices.
func (l *Analysis) resolve(w *worker.Worker, level, from, to int) error {
	h := &l.locals[w.ID]
	for chunk := from; chunk < to; chunk++ {
		if err := l.expandOpen(w, level, chunk); err != nil {
			return err
		}
		if chunk+1 < to && len(h.successors) < batchWords {
			continue
		}
		for i := range h.open {
			h.pending = append(h.pending, int32(i))
		}
		for len(h.pending) > 0 {
			if err := l.follow(w); err != nil {
				return err
			}
		}
		l.markDone(h, level)
		h.open, h.successors, h.pending = h.open[:0], h.successors[:0], h.pending[:0]
	}
	return nil
}

// expandOpen adds the open states of a chunk and their successors to the batch.
func (l *Analysis) expandOpen(w *worker.Worker, level, chunk int) error {
	done := l.done[level][chunk]
	if done == nil {
		return nil
	}
	all, numbers, err := l.number(w, level, chunk)
	if err != nil {
		return err
	}
	h := &l.locals[w.ID]
	for n, number := range numbers {
		if done[n/64]>>(n%64)&1 != 0 {
			continue
		}
		h.succ.Reset()
		w.Expand(all[n*l.Words:(n+1)*l.Words], &h.succ)
		s := openState{number: number, chunk: int32(chunk), n: int32(n), step: int32(len(h.successors) / l.Words)}
		for k, id := range h.succ.Instances {
			if !w.IsFault(id) {
				h.successors = append(h.successors, h.succ.States[k*l.Words:(k+1)*l.Words]...)
			}
		}
		s.end = int32(len(h.successors) / l.Words)
		h.open = append(h.open, s)
	}
	return nil
}

// follow tries the next successor of each pending state.
func (l *Analysis) follow(w *worker.Worker) error {
	h := &l.locals[w.ID]
	h.wanted = h.wanted[:0]
	n := 0
	for _, i := range h.pending {
		if s := &h.open[i]; s.step < s.end && !l.allSet(s.number) {
			h.wanted = append(h.wanted, h.successors[int(s.step)*l.Words:][:l.Words]...)
			h.pending[n] = i
			n++
		}
	}
	h.pending = h.pending[:n]
	h.to = slices.Grow(h.to[:0], n)[:n]
	if err := l.locate(w, h.wanted, h.to); err != nil {
		return err
	}
	for j, i := range h.pending {
		s := &h.open[i]
		s.step++
		l.inherit(s.number, h.to[j])
	}
	return nil
}

// markDone records the states and chunks that now reach every goal.
func (l *Analysis) markDone(h *local, level int) {
	for i := 0; i < len(h.open); {
		chunk, open := h.open[i].chunk, false
		done := l.done[level][chunk]
		for ; i < len(h.open) && h.open[i].chunk == chunk; i++ {
			if s := &h.open[i]; l.allSet(s.number) {
				done[s.n/64] |= 1 << (s.n % 64)
				l.open.Add(-1)
			} else {
				open = true
			}
		}
		if !open {
			l.done[level][chunk] = nil
		}
	}
}

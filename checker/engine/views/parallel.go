package views

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// Tasks run in batches, during which the prover is read-only. A worker takes a chunk
// at a time. The sizes are fixed, so that no result depends on the number of workers.
const chunkSize, batchSize = 32, 4096

// changes are the writes to the prover that one chunk has deferred.
type changes struct {
	found    []queued
	taken    []uint64 // steps, by rule
	writes   []func()
	states   int64
	memory   int64
	runs     int
	err      error
	panicked string
}

// later defers a write until the end of the batch.
func (w *worker) later(write func()) { w.out.writes = append(w.out.writes, write) }

// charge counts a state against the limits.
func (w *worker) charge() error {
	w.out.states++
	if w.out.states%1024 == 1 && w.ctx.Err() != nil {
		return w.ctx.Err()
	}
	return w.exceeded(w.out.states, w.out.memory)
}

// exceeded returns the limit that so many more states and bytes would pass, if any.
func (p *prover) exceeded(states, memory int64) error {
	switch {
	case p.stats.States+states > p.MaxStates, p.MaxViews > 0 && p.stats.Views > p.MaxViews:
		return ErrStates
	case p.Memory > 0 && p.stats.Memory+memory > p.Memory:
		return ErrMemory
	}
	return nil
}

// parallel runs n tasks and commits their changes in order, up to the first error.
func (p *prover) parallel(ctx context.Context, n int, task func(w *worker, i int) error) error {
	for from := 0; from < n; from += batchSize {
		chunks := make([]changes, (min(n-from, batchSize)+chunkSize-1)/chunkSize)
		var next atomic.Int64
		var wg sync.WaitGroup
		for _, w := range p.workers[:min(len(p.workers), len(chunks))] {
			w.ctx = ctx
			wg.Go(func() {
				for c := int(next.Add(1)) - 1; c < len(chunks); c = int(next.Add(1)) - 1 {
					first := from + c*chunkSize
					w.runChunk(first, min(first+chunkSize, n), task)
					chunks[c] = w.out
					if w.out.err != nil || w.out.panicked != "" {
						next.Store(int64(len(chunks))) // all earlier chunks are already taken
					}
				}
			})
		}
		wg.Wait()
		for i := range chunks {
			if err := p.commit(&chunks[i]); err != nil {
				return err
			}
		}
		if p.Progress != nil {
			p.Progress(&p.stats)
		}
	}
	return nil
}

func (w *worker) runChunk(from, to int, task func(w *worker, i int) error) {
	defer func() {
		if cause := recover(); cause != nil {
			w.out.panicked = fmt.Sprintf("%v\n%s", cause, debug.Stack())
		}
	}()
	w.out = changes{taken: make([]uint64, len(w.stats.Taken))}
	clear(w.found)
	for i := from; i < to && w.out.err == nil; i++ {
		w.out.err = task(w, i)
	}
}

func (p *prover) commit(c *changes) error {
	if c.panicked != "" {
		panic(c.panicked) // on the caller's goroutine, where it can be recovered
	}
	p.stats.States += c.states
	for _, q := range c.found {
		if _, known := p.index[q.state]; known {
			continue
		}
		p.index[q.state], p.queue = len(p.queue), append(p.queue, q)
		p.stats.Memory += int64(len(q.state) + entryBytes)
		if p.width(state(q.state)) <= p.stats.Width {
			p.stats.Views++
		}
	}
	for rule, steps := range c.taken {
		p.took(rule, steps)
	}
	for _, write := range c.writes {
		write()
	}
	if c.err != nil {
		return c.err
	}
	return p.exceeded(0, 0)
}

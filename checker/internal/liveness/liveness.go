// Package liveness decides whether each liveness predicate can be reached from
// every state without taking a fault (AG EF p).
//
// It keeps one bit per state and goal, set at first where the goal holds. Sweeps
// over the levels, alternately backwards and forwards, copy bits from successors
// until nothing changes. Bits are only ever set, so the fixed point does not
// depend on the order of work. Successors come from the search's edge log if
// possible (logged.go), and otherwise from expanding states again (expand.go).
package liveness

import (
	"context"
	"slices"
	"sync/atomic"

	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/internal/property"
	"lockcheck/checker/internal/worker"
	"lockcheck/model"
	"lockcheck/model/murphi"
)

// Analysis records which goals are reachable from each state.
type Analysis struct {
	*bfs.Result
	ctx      context.Context
	progress func(level int, open int64)

	goals   []goal
	index   fingerprintIndex // numbers states; if nil, the store does
	reaches []uint32         // bit i*len(goals)+g: state i reaches goal g
	done    [][][]uint64     // by level and chunk: bitmap of states known to reach every goal; nil if all do
	sources [][][]int32      // by level and segment of the edge log: offsets of the open states; nil at first
	open    atomic.Int64     // states with an unset bit
	changed atomic.Bool      // in this sweep
	locals  []local          // by worker
}

// goal is one instance of a liveness property.
type goal struct {
	row   int // in the property table
	value int // in an Evaluation
}

// local holds one worker's buffers.
type local struct {
	numbers []int64 // of the states of a chunk
	ev      model.Evaluation
	batch
}

// Decide analyses a complete search and adds the violations to r.Found. If ctx
// ends first, it sets r.Limit instead.
func Decide(ctx context.Context, r *bfs.Result, progress func(level int, open int64)) (*Analysis, error) {
	l := &Analysis{Result: r, ctx: ctx, progress: progress}
	if err := l.init(); err != nil {
		return nil, err
	}
	propagate := l.propagateByExpanding
	if l.index != nil {
		propagate, l.sources = l.propagateFromLog, make([][][]int32, l.Store.Levels())
	}
	err := l.sweep(true, func(level int) error {
		return l.Run(len(l.done[level]), l.stopped, func(w *worker.Worker, chunk int) error { return l.evaluate(w, level, chunk) })
	})
	for backwards := true; err == nil && l.Limit == nil && l.open.Load() > 0; backwards = !backwards {
		if !l.changed.Swap(false) {
			return l, l.recordViolations()
		}
		err = l.sweep(backwards, propagate)
	}
	return l, err
}

func (l *Analysis) init() error {
	for i, row := range l.Table.Rows {
		if row.Kind == property.Liveness {
			for n := range row.Instances {
				l.goals = append(l.goals, goal{i, row.First + n})
			}
		}
	}
	var err error
	if l.index, err = newFingerprintIndex(l.Result); err != nil {
		return err
	}
	slots := int64(len(l.index))
	if l.index == nil {
		if err := l.Store.Compact(); err != nil {
			return err
		}
		slots = l.Store.Slots()
	}
	l.reaches = make([]uint32, (slots*int64(len(l.goals))+31)/32)
	l.locals = make([]local, len(l.Workers))
	for i := range l.locals {
		l.locals[i].succ = model.Successors{NoFaults: true, CoverStmts: make([]bool, l.System.CoverStmts())}
		l.settleOthers(&l.locals[i].ev)
	}
	for level := range l.Store.Levels() {
		l.done = append(l.done, make([][]uint64, l.Store.Chunks(level)))
	}
	return nil
}

func (l *Analysis) stopped() bool { return l.ctx.Err() != nil }

// sweep calls f for every level.
func (l *Analysis) sweep(backwards bool, f func(level int) error) error {
	last := l.Store.Levels() - 1
	for level := range last + 1 {
		if backwards {
			level = last - level
		}
		if err := f(level); err != nil {
			return err
		}
		if l.Limit = bfs.Interrupted(l.ctx, last); l.Limit != nil {
			break
		}
		l.progress(level, l.open.Load())
	}
	return nil
}

// locate finds the numbers of visited states.
func (l *Analysis) locate(w *worker.Worker, states []uint64, numbers []int64) error {
	if l.index == nil {
		return l.Store.Locate(w.ID, states, numbers)
	}
	for i := range numbers {
		numbers[i] = int64(bfs.Fingerprint(states[i*l.Words:][:l.Words]))
	}
	for _, fingerprint := range numbers {
		l.index.prefetch(uint64(fingerprint))
	}
	for i, fingerprint := range numbers {
		numbers[i] = l.index.slot(uint64(fingerprint))
	}
	return nil
}

// settleOthers makes ev skip everything but the goals.
func (l *Analysis) settleOthers(ev *model.Evaluation) {
	ev.ValuesOnly = true // the search has recorded the failures
	n := 0
	for _, p := range l.System.Properties() {
		for range p.Instances {
			if p.Kind != murphi.Liveness {
				ev.Settle(n)
			}
			n++
		}
	}
}

// number returns the states of a chunk and their numbers.
func (l *Analysis) number(w *worker.Worker, level, chunk int) ([]uint64, []int64, error) {
	all, err := l.Store.Read(w.ID, level, chunk)
	if err != nil {
		return nil, nil, err
	}
	h := &l.locals[w.ID]
	n := len(all) / l.Words
	h.numbers = slices.Grow(h.numbers[:0], n)[:n]
	return all, h.numbers, l.locate(w, all, h.numbers)
}

// evaluate sets the bits of the states in which the predicates hold.
func (l *Analysis) evaluate(w *worker.Worker, level, chunk int) error {
	all, numbers, err := l.number(w, level, chunk)
	if err != nil {
		return err
	}
	ev := &l.locals[w.ID].ev
	done, open := make([]uint64, (len(numbers)+63)/64), int64(0)
	for n, i := range numbers {
		w.EvaluateInto(ev, all[n*l.Words:(n+1)*l.Words])
		for g, goal := range l.goals {
			if ev.Values[goal.value] {
				l.set(i, g)
			}
		}
		if l.allSet(i) {
			done[n/64] |= 1 << (n % 64)
		} else {
			open++
		}
	}
	if open > 0 {
		l.done[level][chunk] = done
		l.open.Add(open)
	}
	return nil
}

// allSet reports whether all bits of a state are set.
func (l *Analysis) allSet(i int64) bool {
	for g := range l.goals {
		if !l.get(i, g) {
			return false
		}
	}
	return true
}

func (l *Analysis) get(i int64, goal int) bool {
	b := uint64(i)*uint64(len(l.goals)) + uint64(goal)
	return atomic.LoadUint32(&l.reaches[b/32])>>(b%32)&1 != 0
}

func (l *Analysis) set(i int64, goal int) {
	b := uint64(i)*uint64(len(l.goals)) + uint64(goal)
	if word, bit := &l.reaches[b/32], uint32(1)<<(b%32); atomic.LoadUint32(word)&bit == 0 {
		atomic.OrUint32(word, bit)
		if !l.changed.Load() {
			l.changed.Store(true)
		}
	}
}

// inherit gives a state the goals that its successor reaches, and reports whether
// there are any.
func (l *Analysis) inherit(state, successor int64) (some bool) {
	for g := range l.goals {
		if l.get(successor, g) {
			l.set(state, g)
			some = true
		}
	}
	return some
}

// recordViolations records the minimum depth at which each goal is unreachable.
func (l *Analysis) recordViolations() error {
	w := l.Workers[0]
	for d := range l.done {
		for chunk, done := range l.done[d] {
			if done == nil {
				continue
			}
			_, numbers, err := l.number(w, d, chunk)
			if err != nil {
				return err
			}
			for _, i := range numbers {
				for g, goal := range l.goals {
					if !l.get(i, g) {
						l.Found.Violate(goal.row, d)
					}
				}
			}
		}
	}
	return nil
}

// Stuck reports, for each state, whether a goal of the row is unreachable from
// it.
func (l *Analysis) Stuck(w *worker.Worker, row int, states []uint64) ([]bool, error) {
	numbers := make([]int64, len(states)/l.Words)
	if err := l.locate(w, states, numbers); err != nil {
		return nil, err
	}
	stuck := make([]bool, len(numbers))
	for n, i := range numbers {
		for g, goal := range l.goals {
			stuck[n] = stuck[n] || goal.row == row && !l.get(i, g)
		}
	}
	return stuck, nil
}

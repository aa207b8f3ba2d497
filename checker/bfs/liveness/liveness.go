// Package liveness decides whether each liveness predicate can be reached from
// every state without taking a fault or an optional step (AG EF p).
//
// It keeps one bit per state and goal, set at first where the goal holds. A state with
// an unset bit is open. Sweeps over the levels, alternately forwards and backwards, copy
// bits from the successors of open states until nothing changes. Bits are only ever set,
// so the fixed point does not depend on the order of work.
//
// The first sweep expands the open states again. It goes forwards, because recovering
// from a fault usually leads to an earlier level. Few states stay open, and their steps
// are cached for the later sweeps (propagate.go).
//
// Most states have a client that is paused or cut off. A first attempt leaves those out (unstalled.go).
package liveness

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Limits bound the memory that makes an analysis faster. Results do not depend on them.
type Limits struct {
	IndexBytes int64 // for numbering the states
	CacheBytes int64 // for the steps of open states, and again for successors that wait for their numbers
}

// Analysis records which goals are reachable from each state.
type Analysis struct {
	*bfs.Result
	ctx      context.Context
	limits   Limits
	progress func(level int, open int64)

	isStalled func(state []uint64) bool // if set, the analysis covers only the other states

	goals      []goal
	index      *fingerprintIndex // numbers states; if nil, the store does
	bits       []uint32          // bit i*len(goals)+g: state i reaches goal g
	spans      [][]span          // by level: those with open states
	open       int64             // states, in all spans
	cacheBytes atomic.Int64
	locals     []local // by worker
}

// goal is one instance of a liveness property.
type goal struct {
	row   int // in the property table
	value int // in an Evaluation
}

// span is the unit of work: some consecutive chunks of a level.
type span struct {
	level, first, end int

	open    int64 // states
	changed bool  // in this sweep
	cached  bool  // steps has all steps of the open states
	steps   []step
}

const maxSpanChunks = 16

// local holds one worker's buffers.
type local struct {
	chunkNumbers []int64
	unstalled    []uint64 // of a chunk
	ev           model.Evaluation
	batch
}

// Decide analyses a complete search and adds the violations to r.Found. If ctx
// ends first, it sets r.Limit instead.
func Decide(ctx context.Context, r *bfs.Result, limits Limits, progress func(level int, open int64)) (*Analysis, error) {
	l := newAnalysis(ctx, r, limits, progress)
	if holds, err := l.holdsInUnstalledStates(); holds || err != nil || l.Limit != nil {
		return l, err
	}

	l = newAnalysis(ctx, r, limits, progress)
	if err := l.solve(r.States); err != nil || l.Limit != nil {
		return l, err
	}
	return l, l.recordViolations()
}

// solve finds the goals that each of the covered states reaches, given their number.
func (l *Analysis) solve(states int64) error {
	err := l.markGoals(states, states*indexBytesPerState <= l.limits.IndexBytes)
	if errors.Is(err, errCollision) {
		err = l.markGoals(states, false)
	}
	for backwards, changed := false, true; changed && err == nil && l.Limit == nil && l.open > 0; backwards = !backwards {
		changed, err = l.sweep(backwards, l.propagate)
	}
	return err
}

func newAnalysis(ctx context.Context, r *bfs.Result, limits Limits, progress func(level int, open int64)) *Analysis {
	l := &Analysis{Result: r, ctx: ctx, limits: limits, progress: progress, locals: make([]local, len(r.Workers))}
	for i, row := range l.Table.Rows {
		if row.Kind == property.Liveness {
			for n := range row.Instances {
				l.goals = append(l.goals, goal{i, row.First + n})
			}
		}
	}
	for i := range l.locals {
		l.locals[i].out = l.NewSuccessors()
		l.locals[i].out.NoFaults = true
		l.settleOthers(&l.locals[i].ev)
	}
	return l
}

// settleOthers makes ev skip everything but the goals.
func (l *Analysis) settleOthers(ev *model.Evaluation) {
	ev.ValuesOnly = true // the search has recorded the failures
	n := 0
	for _, p := range l.System.Properties() {
		for range p.Instances {
			if p.Kind != syntax.Liveness {
				ev.Settle(n)
			}
			n++
		}
	}
}

// markGoals numbers the covered states, and sets the bits of those in which the predicates hold.
func (l *Analysis) markGoals(states int64, indexed bool) error {
	number, slots := l.locate, int64(0)
	if indexed {
		l.index = newFingerprintIndex(states, l.Words)
		number = func(_ *bfs.Worker, states []uint64, numbers []int64) error { return l.index.insert(states, numbers) }
		slots = int64(len(l.index.slots))
	} else {
		if err := l.Store.Compact(); err != nil {
			return err
		}
		l.index, slots = nil, l.Store.Slots()
	}
	l.bits = make([]uint32, (slots*int64(len(l.goals))+31)/32)
	l.spans, l.open = l.divide(), 0
	_, err := l.sweep(false, func(w *bfs.Worker, s *span) error {
		ev := &l.locals[w.ID].ev
		return l.each(w, s, number, func(state []uint64, i int64) {
			w.EvaluateInto(ev, state)
			cutOff := l.TopBit && w.OutOfTokens(state) // any goal might still be reached
			for g, goal := range l.goals {
				if ev.Values[goal.value] || cutOff {
					l.set(i, g)
				}
			}
			if !l.reachesAll(i) {
				s.open++
			}
		})
	})
	return err
}

// divide splits each level into enough spans to keep the workers busy.
func (l *Analysis) divide() [][]span {
	spans := make([][]span, l.Store.Levels())
	for level := range spans {
		chunks := l.Store.Chunks(level)
		size := max(1, min(maxSpanChunks, chunks/(4*len(l.Workers))))
		for first := 0; first < chunks; first += size {
			spans[level] = append(spans[level], span{level: level, first: first, end: min(first+size, chunks)})
		}
	}
	return spans
}

// sweep calls f for the spans of each level in turn, and reports whether one has changed.
func (l *Analysis) sweep(backwards bool, f func(*bfs.Worker, *span) error) (changed bool, err error) {
	last := len(l.spans) - 1
	for level := range last + 1 {
		if backwards {
			level = last - level
		}
		spans := l.spans[level]
		if len(spans) == 0 {
			continue
		}
		for i := range spans {
			l.open -= spans[i].open
			spans[i].changed = false
		}
		stopped := func() bool { return l.ctx.Err() != nil }
		if err := l.Run(len(spans), stopped, func(w *bfs.Worker, i int) error { return f(w, &spans[i]) }); err != nil {
			return false, err
		}
		l.Limit = bfs.Interrupted(l.ctx, last)
		if l.Limit != nil {
			break
		}
		for i := range spans {
			l.open += spans[i].open
			changed = changed || spans[i].changed
		}
		l.spans[level] = slices.DeleteFunc(spans, func(s span) bool { return s.open == 0 })
		l.progress(level, l.open)
	}
	return changed, nil
}

// A numbering writes the numbers of visited states.
type numbering func(w *bfs.Worker, states []uint64, numbers []int64) error

// locate is the numbering of states that have their numbers already.
func (l *Analysis) locate(w *bfs.Worker, states []uint64, numbers []int64) error {
	if l.index == nil {
		return l.Store.Locate(w.ID, states, numbers)
	}
	l.index.locate(states, numbers)
	return nil
}

// each calls f for the covered states of a span.
func (l *Analysis) each(w *bfs.Worker, s *span, number numbering, f func(state []uint64, number int64)) error {
	h := &l.locals[w.ID]
	for chunk := s.first; chunk < s.end; chunk++ {
		states, err := l.Store.Read(w.ID, s.level, chunk)
		if err != nil {
			return err
		}
		states = l.covered(w, states)
		n := len(states) / l.Words
		h.chunkNumbers = slices.Grow(h.chunkNumbers[:0], n)[:n]
		if err := number(w, states, h.chunkNumbers); err != nil {
			return err
		}
		for i, number := range h.chunkNumbers {
			f(states[i*l.Words:][:l.Words], number)
		}
	}
	return nil
}

// reachesAll reports whether all bits of a state are set.
func (l *Analysis) reachesAll(i int64) bool {
	for g := range l.goals {
		if !l.reaches(i, g) {
			return false
		}
	}
	return true
}

func (l *Analysis) reaches(i int64, goal int) bool {
	b := uint64(i)*uint64(len(l.goals)) + uint64(goal)
	return atomic.LoadUint32(&l.bits[b/32])>>(b%32)&1 != 0
}

func (l *Analysis) set(i int64, goal int) {
	b := uint64(i)*uint64(len(l.goals)) + uint64(goal)
	atomic.OrUint32(&l.bits[b/32], 1<<(b%32))
}

// recordViolations records the minimum depth at which each goal is unreachable.
func (l *Analysis) recordViolations() error {
	for level, spans := range l.spans {
		for i := range spans {
			err := l.each(l.Workers[0], &spans[i], l.locate, func(_ []uint64, number int64) {
				for g, goal := range l.goals {
					if !l.reaches(number, g) {
						l.Found.Violate(goal.row, level)
					}
				}
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// Stuck reports, for each state, whether a goal of the row is unreachable from
// it.
func (l *Analysis) Stuck(w *bfs.Worker, row int, states []uint64) ([]bool, error) {
	numbers := make([]int64, len(states)/l.Words)
	stuck := make([]bool, len(numbers))
	if l.isStalled != nil { // such an analysis is kept only if no state is stuck
		return stuck, nil
	}
	if err := l.locate(w, states, numbers); err != nil {
		return nil, err
	}
	for n, i := range numbers {
		for g, goal := range l.goals {
			stuck[n] = stuck[n] || goal.row == row && !l.reaches(i, g)
		}
	}
	return stuck, nil
}

package bfs

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync/atomic"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
)

// Limit says why a search stopped early; see checker.Limit.
type Limit struct {
	Kind  string
	Value string
	// Depth is the last fully checked level. A level that is stored but not
	// fully expanded does not count: it may hide a deadlock or a failing guard.
	Depth int
}

// Interrupted returns the limit for a finished context, or nil.
func Interrupted(ctx context.Context, depth int) *Limit {
	switch err := ctx.Err(); {
	case err == nil:
		return nil
	case errors.Is(err, context.DeadlineExceeded):
		return &Limit{Kind: checker.LimitTime, Depth: depth}
	}
	return &Limit{Kind: checker.LimitInterrupt, Depth: depth}
}

func (s *search) stopped() bool { return s.ctx.Err() != nil }

// stopBefore reports whether to stop instead of expanding a level. It sets
// s.Limit if a limit is the reason.
func (s *search) stopBefore(depth int, inspect func(depth int) (bool, error)) (bool, error) {
	if s.opt.Decisive != "" && !s.undecided(s.opt.Decisive) {
		return true, nil
	}
	var limit *Limit
	switch opt, found := &s.opt, &s.Found; {
	case opt.First && found.Any(), found.Violated[s.Table.SpecRow] != property.Never, s.Table.AllViolated(found):
		return true, nil
	case opt.ViolationBudget > 0 && s.States > opt.ViolationBudget && found.Any() && !slices.ContainsFunc(opt.Awaited, s.undecided):
		s.Limit = &Limit{checker.LimitBudget, strconv.FormatInt(opt.ViolationBudget, 10), depth - 1}
		return true, nil
	case opt.MaxStates > 0 && s.States > opt.MaxStates:
		limit = &Limit{checker.LimitStates, strconv.FormatInt(opt.MaxStates, 10), depth}
	case opt.MaxDepth != nil && depth >= *opt.MaxDepth:
		limit = &Limit{checker.LimitDepth, strconv.Itoa(*opt.MaxDepth), depth}
	default:
		return false, nil
	}
	more, err := inspect(depth)
	if errors.Is(err, visited.ErrStopped) {
		s.Limit = Interrupted(s.ctx, depth-1)
		return true, nil
	}
	if more {
		s.Limit = limit
	}
	return more, err
}

// undecided reports whether no property of that name is violated yet.
func (s *search) undecided(name string) bool {
	for i, row := range s.Table.Rows {
		if row.Name == name && s.Found.Violated[i] != property.Never {
			return false
		}
	}
	return true
}

// inspect checks the last permitted level for deadlocks and failing guards, and
// reports whether anything lies beyond it. If not, the limit cut nothing off.
// It returns [visited.ErrStopped] if the search is stopped first.
func (s *search) inspect(depth int) (bool, error) {
	// The first chunk nearly always has a new successor. Then no other need be stored.
	chunks := s.Store.Chunks(depth)
	more, err := s.inspectChunks(depth, 0, min(1, chunks), false)
	if err == nil && chunks > 1 {
		more, err = s.inspectChunks(depth, 1, chunks, more)
	}
	if err != nil {
		return false, err
	}
	return more, s.gather(depth)
}

// inspectChunks is inspect for some chunks. more is the result of those before them.
func (s *search) inspectChunks(depth, from, to int, more bool) (bool, error) {
	var stepFails atomic.Bool
	err := s.Run(to-from, nil, func(w *Worker, task int) error {
		if s.stopped() {
			return visited.ErrStopped
		}
		states, err := s.Store.Read(w.ID, depth, from+task)
		if err != nil {
			return err
		}
		s.inspectStates(s.locals[w.ID], states, depth, func(fails bool) {
			if fails {
				stepFails.Store(true)
			}
			if !more && err == nil {
				err = s.Store.Add(w.ID, w.Scratch.States)
			}
		})
		return err
	})
	if err != nil || more {
		return more, err
	}
	more, err = s.Store.Discard()
	return more || stepFails.Load(), err
}

// inspectStates records the violations of the states themselves. It calls piece with some
// of their successors in l.Scratch, until it has passed all.
func (s *search) inspectStates(l *local, states []uint64, depth int, piece func(stepFails bool)) {
	streamer := l.Streamer(states)
	if streamer == nil || s.Table.DeadlockRow >= 0 {
		for state := range slices.Chunk(states, s.Words) {
			piece(l.Inspect(state, depth, &l.found))
		}
		return
	}
	l.Scratch.Reset()
	for batch := range slices.Chunk(states, model.MaxStreamed*s.Words) {
		streamer.ExpandStream(batch, &l.Scratch, false, func([]uint8) { piece(l.InspectFailures(depth, &l.found)) })
	}
}

// outOfMemory reports whether the store exceeds its limit and cannot spill.
func (s *search) outOfMemory() bool {
	c := &s.opt.Store
	return c.Memory > 0 && c.Spill == nil && c.Run == nil && s.Store.Charged() > c.Memory
}

// rollBack stops the search and undoes the partial expansion of a level, whose
// findings depend on scheduling.
func (s *search) rollBack(limit *Limit, depth int, before Tally) {
	s.Limit, s.Tally = limit, before
	s.Store.Truncate(depth + 1)
}

// stopAtLimit turns a full disk or a stopped store into a limit, and returns other errors.
func (s *search) stopAtLimit(err error, depth int, before Tally) error {
	switch {
	case errors.Is(err, visited.ErrFull):
		s.rollBack(&Limit{Kind: checker.LimitDisk, Depth: depth - 1}, depth, before)
	case errors.Is(err, visited.ErrStopped):
		s.rollBack(Interrupted(s.ctx, depth-1), depth, before)
	default:
		return err
	}
	return nil
}

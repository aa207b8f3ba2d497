// Package bfs is the parallel breadth-first search.
//
// Each level is expanded in rounds. Workers claim chunks of the level and add
// the successors to the store; the store then removes duplicates, and the
// properties are evaluated on the new states.
//
// The order within a level varies from run to run. Results are deterministic
// because each of them is a set, a sum or a minimum over whole levels.
package bfs

import (
	"context"
	"errors"
	"strconv"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
)

// Options configure a search. The limits are those of engine.Options.
type Options struct {
	Store visited.Config // Run sets Words, Successors, Executor and Stopped
	// Manifest is the run directory's current manifest, or nil without one.
	Manifest *visited.Manifest
	Cluster  Cluster // if set, it runs the search
	Layout   int     // see Task

	First           bool
	Decisive        string
	ViolationBudget int64
	Awaited         []string
	MaxStates       int64
	MaxDepth        *int

	// Shortcut, if set, is called before a local search expands a level. It returns
	// true to end the search, having decided the rest in another way.
	Shortcut func(r *Result, depth int) (bool, error)

	// Progress is called after each round, with the number of states left in
	// the level and the level's new states per transition.
	Progress func(r *Result, level int, frontier int64, newRatio float64)
}

// Result is an explored state space.
type Result struct {
	*Pool
	Tally
	Store    visited.Store // level d holds the states at distance d
	Complete bool          // every reachable state was expanded
	Limit    *Limit
}

// ErrNeedRoom asks the caller to search again with a wider state layout.
var ErrNeedRoom = errors.New("the state layout has too little room for ordinals")

type search struct {
	Result
	ctx          context.Context
	opt          Options
	locals       []*local // by worker
	resumed      Tally    // from the checkpoint
	checkpointed time.Time
}

// Run searches until every state is visited, every property is violated or a
// limit is reached. A finished ctx is a limit, not an error.
func Run(ctx context.Context, pool *Pool, opt Options) (*Result, error) {
	s := newSearch(ctx, pool, opt)
	if opt.Cluster != nil {
		return &s.Result, s.coordinate()
	}
	s.opt.Store.Stopped = s.stopped
	from, begin := 0, s.start
	if m := opt.Manifest; m != nil && m.Level >= 0 {
		from, begin = m.Level, s.resume
	}
	if err := begin(); err != nil {
		return nil, err
	}
	return &s.Result, s.run(from)
}

func newSearch(ctx context.Context, pool *Pool, opt Options) *search {
	s := &search{Result: Result{Pool: pool}, ctx: ctx, opt: opt, resumed: newTally(pool)}
	for _, w := range pool.Workers {
		s.locals = append(s.locals, &local{Worker: w, succ: pool.NewSuccessors(), found: property.NewFindings(pool.Table)})
	}
	if opt.Store.Run != nil {
		s.opt.Store.Spill = nil
	}
	s.opt.Store.Words = pool.Words
	if system, ok := pool.System.(interface{ RuleInstances() int64 }); ok {
		s.opt.Store.Successors = system.RuleInstances()
	}
	s.opt.Store.Executor = visited.Executor{
		Workers: len(pool.Workers),
		Parallel: func(n int, f func(worker, task int) error) error {
			return pool.Run(n, nil, func(w *Worker, task int) error { return f(w.ID, task) })
		},
	}
	return s
}

// start fills level 0 with the start states.
func (s *search) start() error {
	s.Store = visited.New(s.opt.Store)
	s.Store.BeginLevel()
	err := s.Run(1, nil, func(w *Worker, _ int) error {
		l := s.locals[w.ID]
		out := model.Successors{CoverStmts: l.succ.CoverStmts}
		w.Machine.Starts(&out)
		for i := range out.Failures {
			l.found.Violate(s.Table.FailureRow(&out.Failures[i].Failure), 0)
		}
		l.succ.NeedRoom = out.NeedRoom
		return s.Store.Add(w.ID, out.States)
	})
	if err != nil {
		return err
	}
	return s.flush(0, true)
}

// run expands one level after another, starting with a complete one.
func (s *search) run(from int) error {
	for depth := from; s.Limit == nil; depth++ {
		if depth > from {
			if err := s.checkpoint(depth, false); err != nil {
				return s.stopAtLimit(err, depth, s.Tally)
			}
		}
		if s.Store.LevelLen(depth) == 0 {
			s.Complete = true
			err := s.checkpoint(depth, true)
			s.Store.Truncate(depth)
			return err
		}
		stop, err := s.stopBefore(depth, s.inspect)
		if err == nil && !stop && s.opt.Shortcut != nil {
			stop, err = s.opt.Shortcut(&s.Result, depth)
		}
		if err != nil {
			return err
		}
		if stop {
			return s.checkpoint(depth, true)
		}
		if err := s.expand(depth); err != nil {
			return err
		}
		if s.Limit == nil && s.droppedStates() {
			return ErrNeedRoom
		}
	}
	return nil
}

// A Dropper is a system that leaves out the successors that do not fit its layout, instead of
// setting NeedRoom. The search finishes the level first, so the system sees all that did not fit.
type Dropper interface {
	model.Roomier
	DroppedStates() bool
}

func (s *search) droppedStates() bool {
	system, ok := s.System.(Dropper)
	return ok && system.DroppedStates()
}

// expand computes level depth+1.
func (s *search) expand(depth int) error {
	before := s.Tally
	s.Store.BeginLevel()
	for done, last := 0, false; !last; {
		var err error
		if done, last, err = s.round(depth, done); err != nil {
			return s.stopAtLimit(err, depth, before)
		}
		s.progress(depth, done, &before)
		if s.outOfMemory() && !s.stopped() { // a stopped store may have stayed in its larger tables
			s.rollBack(&Limit{checker.LimitMemory, strconv.FormatInt(s.opt.Store.Memory, 10), depth - 1}, depth, before)
			return nil
		}
	}
	if s.Limit = Interrupted(s.ctx, depth-1); s.Limit != nil && s.Store.LevelLen(depth+1) == 0 {
		s.Store.Truncate(depth + 1)
	}
	return nil
}

// round expands the next chunks of a level and returns how many are now done.
func (s *search) round(depth, from int) (done int, last bool, err error) {
	to := min(from+s.Store.RoundChunks(), s.Store.Chunks(depth))
	err = s.RunAdjacent(to-from, s.stopped, func(w *Worker, task int) error {
		return s.expandChunk(s.locals[w.ID], depth, from+task)
	})
	if err != nil {
		return 0, false, err
	}
	last = to == s.Store.Chunks(depth) || s.stopped()
	if err := s.flush(depth+1, last); err != nil {
		return 0, false, err
	}
	grown, done, err := s.Store.Grow(depth, to)
	if err == nil {
		s.Store = grown
	}
	return done, last, err
}

// flush inserts the candidates and evaluates the properties on the new states.
func (s *search) flush(depth int, last bool) error {
	err := s.Store.Flush(last, func(id int, states []uint64) { s.evaluate(s.locals[id], states, depth) })
	if err != nil {
		return err
	}
	return s.gather(depth)
}

func (s *search) progress(depth, done int, before *Tally) {
	chunks := s.Store.Chunks(depth)
	frontier := s.Store.LevelLen(depth) * int64(chunks-done) / int64(max(chunks, 1))
	ratio := float64(s.States-before.States) / float64(max(s.Transitions-before.Transitions, 1))
	s.opt.Progress(&s.Result, depth, frontier, ratio)
}

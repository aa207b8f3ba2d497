package engine

import (
	"context"
	"math"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
)

// slicing tries to finish a large search on a slice of the system: one without the
// variables that no undecided property depends on. A slice has the same violations,
// but not their traces. If those are wanted, the main search continues and finds them.
type slicing struct {
	opt        Options
	violations int         // known at the last attempt
	retry      int64       // states beyond which to try again without a new violation
	triedEarly bool        // see [Options.SliceEarly]
	result     *bfs.Result // of the slice that finished the search
}

// attempt is a [bfs.Options.Shortcut].
func (s *slicing) attempt(ctx context.Context, main *bfs.Result, depth int) (bool, error) {
	slicer, ok := main.System.(model.Slicer)
	// A slice has no checkpoints, and cannot tell whether a step changes the state.
	needsWholeStates := s.opt.Run != nil || s.opt.Deadlock == checker.DeadlockStuttering
	if !ok || s.opt.SliceAfter == 0 || needsWholeStates {
		return false, nil
	}
	decided, violations := main.Table.Decided(&main.Found)
	early := main.States <= s.opt.SliceAfter
	switch {
	case early && (s.triedEarly || !s.headsPastThreshold(main, depth)):
		return false, nil
	case early:
		s.triedEarly = true
	case violations == s.violations && main.States <= s.retry:
		return false, nil
	default:
		s.violations, s.retry = violations, 4*main.States
	}
	slice := slicer.Slice(decided)
	if slice == nil {
		return false, nil
	}
	if gains, err := shrinks(main, depth, slice); !gains {
		return false, err
	}
	if !early {
		s.retry = math.MaxInt64
	}
	if agrees, err := compareSlice(main, slice, decided, modelName(s.opt.Tree)); !agrees {
		return false, err
	}
	r, err := s.search(ctx, main, slice)
	if err != nil {
		return false, err
	}
	endedSooner := r.Limit != nil && !r.Complete && r.Limit.Depth < depth
	guessedWrong := early && r.States <= s.opt.SliceAfter
	if s.needsTrace(r) || endedSooner || guessedWrong {
		return false, nil
	}
	r.Found.Merge(&main.Found)
	s.result = r
	return true, nil
}

// needsTrace reports whether the search of a slice found something that the result must show a
// trace of. An error in the model always has one.
func (s *slicing) needsTrace(r *bfs.Result) bool {
	return r.Found.Any() && (!s.opt.NoTraces || r.Found.Violated[r.Table.SpecRow] != property.Never)
}

// headsPastThreshold guesses whether a search without a violation will exceed [Options.SliceAfter].
// A wrong guess costs the search of one slice.
func (s *slicing) headsPastThreshold(main *bfs.Result, depth int) bool {
	const fraction, minGrowthPercent = 25, 30
	o := &s.opt
	tooSmallToTell := main.States <= o.SliceAfter/fraction || depth == 0
	limitComesFirst := o.MaxStates > 0 && o.MaxStates <= o.SliceAfter
	if !o.SliceEarly || tooSmallToTell || limitComesFirst || main.Found.Any() {
		return false
	}
	return 100*main.Store.LevelLen(depth) >= (100+minGrowthPercent)*main.Store.LevelLen(depth-1)
}

// search explores a slice. Where a violation needs a trace, it stops at the first.
func (s *slicing) search(ctx context.Context, main *bfs.Result, slice model.System) (r *bfs.Result, err error) {
	opt := s.opt
	opt.First = opt.First || !opt.NoTraces
	opt.SliceAfter = 0
	opt.Cache = nil
	opt.Memory = spareMemory(opt.Memory, main)
	if opt.Enough != nil {
		opt.Enough = func(soFar *checker.Result, searched model.System, spare int64) bool {
			soFar.Sliced = true
			for i, depth := range main.Found.Reached { // the slice no longer looks for those
				if depth != property.Never {
					soFar.Covers[i].Reached, soFar.Covers[i].Depth = true, depth
				}
			}
			return !main.Found.Any() && s.opt.Enough(soFar, searched, spare)
		}
	}
	if opt.Progress != nil {
		opt.Progress = func(p checker.Progress) {
			p.Violated = main.Table.FirstViolated(&main.Found)
			p.Memory += main.Store.Resident()
			s.opt.Progress(p)
		}
	}
	err = withRoom(slice, &opt, func(sys model.System, _ int) error {
		c := &pipeline{traceBuilder: newTraceBuilder(sys, &opt)}
		err := c.decide(ctx, nil)
		r = c.search
		return err
	})
	return r, err
}

// spareMemory returns the share of a limit that another search may use while the main one waits.
func spareMemory(limit int64, main *bfs.Result) int64 {
	return max(limit-main.Store.Resident(), (limit+3)/4)
}

// shrinks guesses whether a slice is worth a new search. It is if the search has barely begun,
// and after a violation, because states recur with the violation on record. Otherwise it must
// merge a few states of the first levels; it merges far more in later ones.
func shrinks(main *bfs.Result, depth int, slice model.Slice) (bool, error) {
	const fewStates, minSample, maxSample, minPercent = 100, 1 << 16, 1 << 20, 5
	if main.States < fewStates || main.Found.Any() {
		return true, nil
	}
	room := min(max(main.States/3, minSample), maxSample)
	projections, found := make([]func([]uint64) []uint64, len(main.Workers)), make([][]uint64, len(main.Workers))
	for i := range projections {
		projections[i] = slice.Projection(main.System)
	}
	for level := range depth + 1 {
		if room -= main.Store.LevelLen(level); room < 0 {
			break // a part of a level would depend on the workers
		}
		err := main.Run(main.Store.Chunks(level), nil, func(w *bfs.Worker, chunk int) error {
			states, err := main.Store.Read(w.ID, level, chunk)
			hashes := found[w.ID]
			for state := range slices.Chunk(states, main.Words) {
				hashes = append(hashes, visited.Hash(projections[w.ID](state)))
			}
			found[w.ID] = hashes
			return err
		})
		if err != nil {
			return false, err
		}
	}
	hashes := slices.Concat(found...)
	slices.Sort(hashes)
	return 100*len(slices.Compact(hashes)) < (100-minPercent)*len(hashes), nil
}

package bfs

import (
	"context"
	"errors"
	"io/fs"
	"slices"

	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
)

// A Cluster runs the tasks of a distributed search.
type Cluster interface {
	visited.Bucket
	// Partitions is the number of tasks per level. It is fixed for a bucket.
	Partitions() int
	// Await has a task run, unless it is committed, and returns the contents of
	// its manifest. Tasks are awaited in order; a cluster may run ahead, and
	// tasks that it has committed may be skipped.
	Await(ctx context.Context, t Task) ([]byte, error)
	// Stop says that no more tasks will be awaited. Files are still read.
	Stop()
}

// coordinator follows a distributed search through the manifests of its tasks,
// and stops where a local search would. It keeps only the last level's manifests
// and writes nothing, so a resumed search just reads the manifests again.
type coordinator struct {
	*search
	levels int // that have states
	last   []taskManifest
}

// coordinate runs the search on the cluster.
func (s *search) coordinate() error {
	s.Store, s.Tally = visited.New(s.opt.Store), newTally(s.Pool)
	c := &coordinator{search: s}
	if err := c.follow(); s.stopped() && errors.Is(err, s.ctx.Err()) {
		s.Limit = Interrupted(s.ctx, max(c.levels-2, -1))
	} else if err != nil {
		return err
	}
	s.opt.Cluster.Stop()
	return c.collect()
}

func (c *coordinator) follow() error {
	for depth := 0; ; depth++ {
		level, states, err := c.await(depth)
		if err != nil {
			return err
		}
		before := c.Transitions
		for _, m := range c.last {
			c.add(m.Expanded)
		}
		for _, m := range level {
			c.add(m.Evaluated)
		}
		if c.last, c.Complete = level, states == 0; c.Complete {
			return nil
		}
		c.States += states
		c.levels++
		c.opt.Progress(&c.Result, depth, states, float64(states)/float64(max(c.Transitions-before, 1)))
		if stop, err := c.stopBefore(depth, c.lookAhead); stop || err != nil {
			return err
		}
	}
}

// await returns the level after c.last, and its number of states.
func (c *coordinator) await(depth int) (level []taskManifest, states int64, err error) {
	if slices.ContainsFunc(c.last, func(m taskManifest) bool { return m.Expanded == nil }) {
		return nil, 0, ErrNeedRoom
	}
	if level, err = c.runLevel(c.task(depth)); err != nil {
		return nil, 0, err
	}
	for _, m := range level {
		if m.Evaluated == nil {
			return nil, 0, ErrNeedRoom
		}
		states += m.Evaluated.States
	}
	return level, states, nil
}

// runLevel awaits tasks until t's level is committed. A cluster that runs whole
// levels is done after the first, and the other manifests are read together.
func (c *coordinator) runLevel(t Task) (level []taskManifest, err error) {
	for t.Partition = range t.Partitions {
		if _, err := c.opt.Cluster.Await(c.ctx, t); err != nil {
			return nil, err
		}
		if t.Partition == 0 || t.Partition == t.Partitions-1 {
			if level, err = readLevel(c.opt.Cluster, t); !errors.Is(err, fs.ErrNotExist) {
				break
			}
		}
	}
	return level, err
}

func (c *coordinator) task(depth int) Task {
	return Task{Layout: c.opt.Layout, Level: depth, Partitions: c.opt.Cluster.Partitions()}
}

// lookAhead is the counterpart of [search.inspect].
func (c *coordinator) lookAhead(depth int) (more bool, err error) {
	_, states, err := c.await(depth + 1)
	if err != nil {
		return false, err
	}
	for _, m := range c.last {
		more = more || m.StepFails
		for row, at := range m.Expanded.Found.Violated {
			if at == depth {
				c.Found.Violate(row, depth)
			}
		}
	}
	return more || states > 0, nil
}

// collect fetches the states that the later phases, which run locally, need: all
// of them for liveness, and otherwise the levels up to the deepest violation.
func (c *coordinator) collect() (err error) {
	var allStates []visited.Files
	ctx, needed := context.Background(), 0 // an interrupted search still shows its counterexample
	if c.Complete && c.Table.Has(property.Liveness) {
		ctx, allStates, needed = c.ctx, filesOf(c.last), c.levels
	} else {
		for _, depth := range c.Found.Violated {
			if depth != property.Never {
				needed = max(needed, depth+1)
			}
		}
	}
	files := func(depth int) ([]visited.Files, error) {
		if depth >= needed {
			return nil, nil
		}
		level, err := readLevel(c.opt.Cluster, c.task(depth))
		return filesOf(level), err
	}
	c.Store, err = visited.Collect(ctx, c.opt.Store, c.opt.Cluster, c.levels, files, allStates)
	if err != nil && errors.Is(err, ctx.Err()) {
		c.Complete, c.Limit = false, Interrupted(ctx, c.levels-1)
		return c.collect()
	}
	return err
}

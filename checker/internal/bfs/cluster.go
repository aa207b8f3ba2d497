package bfs

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker/internal/property"
	"lockcheck/checker/internal/store"
)

// A Cluster runs the tasks of a distributed search.
type Cluster interface {
	store.Bucket
	// Partitions is the number of tasks per level. It is fixed for a bucket.
	Partitions() int
	// Await has a task run, unless it is committed, and returns the contents of
	// its manifest. Tasks are awaited in order; a cluster may run ahead.
	Await(ctx context.Context, t Task) ([]byte, error)
	// Stop says that no more tasks will be awaited. Files are still read.
	Stop()
}

// coordinator follows a distributed search through the manifests of its tasks,
// and stops where a local search would. It stores nothing itself, so a resumed
// search just reads the same manifests again.
type coordinator struct {
	*search
	levels [][]store.Files
	last   []taskManifest
}

// coordinate runs the search on the cluster.
func (s *search) coordinate() error {
	s.Store, s.Tally = store.New(s.opt.Store), newTally(s.Pool)
	c := &coordinator{search: s}
	if err := c.follow(); s.stopped() && errors.Is(err, s.ctx.Err()) {
		s.Limit = Interrupted(s.ctx, max(len(c.levels)-2, -1))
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
			for _, name := range m.Files.Obsolete {
				if err := c.opt.Cluster.Remove(name); err != nil {
					return err
				}
			}
		}
		if c.last, c.Complete = level, states == 0; c.Complete {
			return nil
		}
		c.States += states
		c.levels = append(c.levels, filesOf(level))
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
	t := Task{Layout: c.opt.Layout, Level: depth, Partitions: c.opt.Cluster.Partitions()}
	level, err = readLevel(t, func(t Task) ([]byte, error) { return c.opt.Cluster.Await(c.ctx, t) })
	for _, m := range level {
		if m.Evaluated == nil {
			return nil, 0, ErrNeedRoom
		}
		states += m.Evaluated.States
	}
	return level, states, err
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
	var visited []store.Files
	if c.Complete && c.Table.Has(property.Liveness) {
		visited = filesOf(c.last)
	} else {
		needed := 0
		for _, depth := range c.Found.Violated {
			if depth != property.Never {
				needed = max(needed, depth+1)
			}
		}
		clear(c.levels[min(needed, len(c.levels)):])
	}
	c.Store, err = store.Collect(c.opt.Store, c.opt.Cluster, c.levels, visited)
	return err
}

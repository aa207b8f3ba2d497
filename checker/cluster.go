package checker

import (
	"context"

	"lockcheck/checker/internal/search/bfs"
	"lockcheck/checker/internal/search/store"
	"lockcheck/checker/internal/search/worker"
	"lockcheck/model"
)

// Distributed searches. See docs/reference/proofs.md.
type (
	// Cluster has [RunTask] called for the tasks that [Check] waits for.
	Cluster = bfs.Cluster
	// Task is one partition's share of one level.
	Task = bfs.Task
	// Bucket is the storage that all tasks share.
	Bucket = store.Bucket
)

// Cacheable reports whether a file of a [Bucket] is immutable and read by several
// tasks, so that a worker gains from keeping a copy.
func Cacheable(name string) bool { return bfs.Cacheable(name) }

// RunTask runs one task of a distributed search on the calling goroutine. It is
// deterministic and safe to retry. The caller must ensure that all users of the
// bucket have the same build, system and [Options.Deadlock]. [Options.Memory]
// and [Options.Spill] apply to this task alone.
func RunTask(ctx context.Context, sys model.System, opt Options, b Bucket, t Task) error {
	return withRoom(sys, &opt, func(sys model.System, restarts int) error {
		if restarts < t.Layout {
			return bfs.ErrNeedRoom
		}
		pool := worker.NewPool(sys, newTraceBuilder(sys, &opt).table, 1, opt.Deadlock == DeadlockStuttering)
		return bfs.RunTask(ctx, pool, store.Config{Memory: opt.Memory, Spill: opt.Spill, Tuning: opt.tuning}, b, t)
	})
}

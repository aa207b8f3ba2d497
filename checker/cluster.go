package checker

import (
	"context"

	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/internal/store"
	"lockcheck/checker/internal/worker"
	"lockcheck/model"
)

// Distributed searches. The command lockcheck-beam implements the interfaces.
type (
	// Cluster has [RunTask] called for the tasks that [Check] waits for.
	Cluster = bfs.Cluster
	// Task is one partition's share of one level.
	Task = bfs.Task
	// Bucket is the storage that all tasks share.
	Bucket = store.Bucket
)

// RunTask runs one task of a distributed search on the calling goroutine. It is
// deterministic and safe to retry. The caller must ensure that all users of the
// bucket have the same build, system and [Options.Deadlock].
func RunTask(ctx context.Context, sys model.System, opt Options, b Bucket, t Task) error {
	return withRoom(sys, &opt, func(sys model.System, restarts int) error {
		if restarts < t.Layout {
			return bfs.ErrNeedRoom
		}
		pool := worker.NewPool(sys, newTraceBuilder(sys, &opt).table, 1, opt.Deadlock == DeadlockStuttering)
		return bfs.RunTask(ctx, pool, opt.tuning, b, t)
	})
}

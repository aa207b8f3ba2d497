package distributed

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"sync"
	"time"

	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/visited/disk"
	"lockcheck/cmd/internal/distributed/rundir"
)

// A Job is a task of a search or, if Check is set, a whole check of a suite.
type Job struct {
	Claim rundir.Claim
	Task  bfs.Task `json:",omitzero"`
	Check string   `json:",omitzero"`
}

// ErrRevoked means that a job's driver has finished or was replaced.
var ErrRevoked = errors.New("the job's driver no longer owns the run directory")

// claimInterval is how often a running job checks that it is still wanted.
const claimInterval = 2 * time.Second

// A Worker runs jobs, possibly several at once. The zero value gives each job
// the default memory limit and caches no files.
type Worker struct {
	Memory int64 // for all jobs together
	Slots  int   // the most jobs that the engine runs at once
	Cache  *rundir.Cache

	memory sync.RWMutex // a reader uses its share, a writer all of it
	plans  planPool
}

func (w *Worker) share() int64 { return w.Memory / int64(max(w.Slots, 1)) }

// Do runs a job, unless it is done. It is safe to repeat, even concurrently.
func (w *Worker) Do(ctx context.Context, store rundir.Store, job Job) error {
	if build := disk.BuildID(); build != job.Claim.Build {
		return fmt.Errorf("a worker runs build %s and the driver build %s; install the same executable everywhere", build, job.Claim.Build)
	}
	var watcher sync.WaitGroup
	defer watcher.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	dir := rundir.Open(ctx, store, job.Claim.Path)
	dir.Bind(job.Claim, w.Cache)
	held, err := dir.Holds(job.Claim)
	if err != nil {
		return fmt.Errorf("all machines must share --run-dir: %w", err)
	} else if !held {
		return ErrRevoked
	}
	watcher.Go(func() { cancel(awaitRevocation(ctx, dir, job.Claim)) })
	if job.Check != "" {
		err = w.runCheck(ctx, dir, job.Check)
	} else {
		err = w.runTask(ctx, dir, job)
	}
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

func awaitRevocation(ctx context.Context, dir *rundir.Dir, c rundir.Claim) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(claimInterval):
			if held, err := dir.Holds(c); err == nil && !held {
				return ErrRevoked
			}
		}
	}
}

// planPool keeps the compiled plans of the latest search between its tasks.
type planPool struct {
	mu    sync.Mutex
	claim rundir.Claim
	idle  []*plan.Plan
}

func (c *planPool) take(claim rundir.Claim) (p *plan.Plan) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if n := len(c.idle); n > 0 && c.claim == claim {
		p, c.idle = c.idle[n-1], c.idle[:n-1]
	}
	return p
}

func (c *planPool) put(claim rundir.Claim, p *plan.Plan) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.claim != claim {
		c.claim, c.idle = claim, nil
	}
	c.idle = append(c.idle, p)
}

// TuneGC collects less often while memory is plentiful. Every task allocates new
// buffers, and every collection has to scan the engine's large graph of pointers.
func TuneGC() {
	if limit := plan.DefaultMemory(); limit > 0 && os.Getenv("GOGC")+os.Getenv("GOMEMLIMIT") == "" {
		debug.SetGCPercent(400)
		debug.SetMemoryLimit(limit)
	}
}

package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"path"
	"strings"
	"sync"
	"syscall"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"lockcheck/checker/plan"
	"lockcheck/checker/visited/disk"
	"lockcheck/cmd/internal/distributed"
	"lockcheck/cmd/internal/distributed/rundir"
	"lockcheck/cmd/lockcheck-cluster/internal/s3store"
)

// identityFormat is how a worker appears in Temporal's list of pollers.
const identityFormat = "%s cores=%d build=%s"

// host is the command worker.
type host struct {
	connection
	s3        s3store.Config
	root      string
	cacheSize int64
	verbose   bool

	name   string
	log    *slog.Logger
	store  rundir.Store
	worker distributed.Worker
}

// serve runs jobs until the process is interrupted.
func (h *host) serve(ctx context.Context, stderr io.Writer) error {
	if h.worker.Slots < 1 || h.worker.Slots > distributed.MaxPartitions {
		return fmt.Errorf("--workers must be from 1 to %d", distributed.MaxPartitions)
	}
	if err := h.openRoot(ctx); err != nil {
		return err
	}
	hostname, _ := os.Hostname()
	h.name, h.log = fmt.Sprintf("%d@%s", os.Getpid(), hostname), slog.New(slog.NewTextHandler(stderr, nil))
	identity := fmt.Sprintf(identityFormat, h.name, h.worker.Slots, disk.BuildID())
	c, err := h.dial(ctx, identity, slog.NewTextHandler(stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	if err != nil {
		return err
	}
	defer c.Close()

	cache, remove, err := disk.TempDir()
	if err != nil {
		return err
	}
	defer remove()
	h.worker.Cache = rundir.NewCache(cache, h.cacheSize)
	distributed.TuneGC()
	if h.worker.Memory > 0 {
		defer disk.LimitHeap(h.worker.Memory)()
	}
	h.worker.Memory = cmp.Or(h.worker.Memory, plan.DefaultMemory())

	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends the process
	for ctx.Err() == nil {
		h.log.Info("worker connected", "identity", identity, "address", h.address, "task-queue", h.queue, "root", h.root)
		if err := h.poll(ctx, c); err != nil && !disconnected(err) {
			return h.describe(err)
		}
		for sleep(ctx, 5*time.Second) && h.storageLost(ctx) {
		}
	}
	return nil
}

func (h *host) storageLost(ctx context.Context) bool {
	_, err := h.store.List(ctx, h.root)
	return errors.Is(err, rundir.ErrUnavailable) && ctx.Err() == nil
}

// poll takes jobs until ctx ends or the storage is lost. A worker without storage
// is always idle, so it would use up the attempts of jobs that others could run.
func (h *host) poll(ctx context.Context, c client.Client) error {
	ctx, leave := context.WithCancel(ctx)
	defer leave()
	w := worker.New(c, h.queue, worker.Options{
		MaxConcurrentActivityExecutionSize: h.worker.Slots,
		MaxHeartbeatThrottleInterval:       heartbeatInterval,
		WorkerStopTimeout:                  10 * time.Second,
		DeadlockDetectionTimeout:           time.Minute, // workflows compete with tasks for the cores
	})
	w.RegisterWorkflowWithOptions(runJobs, workflow.RegisterOptions{Name: jobsWorkflow})
	w.RegisterWorkflowWithOptions(ping, workflow.RegisterOptions{Name: pingWorkflow})
	runJob := func(ctx context.Context, job distributed.Job) error { return h.runJob(ctx, job, leave) }
	w.RegisterActivityWithOptions(runJob, activity.RegisterOptions{Name: jobActivity})
	stopped := make(chan any)
	context.AfterFunc(ctx, func() { close(stopped) })
	return w.Run(stopped)
}

// openRoot fails if the storage is out of reach, so that such a worker never
// takes a task.
func (h *host) openRoot(ctx context.Context) (err error) {
	if h.root == "" {
		return errors.New("--root is required: name the directory or s3:// prefix that this worker may use")
	}
	if h.root, err = rundir.Abs(h.root); err != nil {
		return fmt.Errorf("--root %w", err)
	}
	if rundir.IsURL(h.root) {
		if h.store, err = h.s3.Open(ctx, h.root); err != nil {
			return err
		}
		_, err = h.store.List(ctx, h.root)
	} else {
		h.store = rundir.Local{}
		_, err = os.ReadDir(h.root)
		err = errors.Unwrap(err) // without the path
	}
	if err != nil {
		return fmt.Errorf("cannot list --root %s: %w", h.root, err)
	}
	return nil
}

// runJob is the activity.
func (h *host) runJob(ctx context.Context, job distributed.Job, leave func()) error {
	if !rundir.Within(h.root, job.Claim.Path) {
		return encodeFailure(fmt.Errorf("--run-dir %s is outside its --root %s", job.Claim.Path, h.root), h.name, false)
	}
	if h.verbose {
		name := cmp.Or(job.Check, job.Task.Manifest())
		h.log.Info("task started", "run", job.Claim.Path, "task", strings.TrimSuffix(name, path.Ext(name)), "attempt", activity.GetInfo(ctx).Attempt)
	}
	var heart sync.WaitGroup
	defer heart.Wait()
	running, cancel := context.WithCancel(ctx)
	defer cancel()
	heart.Go(func() {
		defer cancel()
		heartbeat(ctx, running.Done())
	})
	switch err := h.worker.Do(running, h.store, job); {
	case err == nil, errors.Is(err, distributed.ErrRevoked): // no driver waits for a revoked job
		return nil
	default:
		if errors.Is(err, rundir.ErrUnavailable) && h.storageLost(running) {
			h.log.Warn("taking no tasks until the storage is back", "error", err)
			leave()
		}
		return encodeFailure(err, h.name, running.Err() != nil)
	}
}

// heartbeatInterval is also the SDK's deadline for one heartbeat, so a short one
// would abort tasks whenever the server is slow.
const heartbeatInterval = 10 * time.Second

// heartbeat records heartbeats until the job is done or the worker stops.
func heartbeat(ctx context.Context, done <-chan struct{}) {
	ticks := time.Tick(min(activity.GetInfo(ctx).HeartbeatTimeout/4, heartbeatInterval))
	for {
		select {
		case <-ticks:
			activity.RecordHeartbeat(ctx)
		case <-activity.GetWorkerStopChannel(ctx):
			return
		case <-done:
			return
		}
	}
}

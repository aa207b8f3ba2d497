// Package driver turns searches (search.go) and suites (suite.go) into Beam jobs.
//
// Beam only schedules: its elements are task numbers, and all data goes through
// the run directory. The driver believes files, not job states. It waits for the
// file that it needs next, and submits a job whenever none is running.
package driver

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"

	"lockcheck/checker/storage"
	"lockcheck/cmd/lockcheck-beam/internal/rundir"
	"lockcheck/cmd/lockcheck-beam/internal/runner"
)

// Config holds the flags of a run.
type Config struct {
	Runner       runner.Config
	RunDir       string
	Resume       bool
	Partitions   int // 0 leaves it to the run directory
	LevelsPerJob int
	StallTimeout time.Duration
	Warn         func(text string)
}

const (
	// maxAttempts is how many jobs are submitted for one file.
	maxAttempts = 3
	// drainTimeout is how long the last job may take to end before it is cancelled.
	drainTimeout = 5 * time.Second
)

// A Driver runs one search or one suite.
type Driver struct {
	config Config
	run    func(ctx context.Context, name string, p *beam.Pipeline) error
	dir    *rundir.Dir
	claim  rundir.Claim
	job    *job // nil if none is running

	// For the concurrent checks of a suite.
	opened  sync.Once
	openErr error
	turn    sync.Mutex // guards job and failure
	failure error
	pending sync.Map // names of the queued checks

	// jobError is why the last job ended. It may surface only in a later await,
	// if the job still wrote the file that was awaited.
	jobError error
}

type job struct {
	cancel context.CancelFunc
	done   chan error
}

// New returns a driver. It connects when it is first used.
func New(c Config) *Driver { return &Driver{config: c} }

// open connects to the runner first, so that a wrong endpoint leaves no files.
func (d *Driver) open(ctx context.Context, subject string) error {
	ctx = context.WithoutCancel(ctx) // an interrupted search still reads its counterexample
	build := storage.BuildID()
	if build == "unknown" {
		return errors.New("cannot read this executable, whose hash the workers must match")
	}
	r, err := runner.Connect(ctx, d.config.Runner, d.config.Warn)
	if err != nil {
		return err
	}
	dir, err := rundir.Open(ctx, d.config.RunDir)
	if err != nil {
		return err
	}
	if d.claim, err = dir.Claim(rundir.Header{Build: build, Subject: subject, Partitions: d.config.Partitions}, d.config.Resume); err != nil {
		dir.Close()
		return err
	}
	d.run, d.dir = r.Run, dir
	return nil
}

// Close ends the running job.
func (d *Driver) Close() {
	if d.dir == nil {
		return
	}
	d.dir.Release(d.claim)
	if d.job != nil {
		defer time.AfterFunc(drainTimeout, d.job.cancel).Stop()
		<-d.job.done //nolint:errcheck // the job is being stopped
	}
	d.dir.Close()
}

// await returns the contents of a file. If necessary it submits a job to write
// it; build adds the job's transforms and returns its name.
func (d *Driver) await(ctx context.Context, file string, build func(beam.Scope) string) ([]byte, error) {
	for attempts, since := 0, time.Now(); ctx.Err() == nil; {
		if data, err := d.dir.Get(file); !errors.Is(err, fs.ErrNotExist) {
			return data, err
		}
		if d.job == nil {
			if err := d.mayRetry(d.jobError, attempts); err != nil {
				return nil, err
			}
			d.submit(build)
			attempts, since = attempts+1, time.Now()
		}
		d.jobError = d.wait(ctx, time.Since(since))
	}
	return nil, ctx.Err()
}

// mayRetry returns an error if another job would not help.
func (d *Driver) mayRetry(failure error, attempts int) error {
	const hint = "finished work is kept: continue with --resume"
	if err := decodeFailure(failure); err != nil {
		return fmt.Errorf("%w; %s", err, hint)
	}
	switch ok, err := d.dir.Holds(d.claim); {
	case err != nil:
		return err
	case !ok:
		return fmt.Errorf("another lockcheck-beam has taken over %s", d.dir.Path)
	case attempts == maxAttempts:
		return fmt.Errorf("%d Beam jobs in a row failed: %s; %s", attempts, rootCause(failure), hint)
	case failure != nil:
		d.config.Warn("resubmitting the Beam job: " + rootCause(failure))
	}
	return nil
}

func (d *Driver) submit(build func(beam.Scope) string) {
	p, scope := beam.NewPipelineWithRoot()
	name := build(scope)
	ctx, cancel := context.WithCancel(context.Background())
	j := &job{cancel, make(chan error, 1)}
	d.job = j
	go func() {
		defer cancel()
		j.done <- d.run(ctx, name, p)
	}()
}

// wait sleeps until the next poll. If the job has ended or stalled, it clears
// d.job and returns the job's error.
func (d *Driver) wait(ctx context.Context, waited time.Duration) (err error) {
	if waited > d.config.StallTimeout {
		d.job.cancel()
		<-d.job.done //nolint:errcheck // the job is being stopped
		d.job = nil
		return fmt.Errorf("no result within %s (--stall-timeout)", d.config.StallTimeout)
	}
	interval := time.Second
	if d.dir.Local {
		interval /= 10
	}
	select {
	case err = <-d.job.done:
		d.job = nil
	case <-time.After(interval):
	case <-ctx.Done():
	}
	return err
}

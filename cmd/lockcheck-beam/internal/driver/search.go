package driver

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/lockcheck-beam/internal/rundir"
)

const searchSpec = "search.spec"

// Search checks a plan with its search spread over the workers.
func (d *Driver) Search(ctx context.Context, p *verify.Plan) (*report.Report, error) {
	spec, err := encodePlan(p, verify.Limits{}) // limits may change when a run resumes
	if err != nil {
		return nil, err
	}
	if err := d.open(ctx, fmt.Sprintf("%+q, request %.8x", p.Target.Name, sha256.Sum256(spec))); err != nil {
		return nil, err
	}
	if err := d.dir.Put(searchSpec, spec); err != nil {
		return nil, err
	}
	return p.CheckOn(ctx, cluster{d.dir, d})
}

// cluster implements [checker.Cluster].
type cluster struct {
	checker.Bucket
	d *Driver
}

func (c cluster) Partitions() int { return c.d.claim.Partitions }

func (c cluster) Stop() { c.d.dir.Release(c.d.claim) }

// Await unrolls several levels into one job, because a pipeline cannot loop.
func (c cluster) Await(ctx context.Context, t checker.Task) ([]byte, error) {
	return c.d.await(ctx, t.Manifest(), func(s beam.Scope) string {
		var levels []any
		for i := range c.d.config.LevelsPerJob {
			levels = append(levels, &levelFn{Claim: c.d.claim, Layout: t.Layout, Level: t.Level + i})
		}
		chain(s, t.Partitions, levels...)
		return fmt.Sprintf("level-%d", t.Level)
	})
}

// levelFn runs the tasks of one level. Its keys are partitions.
type levelFn struct {
	Claim         rundir.Claim
	Layout, Level int

	plan *verify.Plan
}

// ProcessElement signals every partition of the next level when it is done.
func (f *levelFn) ProcessElement(ctx context.Context, partition int, _ func(*bool) bool, emit func(int, bool)) error {
	return work(ctx, f.Claim, func(ctx context.Context, dir *rundir.Dir) (err error) {
		if f.plan == nil {
			if f.plan, err = loadPlan(dir, searchSpec); err != nil {
				return err
			}
		}
		t := checker.Task{Layout: f.Layout, Level: f.Level, Partition: partition, Partitions: f.Claim.Partitions}
		if err := checker.RunTask(ctx, f.plan.System, checker.Options{Tree: f.plan.Model, Deadlock: f.plan.Deadlock}, dir, t); err != nil {
			return err
		}
		for next := range t.Partitions {
			emit(next, true)
		}
		return nil
	})
}

package distributed

import (
	"context"
	"crypto/sha256"
	"fmt"

	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/distributed/rundir"
)

const searchSpec = "search.spec"

// search checks a plan with its search spread over the workers.
func (d *Driver) search(ctx context.Context, p *plan.Plan) (verdict.Final, error) {
	spec, err := encodePlan(p, request.Limits{}) // limits may change when a run resumes
	if err != nil {
		return verdict.Final{}, err
	}
	err = d.open(ctx, fmt.Sprintf("%+q, request %.8x", p.Target.Name, sha256.Sum256(spec)))
	if ctx.Err() != nil {
		return verdict.Check(ctx, p, verdict.Question{}) // reports the interruption at once
	} else if err != nil {
		return verdict.Final{}, err
	}
	if err := d.run.Dir.Put(searchSpec, spec); err != nil {
		return verdict.Final{}, err
	}
	return verdict.Check(ctx, p, verdict.Question{Cluster: &cluster{Dir: d.run.Dir, d: d}})
}

// cluster implements [bfs.Cluster].
type cluster struct {
	*rundir.Dir
	d       *Driver
	failure error // of the engine; it surfaces at the first task that is missing
}

func (c *cluster) Partitions() int { return c.d.run.Claim.Partitions }

func (c *cluster) Stop() { c.Release(c.d.run.Claim) }

func (c *cluster) Await(ctx context.Context, t bfs.Task) ([]byte, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return c.d.await(t.Manifest(), func() error {
		if c.failure == nil {
			c.failure = c.d.engine.RunTask(ctx, c.d.run, t)
		}
		return c.failure
	})
}

// runTask runs one task of a search.
func (w *Worker) runTask(ctx context.Context, dir *rundir.Dir, job Job) (err error) {
	w.memory.RLock()
	defer w.memory.RUnlock()
	p := w.plans.take(job.Claim)
	if p == nil {
		if p, err = loadPlan(dir, searchSpec); err != nil {
			return err
		}
	}
	defer w.plans.put(job.Claim, p)
	p.Request.Memory = w.share()
	return p.RunTask(ctx, dir, job.Task)
}

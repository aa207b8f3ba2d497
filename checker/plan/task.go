//go:build !js

package plan

import (
	"context"

	"lockcheck/checker/bfs"
	"lockcheck/checker/engine"
	"lockcheck/checker/visited"
	"lockcheck/checker/visited/disk"
)

// RunTask is a worker's side of [verdict.Check]. It runs one task on one core,
// and spills to temporary files beyond the request's memory limit.
func (p *Plan) RunTask(ctx context.Context, b visited.Bucket, t bfs.Task) error {
	if err := p.Compile(); err != nil {
		return err
	}
	opt := p.search(within(p.Request.Limits)).options()
	return disk.Provide(opt.Memory, disk.Config{}, func(set visited.Config) error {
		opt.Spill = set.Spill
		return engine.RunTask(ctx, p.System, opt, b, t)
	})
}

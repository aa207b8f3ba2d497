//go:build !js

package verify

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/storage"
)

// RunTask is a worker's side of [Plan.CheckOn]. It runs one task on one core,
// and spills to temporary files beyond the request's memory limit.
func (p *Plan) RunTask(ctx context.Context, b checker.Bucket, t checker.Task) error {
	if err := p.Compile(); err != nil {
		return err
	}
	return storage.RunTask(ctx, p.System, p.search(within(p.Request.Limits)).options(), b, t)
}

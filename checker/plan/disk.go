//go:build !js

package plan

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/request"
	"lockcheck/checker/visited"
	"lockcheck/checker/visited/disk"
	"lockcheck/model"
)

// searchSystem searches in memory and continues in files when that is full. A checkpoint
// resumes only with the same identity.
func searchSystem(ctx context.Context, sys model.System, opt engine.Options, l request.Limits, identity string) (*checker.Result, error) {
	if l.InMemory && l.RunDir == "" {
		return engine.Check(ctx, sys, opt)
	}
	cfg := disk.Config{RunDir: l.RunDir, Resume: l.Resume, Identity: identity, CacheStats: l.CacheStats}
	var res *checker.Result
	err := disk.Provide(opt.Memory, cfg, func(set visited.Config) (err error) {
		opt.Spill, opt.Run, opt.Cache = set.Spill, set.Run, set.Cache
		res, err = engine.Check(ctx, sys, opt)
		return err
	})
	return res, err
}

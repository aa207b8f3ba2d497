//go:build !js

package verify

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/storage"
	"lockcheck/model"
)

// searchSystem searches in memory and continues in files when that is full. A checkpoint
// resumes only with the same identity.
func searchSystem(ctx context.Context, sys model.System, opt checker.Options, l Limits, identity string) (*checker.Result, error) {
	if l.InMemory && l.RunDir == "" {
		return checker.Check(ctx, sys, opt)
	}
	return storage.Check(ctx, sys, opt, storage.Config{RunDir: l.RunDir, Resume: l.Resume, Identity: identity, CacheStats: l.CacheStats})
}

//go:build !js

package verify

import (
	"context"
	"crypto/sha256"
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/storage"
)

// searchUntimed searches in memory and continues in files when that is full.
func (p *Plan) searchUntimed(ctx context.Context, l Limits) (*checker.Result, error) {
	if l.InMemory && l.RunDir == "" {
		return checker.Check(ctx, p.System, p.options(l))
	}
	config := storage.Config{RunDir: l.RunDir, Resume: l.Resume, CacheStats: l.CacheStats}
	if l.RunDir != "" {
		config.Identity = fmt.Sprintf("%s, request %.6x, by %s", p.Target.Name, sha256.Sum256([]byte(p.key(request.StateSpace))), Tool)
	}
	return storage.Check(ctx, p.System, p.options(l), config)
}

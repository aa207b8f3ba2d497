//go:build !js

package verify

import (
	"context"
	"crypto/sha256"
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/storage"
)

// searchUntimed searches in memory and continues in files when that is full.
func (p *Plan) searchUntimed(ctx context.Context, l Limits) (*checker.Result, error) {
	if l.InMemory && l.RunDir == "" {
		return checker.Check(ctx, p.System, p.options(l))
	}
	config := storage.Config{RunDir: l.RunDir, Resume: l.Resume, CacheStats: l.CacheStats}
	if l.RunDir != "" {
		config.Identity = p.identity()
	}
	return storage.Check(ctx, p.System, p.options(l), config)
}

// identity covers everything that determines the states of a search, so that a
// checkpoint is never resumed by a different one.
func (p *Plan) identity() string {
	key := fmt.Appendf(nil, "%s %t %t %s %q %q %s", p.checksum(), p.Symmetry, p.Ranks, p.Deadlock, p.Properties, p.Settings.Params, p.Settings.Faults)
	return fmt.Sprintf("%s, request %.6x, by %s", p.Target.Name, sha256.Sum256(key), Tool)
}

//go:build !js

package plan

import (
	"context"
	"time"
)

// WithTimeout is like [context.WithTimeout], but zero means no timeout. Unlike
// that function it also stops a search under WebAssembly.
func WithTimeout(ctx context.Context, d time.Duration) (context.Context, func()) {
	if d <= 0 {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, d)
}

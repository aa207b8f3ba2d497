package verify

import (
	"context"

	"lockcheck/checker"
)

// searchUntimed searches in memory, because a browser has no files.
func (p *Plan) searchUntimed(ctx context.Context, l Limits) (*checker.Result, error) {
	return checker.Check(ctx, p.System, p.options(l))
}

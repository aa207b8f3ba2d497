package verify

import (
	"context"

	"lockcheck/checker"
	"lockcheck/model"
)

// searchSystem searches in memory, because a browser has no files.
func searchSystem(ctx context.Context, sys model.System, opt checker.Options, _ Limits, _ string) (*checker.Result, error) {
	return checker.Check(ctx, sys, opt)
}

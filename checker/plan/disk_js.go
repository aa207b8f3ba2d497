package plan

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/request"
	"lockcheck/model"
)

// searchSystem searches in memory, because a browser has no files.
func searchSystem(ctx context.Context, sys model.System, opt engine.Options, _ request.Limits, _ string) (*checker.Result, error) {
	return engine.Check(ctx, sys, opt)
}

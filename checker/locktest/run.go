package locktest

import (
	"context"
	"errors"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/matrix"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// runTable runs the table of "lockcheck compare". baselineFile is the source of req.Stored, or empty.
func runTable(ctx context.Context, req matrix.Request, baselineFile string) (*Table, error) {
	// As on the command line, these limits are for all cells together.
	opt := batch.Options{Workers: int(req.Workers), Memory: req.Memory, Timeout: req.Timeout, Baseline: req.Baseline}
	ctx, cancel := plan.WithTimeout(ctx, req.Timeout)
	defer cancel()

	req.Expect = report.AnyResult // only a baseline can fail it
	table, err := matrix.New(req)
	if err != nil {
		return nil, err
	}
	b := batch.New(&table.Suite, opt)
	b.Comparison.Baseline = baselineFile
	if err := table.Run(ctx, b, func(int) {}); err != nil {
		return nil, err
	}
	if err := b.ModelError(); err != nil {
		return nil, err
	}

	// Repairs and other jobs are flags, which a table with a Go model does not take.
	if err := table.AddAdvice(ctx, b); err != nil {
		return nil, err
	}
	for i := range table.Rows {
		table.Rows[i].ReadingFlags = ""
		table.Rows[i].ReadingFlagsFence = false
	}

	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		table.Stopped = "the time was up"
	} else if ctx.Err() != nil {
		table.Stopped = "the run was interrupted"
	}
	return &Table{&table.Matrix, b.Comparison}, nil
}

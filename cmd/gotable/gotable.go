// Package gotable runs the table of "lockcheck compare" for package locktest, which Go does not
// allow to import cmd/internal.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package gotable

import (
	"context"
	"errors"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/batch"
	"lockcheck/cmd/internal/matrix"
	"lockcheck/cmd/internal/suite"
)

type (
	// Request selects the cells of a table.
	Request = matrix.Request
	// GoModel checks one Go model, whatever the type of its state.
	GoModel = suite.GoModel
)

// Run returns a table and the checks of its cells. baselineFile is the source of req.Stored, or empty.
func Run(ctx context.Context, req Request, baselineFile string) (*report.Matrix, *report.Comparison, error) {
	// As on the command line, these limits are for all cells together.
	opt := batch.Options{Workers: int(req.Workers), Memory: req.Memory, Timeout: req.Timeout, Baseline: req.Baseline}
	ctx, cancel := verify.WithTimeout(ctx, req.Timeout)
	defer cancel()

	table, err := matrix.New(req)
	if err != nil {
		return nil, nil, err
	}
	b := batch.New(&table.Suite, opt)
	b.Comparison.Baseline = baselineFile
	if err := table.Run(ctx, b, func(int) {}); err != nil {
		return nil, nil, err
	}
	if err := b.ModelError(); err != nil {
		return nil, nil, err
	}

	// Repairs and other jobs are flags, which a table with a Go model does not take.
	showsRepair := func(*report.MatrixRow) bool { return false }
	if err := table.AddAdvice(ctx, b, showsRepair); err != nil {
		return nil, nil, err
	}
	for i := range table.Rows {
		table.Rows[i].ReadingFlags = ""
	}

	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		table.Stopped = "the time was up"
	} else if ctx.Err() != nil {
		table.Stopped = "the run was interrupted"
	}
	return &table.Matrix, b.Comparison, nil
}

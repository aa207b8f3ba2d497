package locktest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"lockcheck/checker/compare/matrix"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
)

// A Lock is a column of a table. [Model] and [Protocol] return one.
type Lock struct {
	name  string
	check suite.GoModel // nil for a Murphi model
}

// Model returns the column of a Go model. The name is its heading, and identifies it in a baseline.
func Model[S any](name string, m *gomodel.Model[S]) Lock {
	check := func(ctx context.Context, req request.Request) (*report.Report, error) {
		return verify.CheckModel(ctx, m, func(r *request.Request) { *r = req })
	}
	return Lock{name, check}
}

// Protocol returns the column of a protocol or product of the library, or of a Murphi file.
func Protocol(name string) Lock { return Lock{name: name} }

// A Table is the result of [Compare], in the two forms that package [lockcheck/out] writes.
type Table struct {
	Matrix *report.Matrix     // for out.MatrixText, MatrixMarkdown, MatrixHTML, MatrixJSON and MatrixCSV
	Checks *report.Comparison // one for each cell, for out.JUnit, SARIF, Events and Annotations
}

// Compare gives the table of "lockcheck compare": each lock without faults, under each of its
// faults alone, and under all together. It needs no test, but at least one Go model.
//
// It takes the options of [verify.CheckModel]. [verify.Faults] selects the rows.
//
// A Go model's cell says UNSAFE if it violates the model's first property, or one about lost data
// such as no-stale-write. A lesser harm has its own word, such as "overlap" for two holders or
// "stuck" for any goal.
//
// A SAFE that misses a Reachable is marked "partial", because the condition may need another
// fault. If the row with the most faults misses it, that cell is not decided. A step that never
// fires gets a note, but does not make a cell partial.
func Compare(ctx context.Context, locks []Lock, options ...verify.Option) (*Table, error) {
	req, err := tableRequest(locks, options)
	if err != nil {
		return nil, err
	}
	return runTable(ctx, req, "")
}

func tableRequest(locks []Lock, options []verify.Option) (matrix.Request, error) {
	req := matrix.Request{Request: verify.NewRequest(options...), GoModels: map[string]suite.GoModel{}}
	for _, lock := range locks {
		if strings.TrimSpace(lock.name) == "" || strings.ContainsFunc(lock.name, unicode.IsControl) {
			return req, fmt.Errorf("a lock needs a name of one line, not %q", lock.name)
		}
		if slices.Contains(req.Protocols, lock.name) {
			return req, fmt.Errorf("two locks are named %q", lock.name)
		}

		if req.Fair && lock.check == nil {
			return req, fmt.Errorf("a table with Fair takes only Go models; check %s with locktest.Safe", lock.name)
		}

		req.Protocols = append(req.Protocols, lock.name)
		if lock.check != nil {
			req.GoModels[lock.name] = lock.check
		}
	}

	if len(req.GoModels) == 0 {
		return req, errors.New("the table has no Go model; add a locktest.Model, or run `lockcheck compare`")
	}
	return req, nil
}

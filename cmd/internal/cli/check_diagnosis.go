package cli

import (
	"context"
	"errors"
	"strings"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// diagnose traces the failure of a check to its config files. r is nil if they make it invalid.
func (a *app) diagnose(ctx context.Context, req request.Request, r *report.Report) *report.Diagnosis {
	return advice.Diagnose(ctx, advice.Checked{Target: a.target, Request: req, FailOn: a.failOn, Report: r})[0]
}

// explainRejection adds a value that passes to the error about one that the product rejects.
func (a *app) explainRejection(req request.Request, quiet bool, err error) error {
	if quiet || !errors.As(err, new(*report.SourceError)) {
		return err
	}
	ctx, release := a.interruptible(stopping, func() {})
	defer release()
	d := a.diagnose(ctx, req, nil)
	if d == nil || d.Edits == nil || d.Problems[0].Kind != report.ProblemRejected {
		return err
	}
	return errors.New(out.Harmless(strings.Join(out.DiagnosisLines(d), "\n")))
}

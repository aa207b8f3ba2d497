package plan

import (
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
)

// A BrokenTokensError says that a model breaks the rules of an ordinal type, and that no counterexample
// was found with plain tokens either. It wraps the [*ModelError] or [*checker.SpecError] that says where.
type BrokenTokensError struct{ Err error }

func (e *BrokenTokensError) Error() string { return e.Err.Error() }

func (e *BrokenTokensError) Unwrap() error { return e.Err }

// An unfinishedError is a [*BrokenTokensError] whose search with plain tokens has ended at a limit.
type unfinishedError struct {
	error
	limit *checker.Limit
}

func (e *unfinishedError) Error() string { return e.error.Error() + "; " + UnfinishedSearch(e) }

func (e *unfinishedError) Unwrap() error { return e.error }

// UnfinishedSearch names the limit because of which a [*BrokenTokensError] has no counterexample, or returns "".
func UnfinishedSearch(err error) string {
	unfinished, ok := errors.AsType[*unfinishedError](err)
	if !ok {
		return ""
	}
	return "the search for a counterexample ended early: " + report.LimitText(unfinished.limit)
}

// A tokenFault says where a model breaks the rules of an ordinal type.
type tokenFault struct {
	place   string // such as "lock.murphi:12", or ""
	counter string // that this line lowers, or ""
}

// tokenFaultOf locates an error in a model.
func tokenFaultOf(err error) (fault tokenFault) {
	var at syntax.Pos
	if spec, ok := errors.AsType[*checker.SpecError](err); ok {
		at = spec.Place()
		fault.counter = spec.Failure.Counter
	} else if invalid, ok := errors.AsType[*request.ModelError](err); ok {
		first := slices.IndexFunc(invalid.Diagnostics, func(d syntax.Diagnostic) bool { return d.Severity == syntax.Error })
		at = invalid.Diagnostics[first].Span.Start
	}
	fault.place = report.Place{File: at.File, Line: at.Line}.String()
	return fault
}

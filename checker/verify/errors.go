package verify

import (
	"io"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
)

// ModelError holds the syntax and type errors, or the warnings, of a model.
type ModelError struct {
	Diagnostics murphi.Diagnostics
	Sources     []*murphi.Source // the files that the diagnostics refer to
}

// Error returns one line for each diagnostic.
func (e *ModelError) Error() string {
	var lines []string
	for _, d := range e.Diagnostics {
		lines = append(lines, d.String())
	}
	return strings.Join(lines, "\n")
}

// Render writes the diagnostics with source excerpts and hints.
func (e *ModelError) Render(w io.Writer) error { return e.Diagnostics.Render(w, e.Sources) }

// RequestError is a request that is invalid for its target.
type RequestError struct {
	// Flag names the offending setting: "faults", "property", "variant",
	// "timing", a parameter of the model and so on. It is empty if no single
	// setting is at fault.
	Flag  string
	Value string // of that setting, if known
	Err   error
}

func (e *RequestError) Error() string { return e.Err.Error() }
func (e *RequestError) Unwrap() error { return e.Err }

// blame attributes err to the first setting whose removal fixes the request or,
// failing that, changes the error.
func (t *Target) blame(req Request, err error) *RequestError {
	type suspect struct {
		flag, value string
		remove      Option
	}
	suspects := []suspect{
		{"variant", req.Variant, func(r *Request) { r.Variant = "" }},
		{"faults", req.Faults, func(r *Request) { r.Faults = "" }},
		{"timing", "bounded", func(r *Request) { r.Timed = false }},
	}
	for _, flag := range slices.Sorted(maps.Keys(req.Params)) {
		suspects = append(suspects, suspect{flag, req.Params[flag], func(r *Request) { delete(r.Params, flag) }})
	}
	blamed := &RequestError{Err: err}
	for _, s := range suspects[:min(len(suspects), maxSuspects)] {
		without := req
		without.Params = maps.Clone(req.Params)
		s.remove(&without)
		_, other := t.newPlan(without, subject.Change{})
		if other == nil {
			return &RequestError{s.flag, s.value, err}
		}
		if blamed.Flag == "" && other.Error() != err.Error() {
			blamed.Flag, blamed.Value = s.flag, s.value
		}
	}
	return blamed
}

// maxSuspects bounds the work of blame, which configures the model for each.
const maxSuspects = 50

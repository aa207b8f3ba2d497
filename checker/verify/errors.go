package verify

import (
	"io"
	"maps"
	"slices"

	"lockcheck/model/murphi"
)

// ModelError holds the syntax and type errors, or the warnings, of a model.
type ModelError struct {
	Diagnostics murphi.Diagnostics
	Sources     []*murphi.Source // the files that the diagnostics refer to
}

// Error returns one line for each diagnostic.
func (e *ModelError) Error() string {
	text := ""
	for i, d := range e.Diagnostics {
		if i > 0 {
			text += "\n"
		}
		text += d.String()
	}
	return text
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

// blame attributes err to the first setting whose removal changes the outcome.
func (t *Target) blame(req Request, err error) *RequestError {
	causedBy := func(remove Option) bool {
		p := &Plan{Target: t, Request: req}
		p.Request.Params = maps.Clone(req.Params)
		remove(&p.Request)
		other := p.configure()
		return other == nil || other.Error() != err.Error()
	}
	switch {
	case req.Variant != "" && causedBy(func(r *Request) { r.Variant = "" }):
		return &RequestError{"variant", req.Variant, err}
	case req.Faults != "" && causedBy(Faults("none")):
		return &RequestError{"faults", req.Faults, err}
	case req.Timed && causedBy(func(r *Request) { r.Timed = false }):
		return &RequestError{"timing", "bounded", err}
	}
	for _, flag := range slices.Sorted(maps.Keys(req.Params)) {
		if causedBy(func(r *Request) { delete(r.Params, flag) }) {
			return &RequestError{flag, req.Params[flag], err}
		}
	}
	return &RequestError{Err: err}
}

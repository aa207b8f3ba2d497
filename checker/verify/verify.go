package verify

import (
	"context"
	"fmt"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/version"
)

var (
	// Version is the version of lockcheck.
	Version = version.String()
	// Tool identifies lockcheck in results.
	Tool = "lockcheck " + Version
)

// Check checks a library protocol, a product or a model file, as
// "lockcheck check" does. The report has the verdict, a shortest counterexample
// for each violated property, the repairs that were tried and, for a timed
// check, the margin.
func Check(ctx context.Context, name string, options ...Option) (*report.Report, error) {
	t, err := Open(name)
	if err != nil {
		return nil, err
	}
	t.AllowBrokenTokens()
	p, err := t.Plan(NewRequest(options...))
	if err != nil {
		return nil, err
	}
	r, err := p.Check(ctx)
	if err != nil {
		return nil, err
	}
	r.Notes = append(r.Notes, p.FlagWarnings()...)
	if err := p.Complete(ctx, r, Details{Repairs: true, FixBesideSafe: true}); err != nil {
		return nil, err
	}
	return r, nil
}

// An Option changes a request. For a field that has no option here, pass a
// function literal, such as func(r *verify.Request) { r.MaxDepth = new(20) }.
type Option func(*Request)

// NewRequest returns the default request with the options applied in order.
func NewRequest(options ...Option) Request {
	var r Request
	for _, apply := range options {
		apply(&r)
	}
	return r
}

// Faults selects the faults: "none", "all", or a list such as "pause=1,crash".
// A second Faults replaces the first.
func Faults(list string) Option {
	return func(r *Request) { r.Faults = list }
}

// Param sets a parameter or duration of the model, named by its flag. The value
// is a string, a number, a bool or a [time.Duration].
func Param(name string, value any) Option {
	return func(r *Request) { r.Params = subject.Merged(r.Params, map[string]string{name: fmt.Sprint(value)}) }
}

// Properties checks the named properties instead of the default ones.
func Properties(names ...string) Option {
	return func(r *Request) { r.Properties = append(r.Properties, names...) }
}

// Invariant also checks that a Murphi expression holds in every state.
func Invariant(expression string) Option {
	return func(r *Request) { r.Invariants = append(r.Invariants, expression) }
}

// Timed checks with the model's durations instead of arbitrary timing.
func Timed() Option {
	return func(r *Request) { r.Timed = true }
}

// MaxStates stops the search after the level in which it exceeds n states.
func MaxStates(n int64) Option {
	return func(r *Request) { r.MaxStates = n }
}

// Timeout stops the search after d.
func Timeout(d time.Duration) Option {
	return func(r *Request) { r.Timeout = d }
}

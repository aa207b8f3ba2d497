package verify

import (
	"fmt"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// An Option changes a request. The default request has the target's default faults and properties,
// arbitrary timing and no limits.
type Option func(*request.Request)

// NewRequest returns the default request with the options applied in order.
func NewRequest(options ...Option) request.Request {
	var r request.Request
	for _, apply := range options {
		apply(&r)
	}
	return r
}

// Faults selects the faults: "none", "all", or a list such as "pause=1,crash".
// A second Faults replaces the first.
func Faults(list string) Option {
	return func(r *request.Request) { r.Faults = list }
}

// Param sets a parameter or duration of the model, named by its flag. The value
// is a string, a number, a bool or a [time.Duration].
func Param(name string, value any) Option {
	return func(r *request.Request) {
		r.Params = subject.Merged(r.Params, map[string]string{name: fmt.Sprint(value)})
	}
}

// Properties checks the named properties instead of the default ones.
func Properties(names ...string) Option {
	return func(r *request.Request) { r.Properties = append(r.Properties, names...) }
}

// Invariant also checks that a Murphi expression holds in every state.
func Invariant(expression string) Option {
	return func(r *request.Request) { r.Invariants = append(r.Invariants, expression) }
}

// Timed checks with the model's durations instead of arbitrary timing.
func Timed() Option {
	return func(r *request.Request) { r.Timed = true }
}

// MaxStates stops the search after the level in which it exceeds n states.
func MaxStates(n int64) Option {
	return func(r *request.Request) { r.MaxStates = n }
}

// Timeout stops the search after d.
func Timeout(d time.Duration) Option {
	return func(r *request.Request) { r.Timeout = d }
}

// Pause checks with the model's durations and one pause of at most d per hold.
func Pause(d time.Duration) Option {
	return func(r *request.Request) { r.Pause = d.String() }
}

// Delay checks with the model's durations and one message delayed by at most d.
func Delay(d time.Duration) Option {
	return func(r *request.Request) { r.Delay = d.String() }
}

// ClockJump checks with the model's durations and one clock jump of at most d.
func ClockJump(d time.Duration) Option {
	return func(r *request.Request) { r.ClockJump = d.String() }
}

// Fencing makes storage check the protocol's fencing tokens.
func Fencing() Option {
	return func(r *request.Request) { r.Fencing = true }
}

// Outage requires that the holder keeps the lock through an outage of the store of length d.
func Outage(d time.Duration) Option {
	return func(r *request.Request) { r.Outage = d.String() }
}

// OutageKind selects what happens to calls during the [Outage]: one of [report.OutageKinds],
// or "all". Without it they fail at once, or hang until the outage ends.
func OutageKind(kind report.OutageKind) Option {
	return func(r *request.Request) { r.OutageKind = string(kind) }
}

// MaxFailover requires that a waiting client takes over within d of the holder's death.
func MaxFailover(d time.Duration) Option {
	return func(r *request.Request) { r.MaxFailover = d.String() }
}

// Fair also decides starvation freedom, or the model's own leads-to properties,
// under weak fairness. For a Go model, every weakly fair run must then reach each
// goal of Recoverable, so that a livelock is UNSAFE.
func Fair() Option {
	return func(r *request.Request) { r.Fair = true }
}

// Prove decides the safety properties for any number of clients, as "lockcheck
// prove" does. SAFE is a proof, and UNSAFE has a concrete counterexample.
func Prove() Option {
	return func(r *request.Request) { r.Prove = true }
}

// Config reads the product's options from a deployed file or source code. The path may be
// FILE#PATH, which selects a subtree, document, profile or job, or FILE#not:PATH, which leaves one out.
func Config(path string) Option {
	return func(r *request.Request) { r.Config = path }
}

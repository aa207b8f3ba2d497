package verify

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/gosystem"
	"lockcheck/model"
)

// A goCheck is a Go model and what the user asks about it.
type goCheck struct {
	model *gosystem.Model
	req   request.Request
}

// isCell reports whether the check is a cell of a table, whose other cells have the other faults.
func (c goCheck) isCell() bool { return request.IsCell(&c.req) }

// system returns the model with the requested properties, under a list of faults.
func (c goCheck) system(faults string) (*gosystem.System, error) {
	sys := gosystem.New(c.model)
	if c.req.Fair && !sys.HasGoal() {
		return nil, &request.RequestError{Flag: "fair", Err: errors.New("the setting Fair needs a goal; declare one with Recoverable")}
	}
	if err := sys.SelectFaults(faults); err != nil {
		return nil, request.Invalid("faults", faults, err)
	}
	if err := sys.SelectProperties(c.req.Properties); err != nil {
		return nil, &request.RequestError{Flag: "property", Err: err}
	}
	return sys, nil
}

// options returns the engine's options for the request's own search.
func (c goCheck) options() engine.Options {
	opt := engineLimits(c.req.Limits)
	opt.Decisive = report.RunTimeError // a panic

	opt.Strict = !c.isCell() || c.req.Strict // a table decides which cell must reach every Reachable

	if !slices.Contains(c.req.Properties, "all") { // otherwise an unbounded model would never show its race
		opt.ViolationBudget = request.QuickStates
		opt.Awaited = c.req.Properties
	}
	if c.req.Deadlock != nil {
		opt.Deadlock = *c.req.Deadlock
	}
	if c.req.Progress != nil {
		opt.Progress = func(p checker.Progress) { c.req.Progress(request.Progress{Progress: p}) }
	}
	return opt
}

func (c goCheck) search(ctx context.Context, sys *gosystem.System, opt engine.Options) (*report.Report, error) {
	return sys.Check(func(packed model.System) (*checker.Result, error) {
		res, err := searchSystem(request.BeginSearch(ctx), packed, opt, c.req.Limits, "")
		if err != nil || !c.req.Fair {
			return res, err
		}
		return res, sys.RequireFairGoals(request.BeginSearch(ctx), res, opt)
	})
}

func endedAtLimit(r *report.Report, kinds ...string) bool {
	return r.Result.Limit != nil && slices.Contains(kinds, r.Result.Limit.Kind)
}

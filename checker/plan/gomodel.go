package plan

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model"
)

// A GoPlan is a Go model and what the user asks about it.
type GoPlan struct {
	Model   *gosystem.Model
	Request request.Request
}

// IsCell reports whether the check is a cell of a table, whose other cells have the other faults.
func (p GoPlan) IsCell() bool { return request.IsCell(&p.Request) }

// System returns the model with the requested properties, under a list of faults.
func (p GoPlan) System(faults string) (*gosystem.System, error) {
	sys := gosystem.New(p.Model)
	if p.Request.Fair && !sys.HasGoal() {
		return nil, &request.RequestError{Flag: "fair", Err: errors.New("the setting Fair needs a goal; declare one with Recoverable")}
	}
	if err := sys.SelectFaults(faults); err != nil {
		return nil, request.Invalid("faults", faults, err)
	}
	if err := sys.SelectProperties(p.Request.Properties); err != nil {
		return nil, &request.RequestError{Flag: "property", Err: err}
	}
	return sys, nil
}

// options returns the engine's options for the request's own search.
func (p GoPlan) options() engine.Options {
	opt := EngineLimits(p.Request.Limits)
	opt.Decisive = report.RunTimeError // a panic

	opt.Strict = !p.IsCell() || p.Request.Strict // a table decides which cell must reach every Reachable

	if !slices.Contains(p.Request.Properties, "all") { // otherwise an unbounded model would never show its race
		opt.ViolationBudget = budget.AfterViolation.States
		opt.Awaited = p.Request.Properties
	}
	if p.Request.Deadlock != nil {
		opt.Deadlock = *p.Request.Deadlock
	}
	if p.Request.Progress != nil {
		opt.Progress = func(now checker.Progress) { p.Request.Progress(request.Progress{Progress: now}) }
	}
	return opt
}

// Run is the request's own search. sys is its system.
func (p GoPlan) Run(ctx context.Context, sys *gosystem.System) (*report.Report, error) {
	return p.run(ctx, sys, p.options())
}

func (p GoPlan) run(ctx context.Context, sys *gosystem.System, opt engine.Options) (*report.Report, error) {
	return sys.Check(func(packed model.System) (*checker.Result, error) {
		res, err := searchSystem(request.BeginSearch(ctx), packed, opt, p.Request.Limits, "")
		if err != nil || !p.Request.Fair {
			return res, err
		}
		return res, sys.RequireFairGoals(request.BeginSearch(ctx), res, opt)
	})
}

// Try is [Plan.Try] for a Go model. Of the change, only the faults and properties count. The search ends once
// the property effort.Until[0] is violated. Without traces it is one of advice, and has the effort's budget.
// With them it has the request's limits, and that budget after its first violation.
//
// A panic leaves only this search undecided. A function that is not deterministic is a refusal that must
// reach the user, because the search may have changed a variable on which the model's next check depends.
func (p GoPlan) Try(ctx context.Context, change Change, effort Effort) Answer {
	if change.Properties != nil {
		p.Request.Properties = change.Properties
		p.Request.Fair = false
	}
	sys, err := p.System(cmp.Or(change.Faults, p.Request.Faults))
	if err != nil {
		return Refusal(nil, err)
	}

	r, err := p.run(ctx, sys, p.optionsFor(effort))
	if errors.Is(err, gosystem.ErrPanic) {
		return Undecided()
	}
	if err != nil {
		return Refusal(nil, err)
	}
	return Answer{Result: r.Result, Effort: effort}
}

func (p GoPlan) optionsFor(effort Effort) engine.Options {
	opt := p.options()
	opt.Decisive = effort.Until[0]
	states := effort.Budget.States
	if !effort.NoTraces {
		opt.ViolationBudget = states
		return opt
	}

	opt.MaxStates = min(cmp.Or(opt.MaxStates, states), states)
	opt.MaxDepth = cmp.Or(opt.MaxDepth, new(budget.GoAdviceDepth))
	opt.NoTraces = true
	opt.Strict = false
	opt.First = false
	opt.ViolationBudget = 0
	opt.Progress = nil
	return opt
}

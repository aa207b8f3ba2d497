// Package requirement holds advice to the whole request. The searches for a repair are about safety
// alone, so a repair may miss the user's --outage or --max-failover. Before it is offered, this package
// runs the check that the user will run, and looks for other settings if that fails.
package requirement

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/recommend"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// Of returns the requirements of the user's plan. A plan that is derived from it has none.
func Of(p *plan.Plan) report.Requirements {
	return report.Requirements{Outage: p.Request.Outage, OutageKind: p.Request.OutageKind, MaxFailover: p.Request.MaxFailover}
}

// An Outcome says whether a change meets the whole request.
type Outcome int

// The outcomes.
const (
	Unknown    Outcome = iota // the lock cannot answer the request with that change, or a search gave up
	Met                       // its check passes
	Missed                    // its check fails
	Impossible                // its check fails with all the settings that a search tries
)

// Command returns the arguments of "lockcheck check" for a check with a fix, its settings and the
// requirements that it keeps. Any properties replace those of the check.
func Command(check *plan.Plan, fix *report.Fix, properties ...string) string {
	return verdict.CommandOf(check, requestWith(check, fix, properties), fix.Fencing)
}

// requestWith returns the request of [Command].
func requestWith(check *plan.Plan, fix *report.Fix, properties []string) request.Request {
	req := check.RequestWith(fix.Params, properties)
	req.Outage, req.OutageKind = fix.Keeps.Outage, fix.Keeps.OutageKind
	req.MaxFailover = fix.Keeps.MaxFailover
	if fix.Settings != nil {
		settings, _ := resolve(check, fix.Settings) // Fit has done that too
		req.LoopOptions = settings.LoopOptions
	}
	return verdict.WithAssumptions(check, req)
}

// resolve translates settings from the product's terms. It keeps the check's other loop options.
func resolve(check *plan.Plan, offer *report.Offer) (request.Request, error) {
	return check.Target.Read(request.Request{Params: report.OptionValues(offer.Settings), LoopOptions: check.Request.LoopOptions})
}

// planOf plans a request within the resources of a check.
func planOf(check *plan.Plan, req request.Request) (*plan.Plan, error) {
	req.Progress = nil
	req.Limits = request.Limits{First: true, MaxStates: check.Request.MaxStates, Memory: check.Request.Memory, Workers: check.Request.Workers}
	return verdict.Plan(check.Target, req)
}

// Answerable reports whether a check can still decide the requirements with a fix. It runs no search.
func Answerable(check *plan.Plan, fix *report.Fix) bool {
	_, err := planOf(check, requestWith(check, fix, fix.Selects))
	return err == nil
}

// Try runs the [Command] of a fix. Its error is a bug in lockcheck.
func Try(ctx context.Context, check *plan.Plan, fix *report.Fix) (Outcome, error) {
	outcome, _, err := try(ctx, check, fix)
	return outcome, err
}

// try is [Try], but also returns the lock's figures if the fix has missed.
func try(ctx context.Context, check *plan.Plan, fix *report.Fix) (Outcome, *report.Availability, error) {
	p, err := planOf(check, requestWith(check, fix, fix.Selects))
	if err != nil {
		return Unknown, nil, checker.Bug(err)
	}
	final, err := verdict.Check(budget.Unshared(ctx), p, verdict.Question{OnlyVerdict: true})
	if err != nil {
		return Unknown, nil, checker.Bug(err)
	}

	r := final.Report()
	verdictOfFix := r.Result.Verdict
	if len(p.Request.Gaps) > 0 { // no repair settles a doubt about the config files
		verdictOfFix = r.Result.SearchedVerdict()
	}
	switch {
	case verdictOfFix == checker.Safe:
		return Met, nil, nil
	case verdictOfFix == checker.Unsafe && len(r.Requirements) > 0:
		return Missed, r.Requirements[0].Availability, nil
	}
	return Unknown, nil, nil
}

// Fit is [Try], but if the fix misses, it searches for settings with which it passes. It adds them to the
// fix only if they do.
func Fit(ctx context.Context, check *plan.Plan, fix *report.Fix) (Outcome, error) {
	outcome, figures, err := try(ctx, check, fix)
	if outcome != Missed {
		return outcome, err
	}

	offer, err := offerFor(ctx, check, fix, figures)
	switch {
	case err != nil:
		return Missed, checker.Bug(err)
	case offer.Impossible:
		return Impossible, nil
	case !slices.ContainsFunc(offer.Settings, report.OptionChange.Changed):
		return Missed, nil
	}
	settings, err := resolve(check, offer)
	if err != nil {
		return Missed, checker.Bug(err)
	}

	tuned := *fix
	tuned.Settings = offer
	tuned.Params = subject.Merged(settings.Params, fix.Params)
	tuned.Flags += " " + report.OptionFlags(offer.Settings)
	outcome, err = Try(ctx, check, &tuned)
	if outcome == Met {
		*fix = tuned
	}
	return outcome, err
}

// offerFor searches for settings for a check with a fix. figures are those of its present settings.
func offerFor(ctx context.Context, check *plan.Plan, fix *report.Fix, figures *report.Availability) (*report.Offer, error) {
	req := requestWith(check, fix, fix.Selects)
	if !check.Request.Timed { // its faults have no length, so the fix withstands them whatever the settings
		request.SelectImpliedCheck(&req)
		req.Properties, req.Invariants = nil, nil
		req.Fair = false
	}
	req.Timed, req.Untimed = true, false

	p, err := planOf(check, req)
	if err != nil {
		return nil, err
	}
	return recommend.QuickOffer(budget.Unshared(ctx), p, figures)
}

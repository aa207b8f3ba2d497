package verdict

import (
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
)

// This file finds the plan that a report or a trace belongs to, which may be a relative of the user's.

// PlanOf returns the plan whose model a report of [Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover, or is a timed UNSAFE for an untimed request.
func PlanOf(p *plan.Plan, r *report.Report) *plan.Plan {
	if !p.Request.HasRequirements() || HasModelOf(p, r) {
		return p.Searcher(r.Result)
	}
	if takeover := takeoverPlanOf(p, r); takeover != nil {
		return takeover
	}
	if loop, ok := availability.LoopOf(p, r); ok {
		return loop
	}
	return p
}

// HasModelOf reports whether r shows the plan's model. A report about an outage or a failover time
// shows a model of the client's renewal or retry loop instead, or the user's model with an observer.
func HasModelOf(p *plan.Plan, r *report.Report) bool {
	return r.Model.SHA256 == p.ModelChecksum() && !showsMissedTakeover(p, r)
}

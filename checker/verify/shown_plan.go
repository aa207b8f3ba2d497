package verify

import (
	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/verdict/proof"
)

// This file finds the plan that a report or a trace belongs to, which may be a relative of the user's.

// PlanOf returns the plan whose model a report of [Plan.Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover, or is a timed UNSAFE for an untimed request.
func (p *Plan) PlanOf(r *report.Report) *Plan {
	if !p.Request.HasRequirements() || p.hasModelOf(r) {
		return p.searcher(r.Result)
	}
	if takeover := p.takeoverPlanOf(r); takeover != nil {
		return takeover
	}
	if loop, ok := availability.LoopOf(p.subject(), r); ok {
		return planOf(loop)
	}
	return p
}

// hasModelOf reports whether r shows the plan's model. A report about an outage or a failover time
// shows a model of the client's renewal or retry loop instead, or the user's model with an observer.
func (p *Plan) hasModelOf(r *report.Report) bool {
	return r.Model.SHA256 == p.checksum() && !p.showsMissedTakeover(r)
}

// TracePlan returns the plan on whose model the traces of res run. That is p,
// unless res refutes a proof and so has its own number of clients.
func (p *Plan) TracePlan(res *checker.Result) (*Plan, error) {
	if answersAnyClients(res) {
		return p.exactPlan(res), nil
	}
	if res.Proof == nil || res.Verdict != checker.Unsafe {
		return p, nil
	}
	q, err := proof.WithClients(p.subject(), res.Proof.Clients, false)
	if err != nil {
		return nil, err
	}
	return planOf(q), nil
}

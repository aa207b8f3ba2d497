package verdict

import (
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/availability"
)

// Plan applies a user's request to a target. Unlike [plan.Target.Plan], it settles the doubts about the
// config files, which takes small checks, and validates --outage and --max-failover. Its error is a
// [*request.RequestError] or a [*request.ModelError]. One about a value in a config file also wraps a
// [*report.SourceError].
func Plan(t *plan.Target, req request.Request) (*plan.Plan, error) {
	return planWith((*plan.Target).Plan, t, req)
}

// PlanOn is [Plan] for one of many checks, which takes over a model that the planner keeps.
func PlanOn(planner *plan.Planner, t *plan.Target, req request.Request) (*plan.Plan, error) {
	return planWith(planner.Plan, t, req)
}

func planWith(apply func(*plan.Target, request.Request) (*plan.Plan, error), t *plan.Target, req request.Request) (*plan.Plan, error) {
	if request.HasConfig(&req) {
		var err error
		if _, req, err = t.Prepare(req); err != nil {
			return nil, err
		}
	}

	p, err := apply(t, Settle(req))
	if err != nil {
		return nil, err
	}
	p.Doubts = plan.DoubtsOf(&req)
	return p, availability.Admit(p)
}

// Resolve is [plan.Target.Read] followed by [Settle].
func Resolve(t *plan.Target, req request.Request) (request.Request, error) {
	req, err := t.Read(req)
	if err != nil {
		return req, err
	}
	return Settle(req), nil
}

// Replan is [plan.Plan.Replan] for a request that may have requirements.
func Replan(p *plan.Plan, req request.Request) (*plan.Plan, error) {
	q, err := p.Replan(req)
	if err != nil {
		return nil, err
	}
	return q, availability.Admit(q)
}

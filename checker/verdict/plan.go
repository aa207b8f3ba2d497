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
	if request.HasConfig(&req) {
		var err error
		if _, req, err = t.Prepare(req); err != nil {
			return nil, err
		}
	}

	p, err := t.Plan(Settle(req))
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

// Replan plans a changed copy of p's request, whose doubts are settled already.
func Replan(p *plan.Plan, req request.Request) (*plan.Plan, error) {
	q, err := p.Target.Plan(req)
	if err != nil {
		return nil, err
	}
	return q, availability.Admit(q)
}

package plan

import (
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Each untimed check of a user's model is confirmed by a small search with the model's own durations. A
// table needs dozens, which differ only in their faults, so they share a model, a program and their results.

// planTimed plans a timed request for p's target.
func (p *Plan) planTimed(req request.Request) (*Plan, error) {
	q, err := p.Target.Plan(req)
	if err != nil {
		return nil, err
	}
	hasSiblings := p.varies || request.IsCell(&p.Request)
	hasBudgets := slices.ContainsFunc(p.Settings.Faults, hasBudget) || slices.ContainsFunc(q.Settings.Faults, hasBudget)
	q.varies = hasSiblings && p.DurationNeed() == report.BestEffort && !hasBudgets
	return q, nil
}

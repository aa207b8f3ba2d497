package verify

import (
	"context"
	"errors"

	"lockcheck/checker/report"
)

// Explain checks an untimed plan, finds the minimal sets of faults that make it
// unsafe and, if it is unsafe, the minimal sets of repairs. It considers the
// request's faults, or all of the model's if the request leaves Faults empty.
//
// The timeout covers all searches together; the other limits apply to each. The
// Command of each fault set's report holds only the flags to append to the
// caller's command.
func (p *Plan) Explain(ctx context.Context) (*report.Explanation, error) {
	if p.Request.Timed {
		return nil, &RequestError{"timing", "bounded", errors.New("explain works with --timing any; for specific durations use check --timing bounded, or threshold")}
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	res, err := p.search(ctx, p.explainLimits(false))
	if err != nil {
		return nil, err
	}
	e := &report.Explanation{Report: p.ReportOf(res)}
	if e.Sets, err = p.faultSets(ctx); err != nil {
		return nil, err
	}
	if e.Repairs, err = p.repairSets(ctx, e.Report); err != nil {
		return nil, err
	}
	return e, nil
}

// explainLimits returns the limits of one search of an explanation.
func (p *Plan) explainLimits(first bool) Limits {
	l := p.Request.Limits
	l.First, l.Quick, l.RunDir, l.Resume = first, false, "", false
	return l
}

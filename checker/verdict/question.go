package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
)

// A complete search can still miss the user's question: it may not have tested the request, or a
// default may hide a violation. This file keeps such a result from passing.

// holdToQuestion returns a draft with its gaps, or with the violation that a default hides.
func holdToQuestion(ctx context.Context, d draft, q Question) (draft, error) {
	if d.plan.Request.Cover != "" {
		return d, nil
	}
	if mayPass(d.plan, d.res) {
		gaps, limit := findGaps(ctx, d.plan, d.res)
		if limit != nil {
			return finding{stopped: limit}.addTo(d), nil
		}
		d.gaps = slices.Concat(d.plan.Request.Gaps, gaps)
	}
	return searchDefaults(ctx, d, q)
}

// mayPass reports whether a result is SAFE, or has only violations that its gate may accept.
func mayPass(c *plan.Plan, res *checker.Result) bool {
	if res.Verdict != checker.Unsafe {
		return res.Verdict == checker.Safe
	}
	mayKeepData := c.Request.MustKeepData && c.Evidence(res).DataDecision() != checker.Violated
	return mayKeepData || slices.ContainsFunc(c.Request.MustHold, res.Holds)
}

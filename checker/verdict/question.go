package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// A complete search can still miss the user's question: it may not have tested the request, or a
// default may hide a violation. This file keeps such a result from passing.

// holdToQuestion returns a result with its gaps, or with the violation that a default hides.
func holdToQuestion(ctx context.Context, c *plan.Plan, res *checker.Result) (*checker.Result, error) {
	if c.Request.Trusts == request.TrustRequest || c.Request.Cover != "" {
		return res, nil
	}
	if mayPass(c, res) {
		gaps, limit := Gaps(ctx, c, res)
		if limit != nil {
			return decide(report.Evidence{Own: res, Stopped: limit}), nil
		}
		res = report.WithGaps(res, slices.Concat(c.Request.Gaps, gaps)...)
	}
	return searchDefaults(ctx, c, res)
}

// mayPass reports whether a result is SAFE, or has only violations that its gate may accept.
func mayPass(c *plan.Plan, res *checker.Result) bool {
	if res.Verdict != checker.Unsafe {
		return res.Verdict == checker.Safe
	}
	mayKeepData := c.Request.MustKeepData && c.Evidence(res).DataDecision() != checker.Violated
	return mayKeepData || slices.ContainsFunc(c.Request.MustHold, res.Holds)
}

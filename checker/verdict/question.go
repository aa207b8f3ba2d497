package verdict

import (
	"context"
	"path/filepath"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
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
	return SearchDefaults(ctx, c, res)
}

// mayPass reports whether a result is SAFE, or has only violations that its gate may accept.
func mayPass(c *plan.Plan, res *checker.Result) bool {
	if res.Verdict != checker.Unsafe {
		return res.Verdict == checker.Safe
	}
	mayKeepData := c.Request.MustKeepData && c.Evidence(res).DataDecision() != checker.Violated
	return mayKeepData || slices.ContainsFunc(c.Request.MustHold, res.Holds)
}

// SearchDefaults is the last step of [Reach]. It runs a short search behind each of the check's Defaults. A
// table calls it by itself, once it knows which of its cells need that.
//
// A violation with a third client, with a job that reads, or after a crash is the verdict. A longer job
// may not be the user's, so its violation is only a gap. A search that runs out of states changes nothing.
func SearchDefaults(ctx context.Context, c *plan.Plan, res *checker.Result) (*checker.Result, error) {
	promise, isMade := promiseOf(c, res.WithoutGaps())
	if !isMade {
		return res, nil
	}

	for _, assumed := range searchesFor(c, res, promise) {
		found, err := searchBehind(ctx, c, assumed, promise)
		switch {
		case err != nil:
			return nil, err
		case found == nil:
		case found.Verdict != checker.Unsafe:
			return decide(report.Evidence{Own: res, Stopped: found.Limit}), nil
		case found.Varied.Stuck && promise != nil: // a gate on data accepts that, so the job still matters
			res = decide(report.Evidence{Own: res, Hidden: found})
		default:
			return decide(report.Evidence{Own: res.WithoutGaps(), Hidden: found}), nil
		}
	}

	if defaultsToTry(c)&request.TrustJobTime == 0 {
		return res, nil
	}
	gaps, limit, err := tryLongJob(ctx, c, promise)
	if limit != nil {
		return decide(report.Evidence{Own: res, Stopped: limit}), err
	}
	return report.WithGaps(res, gaps...), err
}

// A Promise is the properties on which a pass rests. The zero value stands for all that are checked.
type Promise []string

// promiseOf returns what a caller would conclude from a result, or false if it cannot pass anyway.
func promiseOf(c *plan.Plan, res *checker.Result) (promise Promise, isMade bool) {
	// Asking for a proof must not turn the failure of a gate into an undecided one.
	lacksOnlyProof := res.Verdict == checker.Incomplete && res.AwaitsProof()
	foundNothing := res.Verdict == checker.Safe || lacksOnlyProof
	// A lock without a property about data is judged by its verdict, whatever invariants of its own it has.
	checksData := slices.ContainsFunc(res.Properties, func(q checker.PropertyResult) bool { return words.LosesData(q.Name) })
	acceptsLesserHarm := c.Request.MustKeepData && checksData
	if foundNothing && !acceptsLesserHarm {
		return nil, true
	}
	if !foundNothing && (res.Verdict != checker.Unsafe || !mayPass(c, res)) {
		return nil, false
	}

	about := report.Report{Model: report.Model{File: filepath.Base(c.File)}}
	for _, q := range res.Properties {
		isReliedOn := c.Request.MustKeepData && about.GuardsData(q) || slices.Contains(c.Request.MustHold, q.Name)
		if isReliedOn && q.Decision != checker.Violated && slices.Contains(c.Properties, q.Name) {
			promise = append(promise, q.Name)
		}
	}
	return promise, promise != nil || foundNothing
}

// searchesFor returns those of the check's Defaults, other than the job's time, that could change a result.
func searchesFor(c *plan.Plan, res *checker.Result, promise Promise) (all []request.Trust) {
	if promise == nil || slices.ContainsFunc(promise, words.LosesData) {
		all = append(all, request.TrustClients, request.TrustWorkload)
	}
	if res.Verdict != checker.Unsafe {
		all = append(all, request.TrustProperties)
	}
	return slices.DeleteFunc(all, func(assumed request.Trust) bool { return defaultsToTry(c)&assumed == 0 })
}

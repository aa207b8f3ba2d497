package batch

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
)

// tryThirdClient looks for lost data with three clients, if the job's result may pass a gate that rules that out.
func (b *Batch) tryThirdClient(ctx context.Context, j *job, p *verify.Plan) (err error) {
	j.thirdClient = nil
	settled := p.Request.AnyClients != "" && !j.report.Result.AwaitsProof()
	if b.isSibling || settled || !b.mayPassAsSafe(j) {
		return nil
	}
	j.triesThirdClient = p.TriesThirdClient()
	key := "no loss with a third client " + p.Key() + request.Key(&p.Request, request.Resolved) // the plan's key omits whether --clients is given
	if b.opt.Cache.has(key) {
		return nil
	}

	j.thirdClient, err = p.LossWithThirdClient(ctx)
	if j.thirdClient != nil {
		withSources(j.thirdClient, p, j.thirdClient.Command) // the rules are the same for any number of clients
	} else if err == nil {
		b.opt.Cache.put(key, true)
	}
	return err
}

func (b *Batch) mayPassAsSafe(j *job) bool {
	res := j.report.Result
	losesData := slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool {
		return p.Decision == checker.Violated && words.LosesData(p.Name)
	})
	// Asking for a proof must not turn the failure of a gate into an undecided one.
	if losesData || res.Verdict == checker.Incomplete && !res.AwaitsProof() {
		return false
	}
	keepsData := func(p suite.Setting) bool { return words.LosesData(p.Name) && p.Text == words.Holds }
	return slices.ContainsFunc(j.checks, func(i int) bool {
		expected := b.checks[i].Expect.Text
		passesAsSafe := expected == words.Safe && res.Verdict != checker.Unsafe
		return passesAsSafe || expected == report.NoDataLoss || slices.ContainsFunc(b.checks[i].ExpectProperties, keepsData)
	})
}

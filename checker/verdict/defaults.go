package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// A request's defaults may hide a violation from its own search. This file tries what they leave out.

// A requestDefault is something that a request leaves unsaid, and the search behind it.
type requestDefault struct {
	trust   request.Trust // that skips the search
	applies func(*plan.Plan) bool
	search  func(context.Context, *plan.Plan, promise) (finding, error)
}

// defaults are in the order in which they are searched. A violation behind one of the first three is the
// verdict, and a long job gives a gap. A search that runs out leaves a [checker.Shortfall].
var defaults = []requestDefault{
	{request.TrustClients, hidesThirdClient, searchThirdClient},  // unless --clients
	{request.TrustWorkload, hidesFencedReads, searchFencedReads}, // unless --workload
	{request.TrustProperties, hidesStuckLock, searchStuckLock},   // unless --property
	{request.TrustJobTime, assumesJobTime, searchLongJob},        // unless --job-time
}

func assumesJobTime(p *plan.Plan) bool { return caveat.AssumesJobTime(&p.Config) }

// searchDefaults is the last step of [Reach]. It returns res itself if the searches change nothing.
func searchDefaults(ctx context.Context, p *plan.Plan, res *checker.Result) (*checker.Result, error) {
	for _, d := range defaults {
		if p.Request.Trusts&d.trust != 0 || !d.applies(p) {
			continue
		}
		open, isMade := promiseOf(p, res.WithoutGaps())
		if !isMade {
			break
		}

		found, err := d.search(ctx, p, open)
		if err != nil {
			return nil, err
		}
		res = found.addTo(res)
		if found.stopped != nil {
			break
		}
	}
	return res, nil
}

// A promise is what a caller may conclude from a result.
type promise struct {
	all        bool     // nothing is violated
	properties []string // those that a pass rests on beside a violation, or that a gate on data needs
}

// promiseOf returns the promise of a result, or false if it cannot pass anyway.
//
// For a user's model, the promise beside a lesser harm always includes the data. So its check, its cell and
// its gate run the same searches, and an expectation only judges their result.
func promiseOf(p *plan.Plan, res *checker.Result) (open promise, isMade bool) {
	// Asking for a proof must not turn the failure of a gate into an undecided one.
	lacksOnlyProof := res.Verdict == checker.Incomplete && res.AwaitsProof()
	open.all = res.Verdict == checker.Safe || lacksOnlyProof
	if !open.all && res.Verdict != checker.Unsafe {
		return promise{}, false
	}

	evidence := p.Evidence(res)
	about := report.Report{Model: evidence.Model}
	mayKeepData := (p.Request.MustKeepData || !p.Library) && evidence.DataDecision() != checker.Violated
	for _, q := range res.Properties {
		isReliedOn := mayKeepData && about.GuardsData(q) || slices.Contains(p.Request.MustHold, q.Name)
		if isReliedOn && q.Decision != checker.Violated && slices.Contains(p.Properties, q.Name) {
			open.properties = append(open.properties, q.Name)
		}
	}
	return open, open.all || open.properties != nil
}

// among returns a new list of those of a check's properties that are promised.
func (open promise) among(checked []string) []string {
	if open.all {
		return slices.Clone(checked)
	}
	return slices.Clone(open.properties)
}

// forJob returns the properties that a long job must keep, or nil for all. A gate on the data of a library
// lock does not ask for the job's time only because of a lesser harm.
func (open promise) forJob(p *plan.Plan) []string {
	acceptsLesserHarm := p.Library && p.Request.MustKeepData && slices.ContainsFunc(open.properties, words.LosesData)
	if open.all && !acceptsLesserHarm {
		return nil
	}
	return open.properties
}

// unstatedDefaults returns those of some defaults that may hide a violation from the plan.
func unstatedDefaults(p *plan.Plan, some request.Trust) (all request.Trust) {
	for _, d := range defaults {
		if some&d.trust != 0 && d.applies(p) {
			all |= d.trust
		}
	}
	return all
}

// defaultsToTry returns the defaults that may hide a violation, and that the request does not trust.
func defaultsToTry(p *plan.Plan) request.Trust { return unstatedDefaults(p, ^p.Request.Trusts) }

// hasUntriedDefaults returns [report.Report.HasUntriedDefaults].
func hasUntriedDefaults(p *plan.Plan) bool {
	trusted := p.Request.Trusts
	return trusted != request.TrustRequest && unstatedDefaults(p, trusted) != 0
}

// TriesThirdClient reports whether the plan's verdict includes a short search with three clients.
func TriesThirdClient(p *plan.Plan) bool { return defaultsToTry(p)&request.TrustClients != 0 }

package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/pretested"
)

// A request's defaults may hide a violation from its own search. This file tries what they leave out.

// A requestDefault is something that a request leaves unsaid, and the search behind it.
type requestDefault struct {
	applies func(*plan.Plan) bool
	search  func(context.Context, *plan.Plan, promise) (finding, error)
}

// defaults are in the order in which they are searched. A violation behind one of them is the verdict,
// whereas a long job gives a gap. A search that runs out leaves a [checker.Shortfall].
var defaults = []requestDefault{
	{TriesThirdClient, searchThirdClient}, // unless --clients
	{hidesFencedReads, searchFencedReads}, // unless --workload
	{triesStuckLock, searchStuckLock},     // unless --property
}

// jobTime comes after those, unless the request has --job-time.
var jobTime = requestDefault{assumesJobTime, searchLongJob}

func assumesJobTime(p *plan.Plan) bool { return caveat.AssumesJobTime(&p.Config) }

// searchDefaults runs the last searches of a verdict.
func searchDefaults(ctx context.Context, d draft, q Question) (draft, error) {
	unsaid := defaults
	if !q.WithoutJobTime {
		unsaid = append(slices.Clip(unsaid), jobTime)
	}
	return searchBehind(ctx, d, unsaid)
}

// searchBehind returns a draft with what the searches behind some defaults find.
func searchBehind(ctx context.Context, d draft, unsaid []requestDefault) (draft, error) {
	for _, next := range unsaid {
		if !next.applies(d.plan) {
			continue
		}
		open, isMade := promiseOf(d.plan, d.res)
		if !isMade {
			break
		}
		found, err := next.search(ctx, d.plan, open)
		if err != nil {
			return d, err
		}
		d = found.addTo(d)
		if found.stopped != nil {
			break
		}
	}
	return d, nil
}

// A promise is what a caller may conclude from a result.
type promise struct {
	all        bool     // nothing is violated
	recovers   bool     // the lock does not get stuck
	properties []string // those that a pass rests on beside a violation, or that a gate on data needs
}

// promiseOf returns the promise of a result, or false if it cannot pass anyway.
//
// The promise beside a lesser harm always includes the data. So a check, its cell and its gate run the same
// searches, and an expectation only judges their result.
func promiseOf(p *plan.Plan, res *checker.Result) (open promise, isMade bool) {
	// Asking for a proof must not turn the failure of a gate into an undecided one.
	lacksOnlyProof := res.Verdict == checker.Incomplete && res.AwaitsProof()
	open.all = res.Verdict == checker.Safe || lacksOnlyProof
	if !open.all && res.Verdict != checker.Unsafe {
		return promise{}, false
	}

	evidence := p.Evidence(res)
	about := report.Report{Model: evidence.Model}
	mayKeepData := evidence.DataDecision() != checker.Violated
	// A further check decides what a cell leaves undecided, and that one has these searches too.
	includesUndecided := (p.Request.MustKeepData || !p.Library) && !request.IsCell(&p.Request)
	open.recovers = open.all || mayKeepData && p.Request.MustRecover
	for _, q := range res.Properties {
		holdsWithDefaults := q.Decision == checker.Holds || q.Unproved // asking for a proof must not drop a search
		isKept := holdsWithDefaults || q.Decision == checker.Undecided && includesUndecided
		isGated := slices.Contains(p.Request.MustHold, q.Name) && q.Decision != checker.Violated
		isReliedOn := mayKeepData && about.GuardsData(q) || open.recovers && !open.all && about.MeansStuck(q)
		if (isReliedOn && isKept || isGated) && slices.Contains(p.Properties, q.Name) {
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

// TriesThirdClient reports whether the plan's verdict includes a short search with three clients.
func TriesThirdClient(p *plan.Plan) bool { return hidesThirdClient(p) && !pretested.Covers(p) }

func triesStuckLock(p *plan.Plan) bool { return hidesStuckLock(p) && !pretested.Covers(p) }

// AnswersForThirdClient reports whether advice need not try a third client, because the verdict or the library's test does.
func AnswersForThirdClient(p *plan.Plan) bool { return hidesThirdClient(p) }

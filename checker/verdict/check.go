package verdict

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verdict/durations"
)

// Check searches the state space and returns the verdict, with a shortest
// counterexample for each violated property. If ctx ends or a limit is reached
// before a violation is found, the verdict is INCOMPLETE. If an untimed check is SAFE but
// the requested durations break the lock, the report is that of the timed check. If that
// check ends early, the verdict is INCOMPLETE. So it is if the searches do not test the request, and
// the result's Gaps then say why.
//
// [advice.Complete] is a separate step, so that a caller can show the verdict first.
func Check(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	return CheckWith(ctx, p, plan.Settings{Limits: p.Request.Limits}, WorstHarm)
}

// Search is [Check] for a caller that needs only the result. It is SAFE exactly when Check is.
// But it does not look for lost data behind a lesser harm or a limit, its report may lack caveats, and it
// names no flag as the cause of a violation.
func Search(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	return CheckWith(ctx, p, plan.Settings{Limits: p.Request.Limits}, FirstHarm)
}

// CheckWith validates the request, which a front end may have changed, and applies its timeout. It turns to
// plain tokens if the model breaks the rules of an ordinal type.
func CheckWith(ctx context.Context, p *plan.Plan, s plan.Settings, extent Extent) (*report.Report, error) {
	if err := request.Validate(&p.Request); err != nil {
		return nil, err
	}
	if p.Request.Unsettled != nil {
		return nil, &checker.InternalError{Model: p.Name, Reason: "the doubts about its config files are not settled"}
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p)
	}
	s.Shortcuts = p.Request.Shortcuts && p.Request.AnyClients == ""
	r, err := DecideAndDescribe(ctx, p, s, extent)
	if plain := p.PlainAfter(err); plain != nil {
		return CheckWith(ctx, plain, s, WorstHarm)
	}
	return r, err
}

// DecideAndDescribe joins those two stages. Deciding runs the searches.
func DecideAndDescribe(ctx context.Context, p *plan.Plan, s plan.Settings, extent Extent) (*report.Report, error) {
	res, err := Reach(ctx, p, s, extent)
	if err != nil {
		return nil, err
	}
	if extent == FirstHarm {
		searcher := p.Searcher(res)
		r := describe.ResultOnly(searcher, res)
		r.HasUntriedDefaults = hasUntriedDefaults(searcher)
		return r, nil
	}

	r := reportOf(ctx, p, res)
	if res.Zones == 0 {
		r.AllShortest, r.Next = s.AllShortest, int(s.Next)
	}
	return r, nil
}

// checkRequirements is [Check] for a request with Outage or MaxFailover. It checks safety
// first, and then the requirements.
func checkRequirements(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	if err := availability.Admit(p); err != nil { // the plan may be derived from the one that was admitted
		return nil, err
	}
	confirmed := availability.Confirm(ctx, p)

	safety := *p
	request.DropRequirements(&safety.Request)
	if p.Implied { // the user did not ask about safety, and without faults some covers cannot be reached
		safety.Request.Strict = false
		safety.Request.Trusts = request.TrustRequest
	}
	r, err := Check(ctx, &safety)
	switch {
	case p.Implied && errors.Is(err, timed.ErrRange):
		// The durations are too far apart for a check that nobody asked for, which is no error of the user's.
		r = describe.Request(&safety)
		r.Result = &checker.Result{Verdict: checker.Incomplete}
	case err != nil:
		return nil, err
	}

	gaps := r.Result.Gaps
	r.Result = r.Result.WithoutGaps()
	if r, err = availability.Check(ctx, p, r, confirmed); err != nil {
		return nil, err
	}
	if p.Request.Trusts != request.TrustRequest {
		r.Result = report.WithGaps(r.Result, slices.Concat(p.Request.Gaps, gaps, caveat.TimeoutGap(&p.Config))...)
	}
	return r, nil
}

// CheckOn is [Check] with the search distributed over a cluster, whose
// storage takes the place of the run directory and belongs to this plan alone.
func CheckOn(ctx context.Context, p *plan.Plan, c bfs.Cluster) (*report.Report, error) {
	if p.Request.Timed {
		return nil, &request.RequestError{Flag: "timing", Err: errors.New("a timed search cannot be distributed")}
	}
	if p.Request.Prove {
		return nil, &request.RequestError{Flag: "prove", Err: errors.New("a proof cannot be distributed")}
	}
	if err := p.RequireExactClients("a distributed search"); err != nil {
		return nil, err
	}
	if err := request.RefuseRequirements(&p.Request, "a distributed search"); err != nil {
		return nil, err
	}

	s := plan.Settings{Limits: p.Request.Limits, Cluster: c}
	s.RunDir, s.Resume = "", false
	r, err := CheckWith(ctx, p, s, WorstHarm)
	if err == nil && r.Alternatives != nil {
		r.Alternatives.RunDir = false // the cluster has its own checkpoints
	}
	return r, err
}

// TryDefaults finishes the verdict of a check whose request has trusted some defaults that this plan's
// does not. It returns res itself if the searches behind those change nothing. Only a result with
// Varied needs another report, from [ReportOf].
func TryDefaults(ctx context.Context, p *plan.Plan, res *checker.Result) (*checker.Result, error) {
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	return searchDefaults(ctx, p, res)
}

// ReportOf returns the report for a result of this plan, such as a cached one.
// It sorts the properties of res by severity.
func ReportOf(p *plan.Plan, res *checker.Result) *report.Report {
	ctx, cancel := plan.WithTimeout(context.Background(), p.Request.Timeout)
	defer cancel()
	p.SortBySeverity(res)

	if res.PlainTypes != nil || plan.AnswersAnyClients(res) || res.Gaps != nil || res.Varied != nil {
		return reportOf(ctx, p, res)
	}

	// A result that comes straight from the engine has yet to meet the durations.
	if p.DurationNeed() != report.NotNeeded && res.Zones == 0 && res.Durations == checker.DurationsIgnored {
		evidence, _ := durations.Hold(ctx, p, res, plan.Settings{Limits: p.Request.Limits}) // an error leaves them undecided
		res, _ = report.Decide(evidence)
	}
	return reportOf(ctx, p, res)
}

// reportOf returns the full report of a result of the plan.
func reportOf(ctx context.Context, p *plan.Plan, res *checker.Result) *report.Report {
	r := describe.Result(ctx, p, res)
	isOwnSearch := res.Varied == nil && (plan.AnswersAnyClients(res) || res.Zones == 0 || p.Request.Timed)
	r.HasUntriedDefaults = isOwnSearch && hasUntriedDefaults(p)
	return r
}

package verify

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/resolve"
	"lockcheck/checker/verify/internal/verdict"
)

// Check searches the state space and returns the verdict, with a shortest
// counterexample for each violated property. If ctx ends or a limit is reached
// before a violation is found, the verdict is INCOMPLETE. If an untimed check is SAFE but
// the requested durations break the lock, the report is that of the timed check. If that
// check ends early, the verdict is INCOMPLETE. So it is if the searches do not test the request, and
// the result's Gaps then say why.
//
// [Plan.Complete] is a separate step, so that a caller can show the verdict first.
func (p *Plan) Check(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), verdict.WorstHarm)
}

// Search is [Plan.Check] for a caller that needs only the result. It is SAFE exactly when Check is.
// But it does not look for lost data behind a lesser harm or a limit, its report may lack caveats, and it
// names no flag as the cause of a violation.
func (p *Plan) Search(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), verdict.FirstHarm)
}

// check validates the request, which a front end may have changed, and applies its timeout. It turns to
// plain tokens if the model breaks the rules of an ordinal type.
func (p *Plan) check(ctx context.Context, s verdict.Settings, extent verdict.Extent) (*report.Report, error) {
	if err := resolve.Validate(&p.Request); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p)
	}
	s.Shortcuts = p.Request.Shortcuts && p.Request.AnyClients == ""
	r, err := p.decideAndDescribe(ctx, s, extent)
	if plain := p.plainAfter(err); plain != nil {
		return plain.check(ctx, s, verdict.WorstHarm)
	}
	return r, err
}

// decideAndDescribe joins those two stages. Deciding runs the searches.
func (p *Plan) decideAndDescribe(ctx context.Context, s verdict.Settings, extent verdict.Extent) (*report.Report, error) {
	res, err := verdict.Reach(ctx, p.forVerdict(), s, extent)
	if err != nil {
		return nil, err
	}
	if extent == verdict.FirstHarm {
		return p.searcher(res).resultOnly(res), nil
	}

	r := p.describe(ctx, res)
	if res.Zones == 0 {
		r.AllShortest, r.Next = s.AllShortest, int(s.Next)
	}
	return r, nil
}

// checkRequirements is [Plan.Check] for a request with Outage or MaxFailover. It checks safety
// first, and then the requirements.
func checkRequirements(ctx context.Context, p *Plan) (*report.Report, error) {
	confirmed := availability.Confirm(ctx, p.subject())

	safety := *p
	resolve.DropRequirements(&safety.Request)
	if p.meaning.Implied { // the user did not ask about safety, and without faults some covers cannot be reached
		safety.Request.Strict = false
		safety.Request.Trusts = request.TrustRequest
	}
	r, err := safety.Check(ctx)
	switch {
	case p.meaning.Implied && errors.Is(err, timed.ErrRange):
		// The durations are too far apart for a check that nobody asked for, which is no error of the user's.
		r = safety.Report()
		r.Result = &checker.Result{Verdict: checker.Incomplete}
	case err != nil:
		return nil, err
	}

	gaps := r.Result.Gaps
	r.Result = r.Result.WithoutGaps()
	if r, err = availability.Check(ctx, p.subject(), r, confirmed); err != nil {
		return nil, err
	}
	if p.Request.Trusts != request.TrustRequest {
		r.Result = report.WithGaps(r.Result, slices.Concat(p.Request.Gaps, gaps)...)
	}
	return r, nil
}

// CheckOn is [Plan.Check] with the search distributed over a cluster, whose
// storage takes the place of the run directory and belongs to this plan alone.
func (p *Plan) CheckOn(ctx context.Context, c bfs.Cluster) (*report.Report, error) {
	if p.Request.Timed {
		return nil, &request.RequestError{Flag: "timing", Err: errors.New("a timed search cannot be distributed")}
	}
	if p.Request.Prove {
		return nil, &request.RequestError{Flag: "prove", Err: errors.New("a proof cannot be distributed")}
	}
	if err := p.RequireExactClients("a distributed search"); err != nil {
		return nil, err
	}
	if err := resolve.RefuseRequirements(&p.Request, "a distributed search"); err != nil {
		return nil, err
	}

	s := verdict.Settings{Limits: p.Request.Limits, Cluster: c}
	s.RunDir, s.Resume = "", false
	r, err := p.check(ctx, s, verdict.WorstHarm)
	if err == nil && r.Alternatives != nil {
		r.Alternatives.RunDir = false // the cluster has its own checkpoints
	}
	return r, err
}

// TryDefaults finishes the verdict of a check whose request has trusted some defaults that this plan's
// does not. It returns res itself if the searches behind those change nothing. Only a result with
// Varied needs another report, from [Plan.ReportOf].
func (p *Plan) TryDefaults(ctx context.Context, res *checker.Result) (*checker.Result, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	return verdict.TryDefaults(ctx, p.forVerdict(), res)
}

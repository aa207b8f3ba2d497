package verify

import (
	"context"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/verdict"
)

// Check searches the state space and returns the verdict, with a shortest
// counterexample for each violated property. If ctx ends or a limit is reached
// before a violation is found, the verdict is INCOMPLETE. If an untimed check is SAFE but
// the requested durations break the lock, the report is that of the timed check. If that
// check ends early, the verdict is INCOMPLETE.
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
	if err := validate(&p.Request); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p)
	}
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

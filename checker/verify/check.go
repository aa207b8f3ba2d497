package verify

import (
	"context"

	"lockcheck/checker/report"
)

// Check searches the state space and returns the verdict, with a shortest
// counterexample for each violated property. If ctx ends or a limit is reached
// before a violation is found, the verdict is INCOMPLETE. If an untimed check is SAFE but
// the requested durations break the lock, the report is that of the timed check. If that
// check ends early, the verdict is INCOMPLETE.
//
// [Plan.Complete] is a separate step, so that a caller can show the verdict first.
func (p *Plan) Check(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), true)
}

// Search is [Plan.Check] for a caller that needs only the result. It skips the analyses that
// qualify one, so the report may lack caveats, and names no flag as the cause of a violation.
func (p *Plan) Search(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), false)
}

func (p *Plan) check(ctx context.Context, s searchSettings, qualify bool) (*report.Report, error) {
	if err := validate(&p.Request); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p)
	}
	r, err := p.checkWithin(ctx, s, qualify)
	if plain := p.plainAfter(err); plain != nil {
		return plain.check(ctx, s, true)
	}
	return r, err
}

func (p *Plan) checkWithin(ctx context.Context, s searchSettings, qualify bool) (*report.Report, error) {
	res, err := p.decide(ctx, s, qualify)
	if err == nil && p.Request.AnyClients != "" && res.PlainTypes == nil {
		res, err = p.generalize(ctx, res, s, qualify)
	}
	if err != nil {
		return nil, err
	}
	if !qualify {
		return p.searcher(res).resultOnly(res), nil
	}

	r := p.describe(ctx, res)
	if res.Zones == 0 {
		r.AllShortest, r.Next = s.AllShortest, int(s.Next)
	}
	return r, nil
}

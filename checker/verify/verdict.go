package verify

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/report"
)

// decide runs the searches of a verdict, with the number of clients that the plan's model has.
func (p *Plan) decide(ctx context.Context, s searchSettings, qualify bool) (*checker.Result, error) {
	need := p.durationNeed()
	own, err := p.search(s).Run(ctx)
	if err != nil {
		return nil, err
	}
	if own.PlainTypes != nil { // no further search could decide more
		return own, nil
	}
	if qualify {
		if own, err = p.ruleOutDataLoss(ctx, own, s); err != nil {
			return nil, err
		}
	}
	evidence, err := p.inquire(ctx, need, own, s, verdictSteps())
	if err != nil {
		return nil, err
	}
	res, _ := report.Decide(evidence)
	if !qualify {
		return res, nil
	}

	searcher := p.searcher(res)
	res, err = searcher.withSingleFaults(ctx, res, s.MaxStates)
	if err != nil || searcher != p {
		return res, err
	}
	return res, advice.Attribute(ctx, p.subject(), res)
}

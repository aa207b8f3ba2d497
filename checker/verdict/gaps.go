package verdict

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/verdict/assumption"
)

// findGaps says why a result of a check does not test its request, apart from those that the request lists.
// The limit is that which has cut a search for them short, or nil.
func findGaps(ctx context.Context, p *plan.Plan, res *checker.Result) ([]checker.Gap, *checker.Limit) {
	if res.Verdict != checker.Safe { // the search may have stopped before it tried everything
		return caveat.GapsBesideViolation(ctx, &p.Config)
	}
	if plan.AnswersAnyClients(res) { // its exact search has the counts
		exact := *res
		exact.Proof = nil
		return findGaps(ctx, p.ExactPlan(res), &exact)
	}

	config := p.Config
	config.HarmlessJump, config.ImpossibleJump = assumption.ExplainMissingJump(ctx, p, res)
	gaps, limit := caveat.Gaps(ctx, &config, res)
	if limit != nil {
		return nil, limit
	}

	// A flaw in the model comes first, since it may be the cause of another gap.
	flaw := caveat.ModelGap(ctx, &config, res)
	if flaw == nil {
		flaw, limit = unreachableHazard(ctx, p, res)
	}
	return append(flaw, gaps...), limit
}

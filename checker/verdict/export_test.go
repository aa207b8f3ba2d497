package verdict

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// The decisions that tests need beside package plantest, which imports this one.
var (
	TakeoverPlanOf = takeoverPlanOf
	Models         = models
	DependsOn      = dependsOn
	GapOf          = gapOf
	GatedPart      = gatedPart
)

// GapsWithoutValues returns the gaps of [configDoubts.withoutValues].
func GapsWithoutValues(doubts *plan.Doubts, req request.Request) []checker.Gap {
	req, open := (&configDoubts{doubts}).withoutValues(req)
	return withGaps(req, open...).Gaps
}

// The conditions of the searches behind the defaults.
var (
	HidesFencedReads = hidesFencedReads
	HidesStuckLock   = hidesStuckLock
)

var WithSingleFaults = withSingleFaults

// SearchDefaults returns a result after the searches behind the plan's defaults.
func SearchDefaults(ctx context.Context, p *plan.Plan, res *checker.Result, q Question) (*checker.Result, error) {
	d, err := searchDefaults(ctx, draft{plan: p, res: res}, q)
	return report.WithGaps(d.res, d.gaps...), err
}

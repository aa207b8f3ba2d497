package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
)

// unreachableHazard returns the gap for a hazard of a user's model that a SAFE has missed, and that all the
// model's faults together miss too. It returns the user's limit or interrupt if that has ended a search.
func unreachableHazard(ctx context.Context, c *plan.Plan, safe *checker.Result) ([]checker.Gap, *checker.Limit) {
	for _, hazard := range caveat.HazardsInDoubt(&c.Config, safe) {
		everyFault := plan.Change{Task: "--faults all", Faults: "all", Cover: hazard, Safety: true, OnlyHarms: true}
		res := c.Try(ctx, everyFault, plan.Effort{Budget: budget.Hazard, NoTraces: true})

		reached := slices.ContainsFunc(res.Covers, func(cover checker.CoverResult) bool { return cover.Name == hazard && cover.Reached })
		switch {
		case reached:
		case res.Outcome() == plan.Clear:
			return []checker.Gap{caveat.GapOfHazard(&c.Config, hazard)}, nil
		case res.CutShort():
			return nil, res.Limit
		}
	}
	return nil, nil
}

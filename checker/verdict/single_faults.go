package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/fallback"
)

// With many faults, a search may stop at a lesser harm long before it reaches the data loss that
// one of them causes alone. This file looks for that loss.

// withSingleFaults returns own with the violations that few faults show on the way to lost data. s are the
// settings of the search that gave own.
func withSingleFaults(ctx context.Context, p *plan.Plan, own *checker.Result, s plan.Settings) (*checker.Result, error) {
	if len(p.Settings.Faults) < 2 || !triesSingleFaults(p, own) {
		return own, nil
	}

	anyLoss := fallback.Query{
		Change: plan.Change{Properties: report.UndecidedDataLoss(own)},
		Effort: plan.Effort{Budget: budget.LossUnderOneFault.Unless(s.MaxStates), First: true},
	}
	res, err := searchLosses(ctx, p, own, anyLoss)
	storesEveryProperty := s.FailureStates > 0
	if err != nil || !storesEveryProperty || res.CutShort() || !slices.ContainsFunc(res.Violated(), words.LosesData) {
		return res, err
	}

	// A baseline would otherwise search all faults together for the other losses, without a budget.
	everyLoss := fallback.Query{Effort: plan.Effort{Budget: budget.FurtherLoss, First: true}, Every: true}
	for _, q := range res.Properties {
		if q.Decision == checker.Undecided && words.LosesData(q.Name) {
			everyLoss.Change.Properties = append(everyLoss.Change.Properties, q.Name)
		}
	}
	return searchLosses(ctx, p, res, everyLoss)
}

func searchLosses(ctx context.Context, p *plan.Plan, own *checker.Result, q fallback.Query) (*checker.Result, error) {
	if q.Change.Properties == nil {
		return own, nil
	}
	found, err := fallback.Search(ctx, p, q)
	if err != nil {
		return nil, err
	}
	return found.AddTo(p, own), nil
}

// triesSingleFaults reports whether a search stopped at a size, so that one with fewer faults may get
// further. A check that has found no violation within the user's --max-states stays INCOMPLETE, which
// a suite may expect.
func triesSingleFaults(c *plan.Plan, own *checker.Result) bool {
	req := &c.Request
	wantsShortest := req.AllShortest || req.Next > 0
	if req.Prove || req.Fair || wantsShortest {
		return false
	}
	ownSearchStopped := own.Limit != nil && own.Durations == checker.DurationsIgnored
	if !ownSearchStopped {
		return false
	}

	if request.IsCell(req) && own.TooLarge() {
		return true
	}
	if inheritsHarm := request.IsCell(req) && !req.Timed; inheritsHarm { // from the cells with fewer faults
		return false
	}
	return own.Verdict == checker.Unsafe && (own.TooLarge() || own.Limit.Kind == checker.LimitBudget)
}

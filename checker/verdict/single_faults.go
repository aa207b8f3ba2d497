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
)

// With many faults, a search may stop at a lesser harm long before it reaches the data loss that
// one of them causes alone. This file looks for that loss.

// withSingleFaults returns own with the data loss that one of the check's faults shows, if any.
// maxStates is the limit of the search that gave own.
func withSingleFaults(ctx context.Context, c *plan.Plan, own *checker.Result, maxStates int64) (*checker.Result, error) {
	undecided := report.UndecidedDataLoss(own)
	if undecided == nil || !triesSingleFaults(c, own) {
		return own, nil
	}

	for _, fault := range c.EachFault() {
		found := tryUnderFault(ctx, c, fault, undecided, budget.LossUnderOneFault.Unless(maxStates))
		if found.Outcome() == plan.Refused {
			if err := found.Bug(); err != nil {
				return nil, err
			}
			continue
		}

		e := c.Evidence(own)
		e.Further = []report.Finding{{Result: withLossOf(own, found.Result, fault), Runs: report.FewerRuns}}
		res, source := report.Decide(e)
		if source >= 0 {
			return res, nil
		}
		if found.CutShort() { // so that no cache keeps the result
			res.Limit = &checker.Limit{Kind: found.Limit.Kind, Value: found.Limit.Value, Depth: own.Limit.Depth}
			return res, nil
		}
	}
	return own, nil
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

	if request.IsCell(&c.Request) { // a table follows up on a cell that stopped by itself
		return own.TooLarge()
	}
	return own.Verdict == checker.Unsafe && (own.TooLarge() || own.Limit.Kind == checker.LimitBudget)
}

// withLossOf returns own with a data loss that was found under one fault, or nil if there is none.
func withLossOf(own, found *checker.Result, fault string) *checker.Result {
	for _, loss := range found.Properties {
		i := slices.IndexFunc(own.Properties, func(q checker.PropertyResult) bool { return q.Name == loss.Name })
		if i < 0 || loss.Decision != checker.Violated || !words.LosesData(loss.Name) {
			continue
		}

		loss.FoundWith = fault
		res := new(*own)
		res.Verdict = checker.Unsafe
		res.Properties = slices.Clone(own.Properties)
		res.Properties[i] = loss
		return res
	}
	return nil
}

// tryUnderFault searches with only one fault, until the first violation. That counts only if its
// trace is also a run of the check itself, and is otherwise undecided.
func tryUnderFault(ctx context.Context, p *plan.Plan, fault string, invariants []string, size budget.Size) plan.Answer {
	change := plan.WithFaults(&p.Config, fault)
	change.Task = "--faults " + fault
	change.Properties = invariants
	change.Advisory = true // only a violation counts, and that is replayed
	res := p.Try(ctx, change, plan.Effort{Budget: size, First: true})

	for i, q := range res.Properties {
		if q.Decision != checker.Violated {
			continue
		}
		replayed, isRun := p.Replay(q)
		if !isRun {
			replayed = checker.PropertyResult{Name: q.Name, Kind: q.Kind}
		}
		res.Properties[i] = replayed
	}
	return res
}

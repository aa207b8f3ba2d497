package verdict

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
)

// ruleOutDataLoss returns own with its invariants about lost data decided, if a search that forgets stalls
// proves them. A violation in that search may be no run of the model, so it decides nothing.
func ruleOutDataLoss(ctx context.Context, c *plan.Plan, own *checker.Result, s plan.Settings) (*checker.Result, error) {
	invariants := report.UndecidedDataLoss(own)
	if invariants == nil || !stoppedBeforeDataLoss(c, own, s) {
		return own, nil
	}
	// A timed search has no form without stalls, but the untimed one for all durations has its runs.
	if c.Request.Timed {
		c = c.ForAllDurations()
		isMissing := func(name string) bool { return !slices.Contains(c.Properties, name) }
		if c == nil || slices.ContainsFunc(invariants, isMissing) {
			return own, nil
		}
	}

	s.MaxStates = cmp.Or(s.MaxStates, s.HarmStates, budget.LossWithoutStalls.States)
	return proveWithoutStalls(ctx, c, own, invariants, s)
}

// ruleOutFailures returns own with its assertions and run-time errors decided, if the request asks for a
// search that forgets stalls and that finds none. It keeps no invariant, so it is far smaller than own.
func ruleOutFailures(ctx context.Context, c *plan.Plan, own *checker.Result, s plan.Settings) (*checker.Result, error) {
	isOpen := func(q checker.PropertyResult) bool { return isFailure(q.Kind) && q.Decision == checker.Undecided }
	stoppedAfterViolation := own.Verdict == checker.Unsafe && own.TooLarge()
	if s.FailureStates == 0 || !stoppedAfterViolation || !slices.ContainsFunc(own.Properties, isOpen) {
		return own, nil
	}
	s.MaxStates = s.FailureStates
	return proveWithoutStalls(ctx, c, own, nil, s)
}

// isFailure reports whether a kind of property says that no step fails. Every search checks those.
func isFailure(kind string) bool { return kind == property.Assert || kind == property.RunTime }

// proveWithoutStalls returns own, which has ended at a limit, with what a search that forgets stalls proves.
func proveWithoutStalls(ctx context.Context, c *plan.Plan, own *checker.Result, invariants []string, s plan.Settings) (*checker.Result, error) {
	s.Method, s.Goals = plan.WithoutStalls, invariants
	found, err := c.Run(ctx, s)
	if err != nil || found == nil {
		return own, checker.Bug(err)
	}

	res := new(*own)
	if found.CutShort() { // so that no cache keeps the result
		res.Limit = &checker.Limit{Kind: found.Limit.Kind, Value: found.Limit.Value, Depth: own.Limit.Depth}
	}
	if found.Verdict != checker.Safe {
		return res, nil
	}

	res.Properties = slices.Clone(own.Properties)
	for i, q := range res.Properties {
		searched := q.Kind == property.Invariant && slices.Contains(invariants, q.Name)
		if q.Decision == checker.Undecided && (searched || isFailure(q.Kind)) { // a failure would have ended the search
			res.Properties[i].Decision = checker.Holds
		}
	}
	return res, nil
}

// stoppedBeforeDataLoss reports whether a search has stopped by itself after a violation, and its
// caller would gain from knowing that no data is lost.
func stoppedBeforeDataLoss(c *plan.Plan, own *checker.Result, s plan.Settings) bool {
	stoppedByItself := own.Limit != nil && own.Limit.Kind == checker.LimitBudget
	wanted := s.HarmStates > 0 || !s.Headline
	if !stoppedByItself || !wanted {
		return false
	}
	// Otherwise the proof would have to be confirmed by a timed search, which has no budget.
	return c.DurationNeed() != report.Required || c.Coverage(nil) == report.AllDurations
}

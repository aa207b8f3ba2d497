package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/probe"
)

// Attribute finds, among several violations, the earliest one that disappears when a flag is
// undone, and sets its CausedBy so that the result shows it. Otherwise the stale write of an
// unfenced lock would hide the bug that the user asked about, as with --release two-step.
func Attribute(ctx context.Context, check *plan.Plan, res *checker.Result) error {
	var violations []*checker.PropertyResult
	for i, property := range res.Properties {
		if property.Decision == checker.Violated {
			violations = append(violations, &res.Properties[i])
		}
	}

	asked := &check.Request
	namesProperties := len(asked.Properties) > 0 && !slices.Contains(asked.Properties, "all")
	userChose := namesProperties || len(asked.Invariants) > 0
	if len(violations) < 2 || asked.Prove || userChose {
		return nil
	}
	slices.SortStableFunc(violations, func(a, b *checker.PropertyResult) int { return a.Depth - b.Depth })

	earliest := len(violations) // the index of the earliest violation that has a cause so far
	cause := ""
	for _, suspect := range subject.SuspectsOf(&check.Config) {
		gone, err := firstGoneWithout(ctx, check, suspect, violations[:earliest])
		if err != nil {
			return err
		}
		if gone >= 0 {
			earliest = gone
			cause = suspect.Flag
		}
	}
	if cause != "" {
		violations[earliest].CausedBy = cause
	}
	return nil
}

// firstGoneWithout returns the index of the first violation whose property holds once a flag is
// undone, or -1. Its error is a [plan.Bug].
func firstGoneWithout(ctx context.Context, check *plan.Plan, s subject.Suspect, violations []*checker.PropertyResult) (int, error) {
	if len(violations) == 0 || !relevance.Uses(&check.Config, s.Name) {
		return -1, nil
	}
	undone, err := check.With(plan.Change{Task: phrase.Flags(s.Undo), Params: s.Undo})
	if err != nil { // the request needs the flag
		return -1, nil
	}

	// The flag is cleared as soon as the violations have recurred. One cannot recur if its property
	// goes with the flag, as no-lost-update does with --workload rmw.
	effort := plan.Effort{Budget: budget.OtherFlag}
	for _, v := range violations {
		goesWithFlag := slices.Contains(check.Properties, v.Name) && !slices.Contains(undone.Properties, v.Name)
		if !goesWithFlag {
			effort.Until = append(effort.Until, v.Name)
		}
	}
	if effort.Until == nil {
		return -1, nil
	}

	answer := probe.Decide(ctx, undone, effort)
	gone := slices.IndexFunc(violations, func(v *checker.PropertyResult) bool { return answer.Holds(v.Name) })
	return gone, answer.Bug()
}

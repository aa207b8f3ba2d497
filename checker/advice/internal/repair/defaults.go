package repair

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
)

// tryDefaults holds the fix of a user's model to the searches that its check adds for a third client,
// fenced reads and a stuck lock. A trial has none, so the command that should verify the fix could fail.
func (s *Search) tryDefaults(ctx context.Context, fix *report.Fix) {
	t := s.trialOf(fix)
	if s.check.Library || t == nil {
		return
	}
	ctx = budget.Shared(ctx, budget.FixDefaultsWork)
	res, err := verdict.TryDefaults(ctx, t.check, t.answer.Result)
	s.recordError(checker.Bug(err))
	if err != nil {
		return
	}
	if violated := (plan.Answer{Result: res}).Violated(); violated != nil {
		fix.FailsWith = &report.HiddenHarm{Property: violated[0]}
		if res.Varied != nil && !res.Varied.Stuck { // a stuck run has been confirmed with the durations
			fix.FailsWith.Flags = res.Varied.Flags
		}
		return
	}
	fix.UndecidedWith = undecidedWith(res, budget.Spent(ctx))
}

// undecidedWith names the searches that have ended early. Unless their shared budget is spent, the command gets
// no further, and says so itself. Nor is a search named that was complete under each fault alone.
func undecidedWith(res *checker.Result, isSpent bool) (names []string) {
	for _, shortfall := range res.Shortfalls {
		if isSpent && !shortfall.EachAlone {
			names = append(names, shortfall.With)
		}
	}
	if names == nil && res.Limit != nil {
		return []string{"3 clients", "fenced reads"}
	}
	return names
}

// trialOf returns the trial that shows a fix to work. It returns nil for a fix without one, and for a fix
// with other settings, whose whole check has run.
func (s *Search) trialOf(fix *report.Fix) *trial {
	for _, key := range slices.Sorted(maps.Keys(s.trials)) {
		t := s.trials[key]
		if t.works() && maps.Equal(t.params, fix.Params) && slices.Equal(t.properties, fix.Selects) {
			return t
		}
	}
	return nil
}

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

// tryDefaults holds the fix of a user's model to the searches that its check adds for a third client and
// for fenced reads. A trial has neither, so the command that should verify the fix could fail.
func (s *Search) tryDefaults(ctx context.Context, fix *report.Fix) {
	t := s.trialOf(fix)
	if s.check.Library || t == nil {
		return
	}
	res, err := verdict.TryDefaults(budget.Shared(ctx, budget.FixDefaultsWork), t.check, t.answer.Result)
	s.recordError(checker.Bug(err))
	if err != nil || res.Varied == nil {
		return
	}
	if violated := (plan.Answer{Result: res}).Violated(); violated != nil {
		fix.FailsWith = &report.HiddenHarm{Flags: res.Varied.Flags, Property: violated[0]}
	}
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

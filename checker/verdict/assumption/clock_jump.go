package assumption

import (
	"context"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// ExplainMissingJump says why a SAFE has no clock jump, if it can. A model takes the step only once the
// jump would end a lease, so a check has tested one that is too small for that. A larger jump tells
// such a harmless one from a rule that can never fire.
func ExplainMissingJump(ctx context.Context, check *plan.Plan, res *checker.Result) (harmless, impossible bool) {
	if res.Verdict != checker.Safe || !check.Request.Timed {
		return false, false
	}
	if !check.Enables(subject.ClockJump) || subject.Fired(check.Model, res, subject.ClockJump) {
		return false, false
	}
	flag := relevance.SizeFlag(&check.Config, subject.ClockJump)
	if declared := subject.SizeFlags(check.Model, subject.ClockJump); flag == "" && len(declared) > 0 && !check.Library {
		flag = declared[0] // the size in a rule that cannot fire counts as unused
	}
	if flag == "" {
		return false, false
	}

	beyondAnyLease := new(big.Rat)
	for _, d := range check.Settings.Durations {
		if d.Dimension == murphi.TimeSpan && d.Value != nil {
			beyondAnyLease.Add(beyondAnyLease, d.Value)
		}
	}
	larger, err := check.WithDurations(map[string]*big.Rat{flag: beyondAnyLease})
	if err != nil {
		return false, false
	}

	found := larger.Try(ctx, plan.Change{}, plan.Effort{Budget: budget.LargerJump, NoTraces: true})
	if !found.Fired(subject.ClockJump) && found.Outcome() == plan.TooLarge && !check.Library {
		// If a user's rule cannot fire, the whole search is about as large as the one that has ended.
		whole := budget.Of(budget.LargerJump.Zones + 2*res.Zones)
		found = larger.Try(ctx, plan.Change{}, plan.Effort{Budget: whole, NoTraces: true})
	}
	if found.Fired(subject.ClockJump) {
		return true, false
	}

	stillWaits := func(r *syntax.Rule) bool { // as for a lease that is no duration of the model
		return subject.IsFault(r, subject.ClockJump) && larger.Settings.Delay(r).Earliest.Sign() > 0
	}
	return false, found.Outcome() == plan.Clear && !slices.ContainsFunc(larger.Model.Rules, stillWaits)
}

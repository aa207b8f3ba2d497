package takeover

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/model/murphi/syntax"
)

// This file looks for a lock that a crash leaves stuck for good. That needs no clocks, so it also works
// where waiters poll or steal, and the search for the slowest takeover cannot tell.

const Recoverable = "recoverable"

// StuckAfterCrash returns a run that is possible with the check's durations, and in which one crash makes
// the model's property recoverable fail. It returns nil if it finds none within its budget, and also the
// user's limit or interrupt if that has ended a search.
func StuckAfterCrash(ctx context.Context, c *plan.Plan) (*MissedTakeover, *checker.Limit) {
	hasRival := c.Settings.Params[c.FlagOf("clients")] != "1"
	if !hasRival || !hasProperty(c.Model, Recoverable) {
		return nil, nil
	}

	crashed, decision, limit := searchStuck(ctx, c, OneCrash)
	if decision != checker.Violated {
		return nil, limit
	}

	// Without delays, timers fire in any order, which can make a correct lock stuck.
	if !crashed.Check.IsPossibleInTime(propertyOf(crashed.Result, subject.FailsOver).Trace) {
		return nil, nil
	}
	if _, decision, limit = searchStuck(ctx, c, "none"); decision != checker.Holds {
		return nil, limit
	}
	return crashed, nil
}

// searchStuck decides whether the lock is recoverable under some faults. Only the user's limits are
// returned, because they must not turn a failure into a pass.
func searchStuck(ctx context.Context, c *plan.Plan, faults string) (*MissedTakeover, checker.Decision, *checker.Limit) {
	check, err := stuckCheck(c, faults)
	if err != nil {
		return nil, checker.Undecided, nil
	}
	answer := check.Try(ctx, plan.Change{}, plan.Effort{Budget: budget.StuckLock})
	res, err := answer.Result, answer.Err
	if err != nil {
		return nil, checker.Undecided, nil
	}

	// A failed assertion ends its run, so a goal may only seem to be out of reach.
	failsOtherwise := func(p checker.PropertyResult) bool {
		return p.Name != subject.FailsOver && p.Decision == checker.Violated
	}
	if slices.ContainsFunc(res.Properties, failsOtherwise) {
		return nil, checker.Undecided, nil
	}

	found := &MissedTakeover{Check: check, Result: res}
	decision := propertyOf(res, subject.FailsOver).Decision
	if !res.CutShort() {
		return found, decision, nil
	}
	return found, decision, res.Limit
}

// stuckCheck returns an untimed check of the rules that a timed one has. Its only property is the model's
// recoverable, under the name fails-over.
//
// The plain untimed check would reject correct locks: it may lack the expiry, and its clients may leave.
func stuckCheck(c *plan.Plan, faults string) (*plan.Plan, error) {
	if hasProperty(c.Model, subject.FailsOver) {
		return c, errOwnProperty
	}
	return c.With(plan.Change{
		Task:       "a lock that a crash leaves stuck",
		Untimed:    true,
		Safety:     true,
		Faults:     faults,
		Properties: []string{subject.FailsOver},
		Extend: func(m *syntax.Model) error {
			plan.SetTimingConstant(m)
			syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
				if r.Kind == syntax.Property && r.Name == Recoverable {
					r.Name = subject.FailsOver
				}
			})
			return nil
		},
	})
}

package takeover

import (
	"context"
	"errors"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/model/murphi/syntax"
)

// This file looks for a takeover that is late although no step without an upper bound is slow.

// SlowRival returns a run in which no rival has the lock at wait after the crash, although one wants it.
// It returns nil if it finds none, and also the user's limit or interrupt if that has ended the search.
func SlowRival(ctx context.Context, c *plan.Plan, wait time.Duration) (*MissedTakeover, *checker.Limit) {
	required := c.Request.MaxFailover
	if required == "" {
		required = wait.String()
	}
	check, err := slowRivalCheck(c, (wait + time.Millisecond).String(), required)
	if err != nil {
		return nil, nil
	}
	answer := check.Try(ctx, plan.Change{}, plan.Effort{Budget: budget.SlowTakeover, First: true})
	res, err := answer.Result, answer.Err
	switch {
	case err != nil: // such as hurried steps that stop time
		return nil, nil
	case propertyOf(res, subject.FailsOver).Decision == checker.Violated:
		missed := *res
		missed.Limit = nil // the violation is decided, whatever ended the search
		missed.Covers = nil
		return &MissedTakeover{Check: check, Result: &missed}, nil
	case !res.CutShort():
		return nil, nil
	}
	return nil, res.Limit
}

// slowRivalCheck returns the check whose property fails-over such a run violates.
func slowRivalCheck(c *plan.Plan, overdue, required string) (*plan.Plan, error) {
	if hasProperty(c.Model, subject.FailsOver) {
		return c, errOwnProperty
	}
	if lack := lackForTakeover(c); lack != nil {
		return c, errors.New(lack.Why)
	}
	return c.With(plan.Change{
		Task:       "a rival that takes over late",
		Timed:      true,
		Safety:     true,
		Faults:     OneCrash,
		Properties: []string{subject.FailsOver},
		Durations:  map[string]string{overdueFlag: overdue, requiredFlag: required},
		Extend: func(m *syntax.Model) error {
			return newRivalObserver(m, c).hurryAll()
		},
	})
}

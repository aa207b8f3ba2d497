package availability

import (
	"context"
	"time"

	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi/syntax"
)

// This file judges the takeover of a user's model by its slowest run.

// judgeSlowest holds every run of a model to its declared wait and, if one exceeds that, to the allowed wait.
// Both leave out the setback, which a clock that steps back adds to any wait.
func judgeSlowest(ctx context.Context, c subject.Check, declared, allowed, setback time.Duration) Confirmation {
	hold := limits.NewHold(ctx, c)
	wait := declared
	overrun := hold.Outlasts(wait)
	exceedsDeclared := overrun.Found
	if exceedsDeclared && allowed > declared {
		wait = allowed
		overrun = hold.Outlasts(wait)
	}

	switch {
	case overrun.Limit != nil:
		return stoppedBy(overrun.Limit)
	case overrun.Found:
		return Confirmation{outcome: exceedsRequired, bound: formatDuration(wait + setback), run: hold.Run(overrun), setback: setback}
	case overrun.Unjudged != "" && exceedsDeclared:
		return judgeStuck(ctx, c, "some run exceeds it, and "+overrun.Unjudged)
	case overrun.Unjudged != "":
		return judgeStuck(ctx, c, overrun.Unjudged)
	case exceedsDeclared:
		return Confirmation{outcome: withinRequired, bound: formatDuration(requiredTakeover(c)), waiter: waiterAssumption(c)}
	}
	return Confirmation{outcome: withinDeclared, waiter: waiterAssumption(c)}
}

// judgeStuck is for a model that cannot be judged by its slowest run, for the given reason. Its takeover
// time is only declared, unless a crash can leave it stuck.
func judgeStuck(ctx context.Context, c subject.Check, reason string) Confirmation {
	stuck, limit := limits.StuckAfterCrash(ctx, c)
	switch {
	case stuck != nil:
		return Confirmation{outcome: leftStuck, run: stuck}
	case limit != nil:
		return stoppedBy(limit)
	}
	return Confirmation{outcome: onlyDeclared, reason: reason, waiter: waiterAssumption(c)}
}

// requiredTakeover returns --max-failover, or 0 if it is not given.
func requiredTakeover(c subject.Check) time.Duration {
	return durationOrZero(c.Request.MaxFailover).Truncate(resolution)
}

// waiterAssumption says what no search of a takeover shows, and what checks it, as a clause.
func waiterAssumption(c subject.Check) string {
	const notices = "a waiter notices the free lock"
	var liveness []string
	for _, property := range c.Model.Properties {
		if property.Prop == syntax.Liveness && !property.Uncalled {
			liveness = append(liveness, property.Title)
		}
	}
	untimed, err := c.With(subject.Change{Untimed: true, Faults: "crash"})
	if liveness == nil || err != nil {
		return notices + ", which only an untimed check of a `liveness` property can show"
	}
	return notices + "; check that with `lockcheck check " + untimed.CommandWith(nil, liveness[0]) + "`"
}

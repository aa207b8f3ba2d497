package availability

import (
	"context"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/limits"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/takeover"
)

// This file decides the takeover of a user's model by its own rules. For the library, tests check the
// declared times.

// Confirm holds a user's model to --max-failover.
func Confirm(ctx context.Context, c *plan.Plan) Confirmation {
	p, err := TakeoverOf(&c.Config)
	if err != nil || c.Library || c.Request.MaxFailover == "" { // Validate reports that error
		return Confirmation{}
	}
	declared := p.declaredFigures()
	if missedAnyway := durationOrZero(declared.Longest) > requiredTakeover(c); missedAnyway {
		return Confirmation{}
	}
	return confirm(ctx, c, declared)
}

// headroom is how many times its declared wait a takeover is followed, if no limit is required.
const headroom = 4

// confirm searches a model for its slowest takeover, up to the declared or required time, whichever is longer.
func confirm(ctx context.Context, c *plan.Plan, declared *report.Availability) Confirmation {
	const day = 24 * time.Hour
	worst := declared.WorstWait()
	if declared.Longest == "" || withoutStep(worst) > day {
		return Confirmation{}
	}

	// The searches have no clock jump, so they must leave time for a step back.
	setback := durationOrZero(worst.Setback)
	allowed := max(withoutStep(worst), requiredTakeover(c)-setback)
	followed := allowed
	if c.Request.MaxFailover == "" {
		followed = headroom * allowed
	}

	rival := takeover.NewRival(ctx, c, withoutStep(worst))
	t := rival.Within(followed)
	switch {
	case t.Limit != nil:
		return stoppedBy(t.Limit)
	case !t.InTime():
		return refute(ctx, c, allowed, setback, t.Gap)
	}

	// A lock that waiters take or steal can be stuck in other ways, as after the crash of a waiter.
	overrun := takeover.NewHold(ctx, c).Outlasts(followed)
	if overrun.Limit != nil {
		return stoppedBy(overrun.Limit)
	}
	if overrun.Unjudged {
		if stuck, ends := findStuck(ctx, c); ends {
			return stuck
		}
	}

	longest := rival.Longest(withoutStep(worst), followed)
	if longest == withoutStep(worst) {
		return Confirmation{outcome: withinDeclared, takeover: t}
	}
	return Confirmation{outcome: withinBound, takeover: t, bound: formatDuration(longest + setback), isDeclared: declares(&c.Config, report.StopMachine)}
}

// refute looks for a run that proves a takeover to be late. Without one, gap says why it is undecided.
func refute(ctx context.Context, c *plan.Plan, allowed, setback time.Duration, gap *checker.Gap) Confirmation {
	blocks, limit := limits.CrashBlocksForGood(ctx, c)
	switch {
	case blocks:
		return Confirmation{outcome: neverFreed}
	case limit != nil && ctx.Err() != nil:
		return stoppedBy(limit)
	}

	late := Confirmation{outcome: exceedsRequired, bound: formatDuration(allowed + setback), setback: setback}
	hold := takeover.NewHold(ctx, c)
	overrun := hold.Outlasts(allowed)
	switch {
	case overrun.Limit != nil:
		return stoppedBy(overrun.Limit)
	case overrun.Found:
		late.run = hold.Run(overrun)
		return late
	case overrun.Unjudged:
		if stuck, ends := findStuck(ctx, c); ends {
			return stuck
		}
	}

	late.run, limit = takeover.SlowRival(ctx, c, allowed)
	switch {
	case late.run != nil:
		return late
	case limit != nil:
		return stoppedBy(limit)
	}
	return Confirmation{outcome: unproven, gap: gap}
}

// findStuck reports whether a crash can leave the lock stuck, or a limit has ended the search for that.
func findStuck(ctx context.Context, c *plan.Plan) (_ Confirmation, ends bool) {
	stuck, limit := takeover.StuckAfterCrash(ctx, c)
	if stuck != nil {
		return Confirmation{outcome: leftStuck, run: stuck}, true
	}
	return stoppedBy(limit), limit != nil
}

// requiredTakeover returns --max-failover, or 0 if it is not given.
func requiredTakeover(c *plan.Plan) time.Duration {
	return durationOrZero(c.Request.MaxFailover).Truncate(resolution)
}

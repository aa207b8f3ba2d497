package availability

import (
	"context"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/limits"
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

	q := inquiry{ctx: ctx, check: c, declared: withoutStep(worst), allowed: allowed, followed: followed, setback: setback}
	return q.decide()
}

// An inquiry holds the rules of a model to some times. All but setback are without a step back of a clock.
type inquiry struct {
	ctx   context.Context
	check *plan.Plan

	declared time.Duration // by `--! takeover`, or 0
	allowed  time.Duration // a takeover that takes longer is late
	followed time.Duration // how far a takeover is followed for its figure
	setback  time.Duration
}

func (q inquiry) decide() Confirmation {
	two := takeover.NewRival(q.ctx, q.check, q.declared)
	three := two.WithThirdClient()

	found := two.Within(q.followed)
	switch {
	case found.Limit != nil:
		return stoppedBy(found.Limit)
	case found.InTime() && three == nil:
		return q.inTime(found, two.Longest(q.declared, q.followed))
	case found.InTime():
		return q.addThirdClient(three, found, two.Longest(q.declared, q.followed))
	}

	blocks, limit := limits.CrashBlocksForGood(q.ctx, q.check)
	switch {
	case blocks:
		return Confirmation{outcome: neverFreed}
	case limit != nil && q.ctx.Err() != nil:
		return stoppedBy(limit)
	}

	refuted := q.refute(two, found)
	if refuted.outcome != unproven || three == nil {
		return refuted
	}
	if withThree := q.refute(three, found); withThree.outcome != unproven {
		return withThree
	}
	return refuted
}

// addThirdClient decides a takeover that is in time with two clients, and then takes at most longest.
func (q inquiry) addThirdClient(three *takeover.Rival, withTwo takeover.Takeover, longest time.Duration) Confirmation {
	found := three.Within(longest) // a third client seldom adds time, and then this one search decides
	if found.IsLate && longest < q.followed {
		found = three.Within(q.followed)
		if found.InTime() {
			longest = three.Longest(longest, q.followed)
		}
	}

	switch {
	case found.InTime():
		return q.inTime(withTwo.And(found), longest)
	case found.Limit != nil:
		return stoppedBy(found.Limit)
	case found.IsLate:
		return q.refute(three, found)
	}

	// The search has run out, or the model fails with three clients. That for a slow run gets further.
	if refuted := q.refute(three, found); refuted.outcome != unproven {
		return refuted
	}
	confirmed := q.inTime(withTwo, longest)
	confirmed.shortfall = &checker.Shortfall{With: "a takeover among 3 clients"}
	return confirmed
}

func (q inquiry) inTime(found takeover.Takeover, longest time.Duration) Confirmation {
	if longest == q.declared {
		return Confirmation{outcome: withinDeclared, takeover: found}
	}
	return Confirmation{
		outcome: withinBound, takeover: found,
		bound: formatDuration(longest + q.setback), isDeclared: declares(&q.check.Config, report.StopMachine),
	}
}

// refute looks for a run that proves an undecided takeover to be late.
func (q inquiry) refute(rival *takeover.Rival, undecided takeover.Takeover) Confirmation {
	slow := rival.SlowRun(q.allowed)
	switch {
	case slow.Found:
		return Confirmation{outcome: exceedsRequired, slow: slow, bound: formatDuration(q.allowed + q.setback), setback: q.setback}
	case slow.Limit != nil:
		return stoppedBy(slow.Limit)
	}
	return Confirmation{outcome: unproven, gap: undecided.GapAfter(slow)}
}

// requiredTakeover returns --max-failover, or 0 if it is not given.
func requiredTakeover(c *plan.Plan) time.Duration {
	return durationOrZero(c.Request.MaxFailover).Truncate(resolution)
}

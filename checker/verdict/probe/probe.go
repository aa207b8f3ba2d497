// Package probe answers the question behind all advice: does the lock hold under this change? It is
// [plan.Plan.Try] for the many searches that need no counterexample. Its answers are held to the durations,
// cached, and paid for from the budget that their context shares.
package probe

import (
	"context"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict/durations"
)

// Try answers like [plan.Plan.Try], unless the model has the answer in its cache. A cached answer is the one
// that the search would give, so nothing depends on what was asked before. Other callers may have it too,
// so it must not be modified.
func Try(ctx context.Context, p *plan.Plan, change plan.Change, effort plan.Effort) plan.Answer {
	changed, err := p.Changed(change)
	if err != nil {
		return plan.Refusal(nil, err)
	}
	answer := Decide(ctx, changed, effort)
	answer.Plan = changed
	return answer
}

// Decide is [Try] without a change.
func Decide(ctx context.Context, check *plan.Plan, effort plan.Effort) plan.Answer {
	if _, isShared := budget.Left(ctx); isShared && budget.Spent(ctx) {
		return plan.Undecided()
	}
	effort.Budget = budget.Allowance(ctx, effort.Budget)
	effort.NoTraces = true
	answer := searchCached(ctx, check, effort)
	budget.Spend(ctx, budget.Work(answer.Result))
	return answer
}

// DecideFor decides one property, and stops early if that is the first to fail.
func DecideFor(ctx context.Context, check *plan.Plan, size budget.Size, property string) plan.Answer {
	answer := Decide(ctx, check, plan.Effort{Budget: size, First: true})
	if stoppedAtAnother := answer.Outcome() == plan.Found && !answer.Violates(property); !stoppedAtAnother {
		return answer
	}
	return Decide(ctx, check, plan.Effort{Budget: size})
}

// WithoutFaults runs a quick search of a check without its faults, to tell whether a violation needs any.
// It is refused if the request needs its faults, for a property perhaps.
func WithoutFaults(ctx context.Context, check *plan.Plan) plan.Answer {
	change := plan.WithFaults(&check.Config, "none")
	change.Task = "--faults none"
	change.Advisory = true
	return Try(ctx, check, change, plan.Effort{Budget: budget.Faultless})
}

// Map is [subject.Map] within the budget of ctx. The items run in groups of a fixed size, whose
// members get equal shares of what is left. So the outcome is the same for any number of workers.
func Map[T, R any](ctx context.Context, c *subject.Config, items []T, f func(context.Context, T) R) (results []R) {
	if _, isShared := budget.Left(ctx); !isShared {
		return subject.Map(c, items, func(item T) R { return f(ctx, item) })
	}

	const groupSize = 4
	type outcome struct {
		result R
		spent  int64
	}
	for group := range slices.Chunk(items, groupSize) {
		total, _ := budget.Left(ctx)
		share := total / int64(len(group))
		outcomes := subject.Map(c, group, func(item T) outcome {
			own := budget.Shared(ctx, share)
			result := f(own, item)
			left, _ := budget.Left(own)
			return outcome{result: result, spent: share - left}
		})

		for _, o := range outcomes {
			results = append(results, o.result)
			budget.Spend(ctx, o.spent)
		}
	}
	return results
}

// Trace is like [Try], but an answer with a violation has its traces. That takes a second search.
func Trace(ctx context.Context, p *plan.Plan, change plan.Change, effort plan.Effort) plan.Answer {
	return TraceIf(ctx, p, change, effort, func(answer plan.Answer) bool { return answer.Outcome() == plan.Found })
}

// TraceIf is [Trace] for a caller that needs the traces only of some answers.
func TraceIf(ctx context.Context, p *plan.Plan, change plan.Change, effort plan.Effort, isShown func(plan.Answer) bool) plan.Answer {
	shared := change
	shared.Probe = true
	if answer := Try(ctx, p, shared, effort); !isShown(answer) {
		return answer
	}
	return durations.Confirm(ctx, p.Try(ctx, change, effort))
}

package budget

import (
	"context"

	"lockcheck/checker"
)

// Shared work is counted in untimed states. These are the approximate costs of everything else.
const (
	transitionsPerState = 2 // on a shared zone graph
	searchCost          = 2_000
)

// Work returns what a search has cost.
func Work(res *checker.Result) int64 {
	return searchCost + max(res.States, InStates(res.Zones+res.LeapZones))
}

// A pool is the work that the searches under a context may still do. Only one goroutine uses it.
// A cached answer costs as much as a new one, so that what is decided never depends on the cache.
type pool struct{ left int64 }

type budgetKey struct{}

// Shared returns a context whose searches share some work. Use it concurrently only through probe.Map.
func Shared(ctx context.Context, work int64) context.Context {
	return context.WithValue(ctx, budgetKey{}, &pool{work})
}

// Unshared returns a context whose searches have only their own budgets, like those of a command.
func Unshared(ctx context.Context) context.Context {
	return context.WithValue(ctx, budgetKey{}, (*pool)(nil))
}

// budgetOf returns nil if there is no budget.
func budgetOf(ctx context.Context) *pool {
	b, _ := ctx.Value(budgetKey{}).(*pool)
	return b
}

// Spend takes work from the budget of ctx, if it has one.
func Spend(ctx context.Context, work int64) {
	if b := budgetOf(ctx); b != nil {
		b.left -= work
	}
}

// Grant adds work to the budget of ctx. It forgives an overdraft: a search stops only at the end of a level.
func Grant(ctx context.Context, work int64) {
	b := budgetOf(ctx)
	b.left = max(b.left, 0) + work
}

// Spent reports whether no further search may start, because the budget is used up or ctx has ended.
func Spent(ctx context.Context) bool {
	b := budgetOf(ctx)
	exhausted := b != nil && b.left <= 0
	return exhausted || ctx.Err() != nil
}

// Allowance lowers the size of a search to what the budget of ctx still pays for. The zero size means no
// limit, so even a spent budget allows one state.
func Allowance(ctx context.Context, s Size) Size {
	left, isShared := Left(ctx)
	if !isShared {
		return s
	}
	allowed := Scaled(left)
	if s != (Size{}) {
		allowed = Size{States: min(allowed.States, s.States), Zones: min(allowed.Zones, s.Zones)}
	}
	return Size{States: max(allowed.States, 1), Zones: max(allowed.Zones, 1)}
}

// Left returns the work that the searches under ctx may still do, and whether they have a budget at all.
func Left(ctx context.Context) (work int64, isShared bool) {
	b := budgetOf(ctx)
	if b == nil {
		return 0, false
	}
	return b.left, true
}

// SpendTransitions is [Spend] for a search on a shared zone graph.
func SpendTransitions(ctx context.Context, n int64) { Spend(ctx, n/transitionsPerState) }

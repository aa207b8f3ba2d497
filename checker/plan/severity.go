package plan

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
)

// SortBySeverity puts the results in the order of p.Properties, followed by the
// implicit properties. A failing step precedes other violations, which it may cause. But the user who
// names an invariant asks for its run, which a write without the lock cannot be part of.
func (p *Plan) SortBySeverity(res *checker.Result) {
	slices.SortStableFunc(res.Properties, func(a, b checker.PropertyResult) int {
		return resolve.Position(p.Properties, a.Name) - resolve.Position(p.Properties, b.Name)
	})
	violated := func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }
	if i := slices.IndexFunc(res.Properties, report.FailsStep); i >= 0 {
		failure, first := res.Properties[i], slices.IndexFunc(res.Properties, violated)
		if report.WritesWithoutLock(failure) && p.namesInvariant(res.Properties[first]) {
			return
		}
		res.Properties = slices.Insert(slices.Delete(res.Properties, i, i+1), first, failure)
	}
}

// namesInvariant reports whether the request selects a property by its name, and that is an invariant.
func (p *Plan) namesInvariant(q checker.PropertyResult) bool {
	isNamed := func(typed string) bool { return subject.Fold(typed) == subject.Fold(q.Name) }
	return q.Kind == property.Invariant && slices.ContainsFunc(p.Request.Properties, isNamed)
}

package verdict

import (
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/takeover"
	"lockcheck/model/murphi/syntax"
)

// TakeoverPlan returns the plan on whose model a run that misses --max-failover can be replayed, if a
// search of the user's own model has found that run. durations are those of its result, by flag.
func TakeoverPlan(p *plan.Plan, durations map[string]string) (*plan.Plan, error) {
	return takeover.ShownCheck(p, nil, durations)
}

// AddsProperty reports whether a property is the one that [TakeoverPlan] adds to the plan's model.
func AddsProperty(p *plan.Plan, name string) bool {
	hasName := func(r *syntax.Rule) bool { return r.Title == name }
	return name == subject.FailsOver && !slices.ContainsFunc(p.Model.Properties, hasName)
}

// showsMissedTakeover reports whether the counterexample of r is a run of a [TakeoverPlan].
func showsMissedTakeover(p *plan.Plan, r *report.Report) bool {
	if p.Request.MaxFailover == "" || r.Model.SHA256 != p.Target.Checksum() { // it has no added invariants
		return false
	}
	violation := r.Violation()
	return violation != nil && AddsProperty(p, violation.Name)
}

// takeoverPlanOf returns the [TakeoverPlan] whose run r shows, or nil.
func takeoverPlanOf(p *plan.Plan, r *report.Report) *plan.Plan {
	if !showsMissedTakeover(p, r) {
		return nil
	}
	durations := map[string]string{}
	for _, d := range r.Config.Durations {
		durations[d.Flag] = d.Value
	}
	var params map[string]string
	if varied := r.Result.Varied; varied != nil {
		params = varied.Params
	}
	shown, _ := takeover.ShownCheck(p, params, durations) // it has succeeded before, for r
	return shown
}

package describe

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe/pacing"
)

// TraceReport returns the report of a single trace. row is the judge's row of
// the property that it violates, or -1.
func TraceReport(p *plan.Plan, judge *engine.Judge, t *checker.Trace, row int, origin report.Origin) *report.Report {
	r := Request(p)
	r.Origin = origin
	pacing.OfferTimers(&p.Config, r, t)
	if row < 0 {
		r.Run = t
		r.Result = &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitOneRun}}
		return r
	}
	name, kind := judge.Claim(row)
	violation := checker.PropertyResult{Name: name, Kind: kind, Decision: checker.Violated, Depth: len(t.Steps), Trace: t}
	r.Result = &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{violation}}
	caveat.Apply(context.Background(), &p.Config, r)
	return r
}

// LoopReport returns the report of a replayed trace that ends in a loop. It fails
// unless the trace is a weakly fair run that violates the named leads-to property,
// which the request must select.
func LoopReport(p *plan.Plan, property string, t *checker.Trace) (*report.Report, error) {
	t, err := p.ConfirmLoop(property, t)
	if err != nil {
		return nil, err
	}
	violation := checker.PropertyResult{Name: property, Kind: checker.KindLeadsTo, Decision: checker.Violated, Depth: len(t.Steps), Trace: t}
	r := Request(p)
	r.Origin, r.Result = report.Replayed, &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{violation}}
	caveat.Apply(context.Background(), &p.Config, r)
	return r, nil
}

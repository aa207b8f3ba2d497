package batch

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// implying returns the job with a subset of j's faults that violates the most severe
// property of p soonest, or nil. Its counterexample is also one for j.
func (b *Batch) implying(ctx context.Context, j *job, p *verify.Plan) *job {
	if !b.opt.Infer {
		return nil
	}
	i := j.checks[0]
	subsets := b.jobOf[i-b.checks[i].Subsets : i]
	var reports []*report.Report
	for _, subset := range subsets {
		select {
		case <-subset.ran: // only later jobs wait for it, so this cannot deadlock
		case <-ctx.Done():
			return nil
		}
		reports = append(reports, subset.report)
	}

	if best := Witness(p.Decisive(), reports); best >= 0 {
		return subsets[best]
	}
	return nil
}

// Witness returns the index of the report that best shows a violation of a property under more
// faults than its own, or -1. A report may be nil.
func Witness(property string, subsets []*report.Report) int {
	e := report.Evidence{Own: &checker.Result{Properties: []checker.PropertyResult{{Name: property}}}}
	for _, r := range subsets {
		finding := report.Finding{Runs: report.FewerRuns}
		if r != nil && r.Violation() != nil && r.Violation().Name == property {
			finding.Result = &checker.Result{Properties: []checker.PropertyResult{*r.Violation()}}
		}
		e.Further = append(e.Further, finding)
	}
	_, source := report.Decide(e)
	return source
}

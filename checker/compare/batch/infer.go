package batch

import (
	"context"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// implying returns a job whose result makes the search for j unnecessary, or nil. Such a job has a
// subset of j's faults and already violates the plan's most severe property. Its counterexample is
// also one for j, and j could find nothing worse.
func (b *Batch) implying(ctx context.Context, j *job, plan *plan.Plan) *job {
	if !b.opt.Infer {
		return nil
	}

	index := j.checks[0]
	subsets := b.jobOf[index-b.checks[index].Subsets : index] // they directly precede the check
	var reports []*report.Report
	for _, subset := range subsets {
		select {
		case <-subset.ran: // only later jobs wait for it, so this cannot deadlock
		case <-ctx.Done():
			return nil
		}
		reports = append(reports, subset.report)
	}

	// A report prefers the violation that a flag causes, so j would show that one.
	if len(plan.Properties) == 0 || slices.ContainsFunc(reports, blamesFlag) {
		return nil
	}
	best := report.Witness(plan.Properties[0], reports)
	if best < 0 || usesFurtherSetting(plan, reports[best], reports) {
		return nil
	}
	return subsets[best]
}

// usesFurtherSetting reports whether a setting matters to the plan, but to none of its subsets. With
// the caveats of the witness, the table would say that the setting has no effect.
func usesFurtherSetting(plan *plan.Plan, witness *report.Report, subsets []*report.Report) bool {
	for _, ignored := range witness.CaveatList.Of(report.CaveatIgnored) {
		usesSetting := func(r *report.Report) bool { return r != nil && !slices.Contains(r.CaveatList, ignored) }
		if !slices.ContainsFunc(subsets, usesSetting) && !slices.Contains(plan.IgnoredSettings(), ignored) {
			return true
		}
	}
	return false
}

// blamesFlag reports whether r, which may be nil, shows a violation that a flag of its request causes.
func blamesFlag(r *report.Report) bool {
	return r != nil && r.Violation() != nil && r.Violation().CausedBy != ""
}

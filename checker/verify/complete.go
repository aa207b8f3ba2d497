package verify

import (
	"cmp"
	"context"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
)

// Details selects the parts of a report that only some formats show.
type Details struct {
	Repairs  bool // and all other advice: what other faults do, and the limits for the work and for a single fault
	Brief    bool // of that advice, only what a brief result shows
	Branches bool // the steps that the counterexample could have taken instead
	// FixBesideSafe adds to that advice a fix for the faults that a SAFE left out. Only JSON version 2 shows it.
	FixBesideSafe bool
}

// Complete adds to a report of [Plan.Check] what follows the verdict: the margin,
// the selected details and, after an untimed UNSAFE for which durations were
// given or of a user's model with timers, the timed result.
//
// That takes many further searches, so it often costs more than the verdict. Their budgets
// count states and transitions instead of seconds, so every machine gives the same result.
func (p *Plan) Complete(ctx context.Context, r *report.Report, d Details) error {
	if r.Result.PlainTypes != nil {
		return p.completePlain(ctx, r, d)
	}
	if p.hasModelOf(r) {
		p = p.searcher(r.Result)
	}

	var branchesErr error // the rest of the report is still of use without them
	if d.Branches {
		branchesErr = p.AddBranches(r)
	}
	b := adviceBuilder{p, r, d}
	err := p.extend(ctx, r, func(ctx context.Context, _ subject.Check, r *report.Report) error {
		if d.Repairs {
			return b.addAdvice(ctx)
		}
		return cmp.Or(p.AddMargin(ctx, r), b.addTimedResult(ctx))
	})
	if answersAnyClients(r.Result) {
		p.noteAdviceSize(r.Exposure, r.Result.Proof.Asked)
	}
	return cmp.Or(branchesErr, err)
}

// AddCause sets r.NeededFaults, and r.Faultless if the lock is broken even without a fault.
// [Plan.Complete] does so too, so this is for a caller that shows the cause without the advice.
func (p *Plan) AddCause(ctx context.Context, r *report.Report) error {
	if p.hasModelOf(r) {
		p = p.searcher(r.Result)
	}
	return p.extend(ctx, r, addCause)
}

// extend runs an analysis that adds to a report, within the request's timeout. It skips a report
// that shows another plan's model, such as that of a missed --outage.
func (p *Plan) extend(ctx context.Context, r *report.Report, add func(context.Context, subject.Check, *report.Report) error) error {
	if p.PlanOf(r) != p || p.Target.resized { // margins and repairs are about safety
		return nil
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	return add(ctx, p.subject(), r)
}

// AddMargin sets r.Margin to the longest pause or delay that a timed plan
// tolerates. If the work budget runs out, the margin holds the bounds found so
// far; [Plan.Threshold] has no budget. It does nothing for an untimed plan or an
// INCOMPLETE result, and does not call every length safe if the model may miss a violation.
func (p *Plan) AddMargin(ctx context.Context, r *report.Report) error {
	if r.Result.PlainTypes != nil { // no length can be shown to be safe
		return nil
	}
	err := p.extend(ctx, r, limits.AddMargin)
	if r.Margin == nil {
		return err
	}

	foundNoLimit := r.Margin.FirstUnsafe == ""
	if foundNoLimit && r.CaveatList.HidesRuns() {
		r.Margin = nil
		return err
	}
	r.Renewal = caveat.Renewal(p.config()) // the margin's sentence names the lease
	if r.Result.Verdict == checker.Unsafe && r.HasSafeLimit() {
		caveat.AddConditionsOfSafePart(p.config(), r, r.Margin.Fault)
	}
	return err
}

// AddRepairs checks again without faults, without each flag that may have caused
// the violation, and with each repair that the model or the catalogue declares.
// It sets r.Remedies and r.Counterfactual. The searches
// have a small budget; [Plan.Explain] decides what that leaves open. It
// does nothing if r has no counterexample, or for a proof.
func (p *Plan) AddRepairs(ctx context.Context, r *report.Report) error {
	if r.Violation() == nil {
		return nil
	}

	ctx = probe.WithBudget(ctx, adviceWork+listWork)
	return p.extend(ctx, r, func(ctx context.Context, check subject.Check, r *report.Report) error {
		// The fix itself is discarded. Finding it first gives the likeliest repairs the longer searches.
		repairs := repair.New(check, r.Violation(), repair.Quick)
		if err := repairs.Fix(ctx, &report.Exposure{}); err != nil {
			return err
		}
		return repairs.AddRemedies(ctx, check, r)
	})
}

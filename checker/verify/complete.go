package verify

import (
	"cmp"
	"context"
	"errors"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/exposure"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/repair"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// The budget of all advice, in the unit of [probe.Work]. It is granted in stages, so that a large
// search for a fix cannot take the cheap limits away. A stage passes on what it leaves.
const (
	adviceWork = 600_000 // for the fix and then the warnings, beside as much as the verdict took
	limitWork  = 200_000
	listWork   = 200_000 // for the list of repairs in a long result

	surveyWork = adviceWork + limitWork + listWork // for a column of a table, or a list of tolerances
)

// Details selects the parts of a report that only some formats show.
type Details struct {
	Repairs  bool // and all other advice: what other faults do, and the limits for the work and for a single fault
	Brief    bool // of that advice, only what a brief result shows
	Branches bool
	// FixBesideSafe adds to that advice a fix for the faults that a SAFE left out. Only JSON version 2 shows it.
	FixBesideSafe bool
}

// Complete adds to a report of [Plan.Check] what follows the verdict: the margin,
// the selected details and, after an untimed UNSAFE for which durations were
// given or of a user's model with timers, the timed result.
func (p *Plan) Complete(ctx context.Context, r *report.Report, d Details) (err error) {
	if r.Model.SHA256 == p.checksum() { // and not that of a loop
		p = p.searcher(r.Result)
	}
	if d.Branches {
		err = p.AddBranches(r)
	}
	return cmp.Or(err, p.extend(ctx, r, func(ctx context.Context, c subject.Check, r *report.Report) error {
		if d.Repairs {
			return p.addAdvice(ctx, c, r, d)
		}
		return cmp.Or(p.AddMargin(ctx, r), p.addTimedResult(ctx, r, d))
	}))
}

// AddCause sets r.Faultless. [Plan.Complete] does so too, but a text's first line needs it.
func (p *Plan) AddCause(ctx context.Context, r *report.Report) error {
	if r.Model.SHA256 == p.checksum() {
		p = p.searcher(r.Result)
	}
	return p.extend(ctx, r, advice.AddFaultless)
}

// addAdvice spends one budget on the fix, the warnings, the limits and the list of repairs, in that order.
func (p *Plan) addAdvice(unbounded context.Context, c subject.Check, r *report.Report, d Details) error {
	if r.Renewal = caveat.Renewal(c.Config); r.Result.Verdict == checker.Incomplete {
		return nil
	}
	err := advice.AddFaultless(unbounded, c, r)
	if err != nil {
		return err
	}
	ctx, violation := probe.WithBudget(unbounded, adviceWork+probe.Work(r.Result)), r.Violation()
	small, size := advice.Smallest(ctx, c, violation)
	repairs, err := addExposure(ctx, small, r)
	if err == nil && size != "" && r.Exposure != nil && advice.FailsAt(ctx, c, r.Exposure.Fix, r.Result.States) {
		small, size = c, ""
		repairs, err = addExposure(ctx, c, r)
	}
	if r.Exposure != nil {
		r.Exposure.Size = size
	}

	if err == nil && d.FixBesideSafe && repairs == nil && r.Exposure != nil {
		// It has a budget of its own, so that the other advice is the same in every format.
		err = exposure.AddFix(probe.WithBudget(unbounded, adviceWork), small, r.Exposure)
	}

	probe.Grant(ctx, limitWork)
	figures := ctx
	if !p.Request.Quick && !p.Request.Selected { // JSON version 1 has these, and decides everything
		figures = unbounded
	}
	timed := p
	if d.Brief { // it shows only the verdict of the timed check
		timed = planOf(small)
	}
	err = cmp.Or(err, p.AddMargin(figures, r), timed.addTimedResult(figures, r, d), limits.AddWorkLimit(ctx, c, r), limits.AddSingleLimit(ctx, small, r))
	p.suggestCommand(r.Single)
	if err != nil || d.Brief || repairs == nil {
		return err
	}
	probe.Grant(ctx, listWork)
	err = repairs.AddRemedies(ctx, c, r)
	if b := r.Bounded; b != nil && b.Violation() != nil && !p.Request.ShortAdvice && err == nil {
		timed, _ = p.timedAfter(r)
		return repair.New(timed.subject(), b.Violation(), repair.Quick).AddRemedies(ctx, timed.subject(), b)
	}
	return err
}

// addExposure sets r.Exposure, and returns the search for repairs if r has a violation.
func addExposure(ctx context.Context, c subject.Check, r *report.Report) (repairs *repair.Search, err error) {
	if violation := r.Violation(); violation != nil {
		repairs = repair.New(c, violation, repair.Quick)
	}
	switch {
	case len(c.Properties) == 0:
	case repairs != nil:
		r.Exposure, err = exposure.OfUnsafe(ctx, c, repairs)
	case r.Result.Verdict == checker.Safe:
		r.Exposure, err = exposure.OfSafe(ctx, c)
	}
	return repairs, err
}

// addTimedResult sets r.Bounded after an untimed UNSAFE, if the request or the model has durations.
func (p *Plan) addTimedResult(ctx context.Context, r *report.Report, d Details) error {
	if r.Result.Verdict != checker.Unsafe {
		return nil
	}
	timed, err := p.timedAfter(r)
	if timed != nil {
		own := timed.Request.Limits
		if timed.Request.First = own.First || d.Brief; d.Repairs && (own.Quick || own.Selected) {
			timed.Request.MaxStates = min(probe.Allowance(ctx, own.MaxStates, true), limitWork/probe.ZoneCost) // zones can be much dearer
		}
		r.Bounded, err = timed.Check(ctx)
		timed.Request.Limits = own
	}
	b := r.Bounded
	if b == nil {
		if err != nil && !errors.As(err, new(*checker.InternalError)) { // the untimed verdict stands
			r.Notes, err = append(r.Notes, "not checked with the durations: "+phrase.OneLine(err.Error())), nil
		}
		return err
	}
	probe.Spend(ctx, probe.Work(b.Result))
	if d.Branches {
		err = timed.AddBranches(b)
	}
	// Where pauses repeat, text gives the limit for a single one in place of the margin.
	if f, bounded := timed.config().BoundedFault(timed.config().BoundFlag("pause")); !d.Repairs || !bounded || f.Budget != nil || !p.Request.Quick || !p.Request.ShortAdvice {
		err = cmp.Or(err, timed.AddMargin(ctx, b))
	}
	if d.Repairs {
		b.Renewal = caveat.Renewal(timed.config())
	}
	if d.Repairs && !d.Brief {
		err = cmp.Or(err, limits.AddWorkLimit(ctx, timed.subject(), b))
	}
	return err
}

// extend runs an analysis that adds to a report, within the request's timeout.
func (p *Plan) extend(ctx context.Context, r *report.Report, add func(context.Context, subject.Check, *report.Report) error) error {
	if p.PlanOf(r) != p { // margins and repairs are about safety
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
	err := p.extend(ctx, r, limits.AddMargin)
	if r.Margin != nil && r.Margin.FirstUnsafe == "" && r.CaveatList.HidesRuns() {
		r.Margin = nil
	}
	if r.Margin != nil { // its sentence names the lease
		r.Renewal = caveat.Renewal(p.config())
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
	return p.extend(probe.WithBudget(ctx, adviceWork+listWork), r, func(ctx context.Context, c subject.Check, r *report.Report) error {
		s := repair.New(c, r.Violation(), repair.Quick)
		return cmp.Or(s.Fix(ctx, &report.Exposure{}), s.AddRemedies(ctx, c, r)) // the fix gets the longer searches
	})
}

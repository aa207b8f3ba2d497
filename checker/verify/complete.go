package verify

import (
	"cmp"
	"context"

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
	Branches bool // the steps that the counterexample could have taken instead
	// FixBesideSafe adds to that advice a fix for the faults that a SAFE left out. Only JSON version 2 shows it.
	FixBesideSafe bool
}

// Complete adds to a report of [Plan.Check] what follows the verdict: the margin,
// the selected details and, after an untimed UNSAFE for which durations were
// given or of a user's model with timers, the timed result.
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
	err := p.extend(ctx, r, func(ctx context.Context, check subject.Check, r *report.Report) error {
		if d.Repairs {
			return p.addAdvice(ctx, check, r, d)
		}
		return cmp.Or(p.AddMargin(ctx, r), p.addTimedResult(ctx, r, d))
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

// addAdvice spends one budget on the fix, the warnings, the limits, one more client and the list of
// repairs, in that order.
func (p *Plan) addAdvice(ctx context.Context, check subject.Check, r *report.Report, d Details) error {
	r.Renewal = caveat.Renewal(check.Config)
	if r.Result.Verdict == checker.Incomplete {
		return nil
	}
	if err := addCause(ctx, check, r); err != nil {
		return err
	}

	budgeted := probe.WithBudget(ctx, adviceWork+probe.Work(r.Result))
	small, repairs, err := addExposureOfSmallest(budgeted, check, r)
	if err != nil {
		return err
	}
	p.dropRepeatedRemark(r)
	if err := p.addSecondFlaw(ctx, planOf(small), repairs, r); err != nil {
		return err
	}
	p.addFollowUps(r)
	if d.FixBesideSafe && repairs == nil && r.Exposure != nil {
		// It has a budget of its own, so that the other advice is the same in every format.
		if err := exposure.AddFix(probe.WithBudget(ctx, adviceWork), small, r.Exposure); err != nil {
			return err
		}
	}

	if err := p.addEnough(ctx, small, r); err != nil {
		return err
	}

	probe.Grant(budgeted, limitWork)
	figuresCtx := budgeted
	if p.decidesEverything() {
		figuresCtx = ctx
	}
	err = cmp.Or(
		p.AddMargin(figuresCtx, r),
		p.addTimedAdvice(figuresCtx, small, r, d),
		limits.AddWorkLimit(budgeted, check, r),
		limits.AddSingleLimit(budgeted, small, r),
		addExtraClient(budgeted, check, r),
	)
	p.suggestCommand(r.Single)
	if err != nil || d.Brief || repairs == nil {
		return err
	}

	probe.Grant(budgeted, listWork)
	if err := repairs.AddRemedies(budgeted, check, r); err != nil {
		return err
	}
	return p.addTimedRemedies(budgeted, r)
}

// addEnough finds which pause or delay is enough for an untimed violation, if the durations are the
// user's. It has a budget of its own, so that the sentence is the same in every format.
func (p *Plan) addEnough(ctx context.Context, small subject.Check, r *report.Report) (err error) {
	hasOwnDurations := p.givesDurations() && !p.Request.Prove || r.IgnoredTimers
	if !hasOwnDurations || r.Violation() == nil || r.Exposure == nil {
		return nil
	}
	r.Exposure.Enough, err = limits.Enough(probe.WithBudget(ctx, limitWork), small, r.Violation())
	return err
}

// addTimedAdvice is [Plan.addTimedResult] for a result with advice. JSON holds the whole timed result.
// Text only says whether the durations prevent the violation, for which the small size will do, and
// omits even that if it can say which pause is enough.
func (p *Plan) addTimedAdvice(ctx context.Context, small subject.Check, r *report.Report, d Details) error {
	onlyText := d.Brief || p.Request.ShortAdvice && !p.decidesEverything()
	if !onlyText {
		return p.addTimedResult(ctx, r, d)
	}
	if r.Exposure != nil && r.Exposure.Enough != nil {
		return nil
	}
	return planOf(small).addTimedResult(ctx, r, Details{Repairs: true, Brief: true})
}

// addExtraClient warns of a harm that one more client causes in a SAFE check. If the request includes
// that client, such a harm is the verdict instead.
func addExtraClient(ctx context.Context, check subject.Check, r *report.Report) (err error) {
	if r.Result.Verdict != checker.Safe || r.Exposure == nil || answersAnyClients(r.Result) {
		return nil
	}
	r.Exposure.ExtraClient, err = exposure.WithExtraClient(ctx, check)
	return err
}

// decidesEverything reports whether the request lets no search stop early after a violation, as for
// JSON version 1. Its margin and its timed result are then exempt from the budget of the advice.
func (p *Plan) decidesEverything() bool { return !p.Request.Quick && !p.Request.Selected }

// addExposureOfSmallest is [addExposure] on the smallest check that shows the same violation, such
// as one with two clients instead of four. It returns the check that it used.
func addExposureOfSmallest(ctx context.Context, check subject.Check, r *report.Report) (subject.Check, *repair.Search, error) {
	small, sizeFlags := adviceSize(ctx, check, r)
	repairs, err := addExposure(ctx, small, r)
	if err != nil || r.Exposure == nil {
		return small, repairs, err
	}

	fixNeedsSmallSize := sizeFlags != "" && advice.FailsAt(ctx, check, r.Exposure.Fix, r.Result.States)
	if fixNeedsSmallSize {
		repairs, err = addExposure(ctx, check, r)
		return check, repairs, err
	}
	r.Exposure.Size = sizeFlags
	if fix := r.Exposure.Fix; fix != nil && sizeFlags != "" {
		fix.FullSizeCommand = repair.Command(check, fix)
	}
	return small, repairs, nil
}

// addTimedRemedies lists the repairs of the timed result r.Bounded, if it has a violation. Only
// JSON version 2 shows them.
func (p *Plan) addTimedRemedies(ctx context.Context, r *report.Report) error {
	if p.Request.ShortAdvice || r.Bounded == nil || r.Bounded.Violation() == nil {
		return nil
	}
	timed, _ := p.timedAfter(r) // it has succeeded before, for r.Bounded
	repairs := repair.New(timed.subject(), r.Bounded.Violation(), repair.Quick)
	return repairs.AddRemedies(ctx, timed.subject(), r.Bounded)
}

// addExposure sets r.Exposure: the fix for an UNSAFE, or what other faults would do to a SAFE. It
// returns the search for repairs if r has a violation, so that the list of repairs can continue it.
func addExposure(ctx context.Context, check subject.Check, r *report.Report) (repairs *repair.Search, err error) {
	if violation := r.Violation(); violation != nil {
		repairs = repair.New(check, violation, repair.Quick)
	}
	if len(check.Properties) == 0 {
		return repairs, nil
	}

	switch {
	case repairs != nil:
		r.Exposure, err = exposure.OfUnsafe(ctx, check, repairs)
	case r.Result.Verdict == checker.Safe:
		r.Exposure, err = exposure.OfSafe(ctx, check)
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
		r.Bounded, err = timed.checkAsAdvice(ctx, d)
	}
	switch {
	case probe.Bug(err) != nil:
		return err
	case err != nil: // the untimed verdict stands
		r.Notes = append(r.Notes, "not checked with the durations: "+phrase.OneLine(err.Error()))
		return nil
	case timed == nil:
		return nil
	}

	probe.Spend(ctx, probe.Work(r.Bounded.Result))
	return timed.addTimedDetails(ctx, r.Bounded, d)
}

// checkAsAdvice is [Plan.Check] for a timed result that only accompanies the verdict. It searches
// no further than the output needs and the budget of ctx allows.
func (p *Plan) checkAsAdvice(ctx context.Context, d Details) (*report.Report, error) {
	s := within(p.Request.Limits)
	s.First = s.First || d.Brief
	if d.Repairs && !p.decidesEverything() {
		// A zone can cost much more than ZoneCost, so what earlier stages left is not added.
		const maxZones = limitWork / probe.ZoneCost
		s.MaxStates = min(probe.Allowance(ctx, s.MaxStates, true), maxZones)
	}
	return p.check(ctx, s, true)
}

// addTimedDetails adds the selected details to a report of [Plan.checkAsAdvice].
func (p *Plan) addTimedDetails(ctx context.Context, r *report.Report, d Details) error {
	if d.Branches {
		if err := p.AddBranches(r); err != nil {
			return err
		}
	}

	if d.Brief { // it needs only the verdict
		return nil
	}
	if err := p.AddMargin(ctx, r); err != nil || !d.Repairs {
		return err
	}
	r.Renewal = caveat.Renewal(p.config())
	return limits.AddWorkLimit(ctx, p.subject(), r)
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

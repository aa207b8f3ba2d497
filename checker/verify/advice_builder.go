package verify

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/advice/exposure"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
)

// The budget of all advice, in the unit of [probe.Work]. It is granted in stages, so that a large
// search for a fix cannot take the cheap limits away. A stage passes on what it leaves.
const (
	adviceWork = 600_000 // for the fix and then the warnings, beside as much as the verdict took
	limitWork  = 200_000
	listWork   = 200_000 // for the list of repairs in a long result

	surveyWork = adviceWork + limitWork + listWork // for a column of a table, or a list of tolerances
)

// An adviceBuilder is the stage Advise: it adds to one report what follows its verdict. It needs the
// plan, because some advice is the whole report of a related check.
type adviceBuilder struct {
	plan    *Plan // that has found the report's result
	report  *report.Report
	details Details
}

// addAdvice spends one budget on the fix, the warnings, the limits, one more client and the list of
// repairs, in that order.
func (b adviceBuilder) addAdvice(ctx context.Context) error {
	check, r := b.plan.subject(), b.report
	r.Renewal = caveat.Renewal(check.Config)
	if r.Result.Verdict == checker.Incomplete {
		return nil
	}
	if err := addCause(ctx, check, r); err != nil {
		return err
	}

	budgeted := probe.WithBudget(ctx, adviceWork+probe.Work(r.Result))
	small, repairs, err := b.addExposureOfSmallest(budgeted, check, addExposure)
	if err != nil {
		return err
	}
	b.dropRepeatedRemark()
	if err := b.addSecondFlaw(ctx, planOf(small), repairs); err != nil {
		return err
	}
	b.addFollowUps()
	if b.details.FixBesideSafe && repairs == nil && r.Exposure != nil {
		// It has a budget of its own, so that the other advice is the same in every format.
		if err := exposure.AddFix(probe.WithBudget(ctx, adviceWork), small, r.Exposure); err != nil {
			return err
		}
	}

	if err := b.addEnough(ctx, small); err != nil {
		return err
	}

	probe.Grant(budgeted, limitWork)
	figuresCtx := budgeted
	if b.decidesEverything() {
		figuresCtx = ctx
	}
	err = cmp.Or(
		b.plan.AddMargin(figuresCtx, r),
		b.addTimedAdvice(figuresCtx, small),
		limits.AddWorkLimit(budgeted, check, r),
		limits.AddSingleLimit(budgeted, small, r),
		b.addExtraClient(budgeted, check),
	)
	b.plan.suggestCommand(r.Single)
	if err != nil || b.details.Brief || repairs == nil {
		return err
	}

	probe.Grant(budgeted, listWork)
	if err := repairs.AddRemedies(budgeted, check, r); err != nil {
		return err
	}
	return b.addTimedRemedies(budgeted)
}

// addExtraClient warns of a harm that one more client causes in a SAFE check. If the request includes
// that client, such a harm is the verdict instead.
func (b adviceBuilder) addExtraClient(ctx context.Context, check subject.Check) (err error) {
	r := b.report
	if r.Result.Verdict != checker.Safe || r.Exposure == nil || answersAnyClients(r.Result) {
		return nil
	}
	r.Exposure.ExtraClient, err = exposure.WithExtraClient(ctx, check)
	return err
}

// decidesEverything reports whether the request lets no search stop early after a violation, as for
// JSON version 1. Its margin and its timed result are then exempt from the budget of the advice.
func (b adviceBuilder) decidesEverything() bool {
	return !b.plan.Request.Quick && !b.plan.Request.Selected
}

// An exposureSearch sets the Exposure of a report, as [addExposure] does.
type exposureSearch func(context.Context, subject.Check, *report.Report) (*repair.Search, error)

// addExposureOfSmallest runs add on the smallest check that shows the same violation, such
// as one with two clients instead of four. It returns the check that it used.
func (b adviceBuilder) addExposureOfSmallest(ctx context.Context, check subject.Check, add exposureSearch) (subject.Check, *repair.Search, error) {
	r := b.report
	small, sizeFlags := adviceSize(ctx, check, r)
	repairs, err := add(ctx, small, r)
	if err != nil || r.Exposure == nil {
		return small, repairs, err
	}

	fixNeedsSmallSize := sizeFlags != "" && advice.FailsAt(ctx, check, r.Exposure.Fix, r.Result.States)
	if fixNeedsSmallSize {
		repairs, err = add(ctx, check, r)
		return check, repairs, err
	}
	r.Exposure.Size = sizeFlags
	if fix := r.Exposure.Fix; fix != nil && sizeFlags != "" {
		fix.FullSizeCommand = repair.Command(check, fix)
	}
	return small, repairs, nil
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

// dropRepeatedRemark removes the catalogue's note from a SAFE whose warnings name the faults that it suggests.
func (b adviceBuilder) dropRepeatedRemark() {
	entry, r := b.plan.Target.entry(), b.report
	if entry.RemarkSuggests == nil || r.Exposure == nil {
		return
	}
	for _, kind := range entry.RemarkSuggests {
		if !report.EffectOf(r.Exposure.Faults, kind).Claim.Violated {
			return
		}
	}
	r.Notes = slices.DeleteFunc(r.Notes, func(note string) bool { return note == entry.Remark })
}

// adviceSize returns the check on which to search for the advice of a report, and the flags that set
// it apart from the request.
func adviceSize(ctx context.Context, check subject.Check, r *report.Report) (subject.Check, string) {
	if !answersAnyClients(r.Result) || planOf(check).clients() >= r.Result.Proof.Default {
		return advice.Smallest(ctx, check, r.Violation())
	}

	// The run may have one client, but a fix must work among rivals.
	size := map[string]string{planOf(check).Target.clientsFlag(): strconv.Itoa(r.Result.Proof.Default)}
	usual, err := check.With(subject.Change{Params: size})
	if err != nil {
		return check, ""
	}
	return usual, phrase.Flags(size)
}

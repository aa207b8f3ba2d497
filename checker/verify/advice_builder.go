package verify

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/advice/exposure"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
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

// Details selects the parts of a report that only some formats show.
type Details struct {
	Repairs  bool // and all other advice: what other faults do, and the limits for the work and for a single fault
	Brief    bool // of that advice, only what a brief result shows
	Branches bool // the steps that the counterexample could have taken instead
	// FixBesideSafe adds to that advice a fix for the faults that a SAFE left out. Only JSON shows it.
	FixBesideSafe bool
}

// decidesEverything reports whether the request lets no search stop early after a violation, as for
// ITF or --stats. Its margin and its timed result are then exempt from the budget of the advice.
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

// noteAdviceSize says that the advice in e, which may be nil, was found with p's number of clients
// although more were asked for. The command that verifies its fix gets the number that was asked, if a
// proof supports the repaired lock.
func (p *Plan) noteAdviceSize(e *report.Exposure, asked string) {
	if e == nil || asked == "" {
		return
	}
	flag := cmp.Or(p.Target.clientsFlag(), "clients")
	if flags := strings.Fields(e.Size); !slices.Contains(flags, "--"+flag) && p.clients() > 0 {
		e.Size = strings.Join(slices.Insert(flags, 0, "--"+flag, strconv.Itoa(p.clients())), " ")
	}

	switch {
	case e.Fix == nil:
	case p.supportsProofWith(e.Fix.Params):
		full := *p
		full.meaning.Typed.Params = subject.Merged(p.meaning.Typed.Params, map[string]string{flag: asked})
		e.Fix.FullSizeCommand = repair.Command(full.subject(), e.Fix)
	case p.clients() == 1: // a fix must work among rivals
		e.Fix.FullSizeCommand = ""
	}
}

// suggestCommand gives the limit for a single fault, which may be nil, the command that checks
// one such fault. For a request with --max-pause 20s, that has --pause 20s instead.
func (p *Plan) suggestCommand(limit *report.FaultLimit) {
	if limit == nil || limit.Undecided || limit.Command != "" {
		return
	}

	params := subject.Merged(p.Request.Params, nil)
	params[limit.Fault] = cmp.Or(params[limit.Flag], limit.FirstUnsafe, limit.LastSafe)
	delete(params, limit.Flag)
	limit.Command = p.commandFor(request.Request{
		Variant:    p.Request.Variant,
		Params:     params,
		Properties: p.Request.Properties,
		Invariants: p.Request.Invariants,
	})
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

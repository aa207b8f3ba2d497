package advice

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/advice/internal/requirement"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
)

// An adviceBuilder is the stage Advise: it adds to one report what follows its verdict. It needs the
// plan, because some advice is the whole report of a related check.
type adviceBuilder struct {
	plan    *plan.Plan // that has found the report's result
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

// An exposureSearch sets the Exposure of a report, as [adviceBuilder.addExposure] does.
type exposureSearch func(context.Context, *plan.Plan, *report.Report) (*repair.Search, error)

// addExposureOfSmallest runs add on the smallest check that shows the same violation, such
// as one with two clients instead of four. It returns the check that it used.
func (b adviceBuilder) addExposureOfSmallest(ctx context.Context, check *plan.Plan, add exposureSearch) (*plan.Plan, *repair.Search, error) {
	r := b.report
	small, sizeFlags := adviceSize(ctx, check, r)
	repairs, err := add(ctx, small, r)
	if err != nil || r.Exposure == nil {
		return small, repairs, err
	}

	fixNeedsSmallSize := sizeFlags != "" && cause.FailsAt(ctx, check, r.Exposure.Fix, r.Result.States)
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
func (b adviceBuilder) addExposure(ctx context.Context, check *plan.Plan, r *report.Report) (repairs *repair.Search, err error) {
	if violation := r.Violation(); violation != nil {
		repairs = b.newRepairs(check, violation)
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

// newRepairs returns the search for a fix on a check that may be derived from the user's. That fix must
// meet the user's requirements.
func (b adviceBuilder) newRepairs(check *plan.Plan, violation *checker.PropertyResult) *repair.Search {
	repairs := repair.New(check, violation, repair.Quick)
	repairs.Requirements = requirement.Of(b.plan)
	return repairs
}

// adviceSize returns the check on which to search for the advice of a report, and the flags that set
// it apart from the request.
func adviceSize(ctx context.Context, check *plan.Plan, r *report.Report) (*plan.Plan, string) {
	if !plan.AnswersAnyClients(r.Result) || check.Clients() >= r.Result.Proof.Default {
		return cause.Smallest(ctx, check, r.Violation())
	}

	// The run may have one client, but a fix must work among rivals.
	size := map[string]string{check.Target.ClientsFlag(): strconv.Itoa(r.Result.Proof.Default)}
	usual, err := check.With(plan.Change{Params: size})
	if err != nil {
		return check, ""
	}
	return usual, phrase.Flags(size)
}

// noteAdviceSize says that the advice in e, which may be nil, was found with p's number of clients
// although more were asked for. The command that verifies its fix gets the number that was asked, if a
// proof supports the repaired lock.
func noteAdviceSize(p *plan.Plan, e *report.Exposure, asked string) {
	if e == nil || asked == "" {
		return
	}
	flag := cmp.Or(p.Target.ClientsFlag(), "clients")
	if flags := strings.Fields(e.Size); !slices.Contains(flags, "--"+flag) && p.Clients() > 0 {
		e.Size = strings.Join(slices.Insert(flags, 0, "--"+flag, strconv.Itoa(p.Clients())), " ")
	}

	switch {
	case e.Fix == nil:
	case p.SupportsProofWith(e.Fix.Params):
		full := *p
		full.Typed.Params = subject.Merged(p.Typed.Params, map[string]string{flag: asked})
		e.Fix.FullSizeCommand = repair.Command(&full, e.Fix)
	case p.Clients() == 1: // a fix must work among rivals
		e.Fix.FullSizeCommand = ""
	}
}

// suggestCommand gives the limit for a single fault, which may be nil, the command that checks
// one such fault. For a request with --max-pause 20s, that has --pause 20s instead.
func suggestCommand(p *plan.Plan, limit *report.FaultLimit) {
	if limit == nil || limit.Undecided || limit.Command != "" {
		return
	}

	params := subject.Merged(p.Request.Params, nil)
	params[limit.Fault] = cmp.Or(params[limit.Flag], limit.FirstUnsafe, limit.LastSafe)
	delete(params, limit.Flag)
	limit.Command = p.CommandFor(request.Request{
		Variant:    p.Request.Variant,
		Params:     params,
		Properties: p.Request.Properties,
		Invariants: p.Request.Invariants,
	})
}

// extend runs an analysis that adds to a report, within the request's timeout. It skips a report
// that shows another plan's model, such as that of a missed --outage.
func extend(ctx context.Context, p *plan.Plan, r *report.Report, add func(context.Context, *plan.Plan, *report.Report) error) error {
	if verdict.PlanOf(p, r) != p || p.Target.Resized { // margins and repairs are about safety
		return nil
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	return add(ctx, p, r)
}

// AddShutdownLimit sets r.Work ahead of [Complete], if that is the time in which a leader has to stop and the
// user did not give it. The headline of a SAFE states it.
func AddShutdownLimit(ctx context.Context, p *plan.Plan, r *report.Report) error {
	const flag = "shutdown"
	assumesShutdown := p.FlagOf("work") == flag && !p.Given(flag)
	allowsLimits := r.Result.PlainTypes == nil && !plan.AnswersAnyClients(r.Result)
	if !assumesShutdown || !allowsLimits {
		return nil
	}
	return extend(ctx, p, r, limits.AddWorkLimit)
}

// AddMargin sets r.Margin to the longest pause or delay that a timed plan
// tolerates. If the work budget runs out, the margin holds the bounds found so
// far; [Threshold] has no budget. It does nothing for an untimed plan or an
// INCOMPLETE result, and does not call every length safe if the model may miss a violation.
func AddMargin(ctx context.Context, p *plan.Plan, r *report.Report) error {
	if r.Result.PlainTypes != nil { // no length can be shown to be safe
		return nil
	}
	err := extend(ctx, p, r, limits.AddMargin)
	if r.Margin == nil {
		return err
	}

	foundNoLimit := r.Margin.FirstUnsafe == ""
	if foundNoLimit && needsNoLatency(ctx, p, r.Margin.Flag, r.Margin.End) {
		r.Notes = append(r.Notes, latencyNote(p, r.Margin.Fault))
		r.Margin = nil
		return err
	}
	if foundNoLimit && r.CaveatList.HidesRuns() {
		r.Margin = nil
		return err
	}
	r.Renewal = caveat.Renewal(&p.Config) // the margin's sentence names the lease
	if r.Result.Verdict == checker.Unsafe && r.HasSafeLimit() {
		caveat.AddConditionsOfSafePart(&p.Config, r, r.Margin.Fault)
	}
	return err
}

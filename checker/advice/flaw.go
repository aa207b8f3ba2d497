package advice

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/interpreter"
)

// Nearly every unfenced lock has the textbook race, which hides the bug that its user came for. This
// file looks behind the counterexample, for what a repair of that race leaves.

// addSecondFlaw sets the report's FurtherFlaws. The repairs were tried on small.
func (b adviceBuilder) addSecondFlaw(ctx context.Context, small *plan.Plan, repairs *repair.Search) error {
	p, r := b.plan, b.report
	first := r.Violation()
	if first == nil || first.Kind == property.RunTime || p.Request.Prove {
		return nil
	}

	var fix *report.Fix
	if r.Exposure != nil {
		fix = r.Exposure.Fix
	}
	switch {
	case fix != nil && !fix.Unverified && fix.Leaves != "":
		return b.addFlawWith(ctx, small, fix)
	case fix != nil && !fix.Unverified:
		if larger := b.sizeThatStaysUnsafe(ctx, fix); larger != nil {
			return b.addFlawWith(ctx, larger, fix)
		}
		return nil
	case fix == nil && !hasGeneralAdvice(r):
		for _, declared := range repairs.Declared() {
			if b.stopsRun(declared, first) {
				return b.addFlawWith(ctx, small, declared)
			}
		}
	}

	other := cause.OtherHarm(first, b.violatedOnTheWay(), r.Result, violatedInTraceOf(p), false)
	if other == nil {
		return nil
	}
	shown := r.Showing(*other, p.CommandWith(nil, other.Name))
	return b.addFlaw(ctx, p, shown, nil)
}

// sizeThatStaysUnsafe returns a size of the request at which a fix leaves a violation, although a
// smaller check is SAFE with it. It returns nil if a short search finds none.
func (b adviceBuilder) sizeThatStaysUnsafe(ctx context.Context, fix *report.Fix) *plan.Plan {
	p, r := b.plan, b.report
	if r.Exposure.Size != "" && cause.StaysUnsafeAt(ctx, p, fix, r.Result.States) {
		return p
	}

	// The run has as few clients as it needs, but Verify searches three.
	const three = plan.LivenessClients
	if p.Clients() >= three || b.requestedClients() < three || !subject.MayNeedExtraClient(&p.Config) {
		return nil
	}
	larger, err := p.WithClients(three)
	if err != nil || !cause.StaysUnsafeAt(ctx, larger, fix, budget.Repair.States) {
		return nil
	}
	return larger
}

// requestedClients returns the number of clients that the user asked about.
func (b adviceBuilder) requestedClients() int {
	if res := b.report.Result; plan.AnswersAnyClients(res) {
		return request.MostClients(&request.Request{AnyClients: res.Proof.Asked})
	}
	return b.plan.Clients()
}

// addFlaw adds a finding with its faults and its fix. shown is its report, found is the plan that has
// its run, and applied is the repair of the first finding that this plan has, or nil.
func (b adviceBuilder) addFlaw(ctx context.Context, found *plan.Plan, shown *report.Report, applied *report.Fix) error {
	flaw := flawOf(shown, applied)
	flaw.Size = b.smallerSize(found)
	b.report.FurtherFlaws = []report.Flaw{flaw}

	// Without its faults, its reader would blame one that only shortens the run.
	check := found
	if err := addCause(ctx, check, shown); err != nil || shown.Result.PlainTypes != nil {
		return err
	}
	ctx = budget.Shared(ctx, budget.AdviceWork)
	_, repairs, err := adviceBuilder{found, shown, b.details}.addExposureOfSmallest(ctx, check, b.addOnlyFix)
	if err != nil || shown.Exposure == nil || shown.Exposure.Fix != nil {
		return err
	}

	// Every check has the assertions, so no repair of this finding alone makes one SAFE.
	if first := b.report.Violation(); first.Kind == property.Assert && applied == nil {
		shown.Exposure.Fix = repairs.FixBeside(ctx, first.Name)
	}
	return nil
}

// addOnlyFix is [adviceBuilder.addExposure] without trying other faults.
func (b adviceBuilder) addOnlyFix(ctx context.Context, check *plan.Plan, r *report.Report) (repairs *repair.Search, err error) {
	repairs = b.newRepairs(check, r.Violation())
	r.Exposure, err = exposure.OnlyFix(ctx, check, repairs)
	return repairs, err
}

// smallerSize returns the flags by which a plan has fewer clients or nodes than the request, or "".
func (b adviceBuilder) smallerSize(found *plan.Plan) string {
	size := map[string]string{}
	if clients := found.Clients(); clients > 0 && clients < b.requestedClients() {
		size[cmp.Or(found.Target.ClientsFlag(), "clients")] = strconv.Itoa(clients)
	}
	if nodes := found.Target.FlagOf("nodes"); found.Settings.Params[nodes] != b.plan.Settings.Params[nodes] {
		size[nodes] = found.Settings.Params[nodes]
	}
	return phrase.Flags(size)
}

// hasGeneralAdvice reports whether a library lock without a fix gets other advice, such as to use another
// product. A repair that is known to fail would only distract from that.
func hasGeneralAdvice(r *report.Report) bool {
	if !r.Library || r.Exposure == nil {
		return false
	}
	violated, _ := words.PropertyOf(r.Model.File, r.Violation().Name)
	return r.Exposure.SameJob || r.Exposure.Replacement != nil || violated.Remedy != ""
}

// addFlawWith checks a plan with a repair, and adds its most severe violation that r does not show.
func (b adviceBuilder) addFlawWith(ctx context.Context, base *plan.Plan, fix *report.Fix) error {
	p, r := b.plan, b.report
	repaired, err := base.With(plan.Change{Task: fix.Flags, Params: fix.Params})
	if err != nil {
		return nil
	}
	limits := request.Limits{MaxStates: budget.SecondFinding.For(p.Request.Timed), Quick: true, Headline: true, Workers: p.Request.Workers}
	trial, err := verdict.Try(ctx, repaired, limits, verdict.WorstHarm)
	if err != nil {
		return checker.Bug(err)
	}
	run := trial.Describe(ctx)
	if run.Result.Verdict == checker.Incomplete {
		markUndecided(r.Exposure, fix)
	}

	searcher := repaired.Searcher(run.Result)
	remaining := run.Result
	if base.Clients() <= p.Clients() { // what holds without the fix is known only up to that size
		remaining = withoutIntroduced(run.Result, fix, r)
	}
	other := cause.OtherHarm(r.Violation(), b.violatedOnTheWay(), remaining, violatedInTraceOf(searcher), true)
	if other == nil {
		return nil
	}
	var selected []string
	if other.Name != run.Violation().Name {
		selected = []string{other.Name}
	}
	shown := run.Showing(*other, repair.CommandFor(base, fix, selected...))
	if run.Result.PlainTypes != nil && r.Result.PlainTypes == nil {
		shown.Notes = []string{describe.PlainNote(run.Result)}
	}
	if fix.Fencing { // so that its commands say --fencing, as Verify does
		shown.Config.Fencing = r.Config.Fencing
	}
	return b.addFlaw(ctx, searcher, shown, fix)
}

func flawOf(shown *report.Report, repair *report.Fix) report.Flaw {
	claim := report.Claim{Command: shown.Command, Property: shown.Violation().Name, Violated: true}
	return report.Flaw{Report: shown, Repair: repair, Claim: claim}
}

// markUndecided records in e, which may be nil, that the check with a repair has run out of budget.
func markUndecided(e *report.Exposure, tried *report.Fix) {
	switch {
	case e == nil || e.FixUndecided:
	case e.Fix != nil:
		e.Fix.RestUndecided = true
	default:
		e.FixUndecided, e.Untried = true, tried.Flags
	}
}

// withoutIntroduced returns the result of a repaired check without the harms that only the fix of r brings.
// Those are no flaws of the user's lock, and the advice names them.
func withoutIntroduced(repaired *checker.Result, fix *report.Fix, r *report.Report) *checker.Result {
	unrepaired := r.Result
	isIntroduced := func(q checker.PropertyResult) bool {
		underOneFault := slices.ContainsFunc(fix.Introduces, func(f report.FaultEffect) bool { return f.Property == q.Name })
		return unrepaired.Holds(q.Name) || underOneFault && !unrepaired.Violates(q.Name)
	}
	return &checker.Result{Properties: slices.DeleteFunc(slices.Clone(repaired.Properties), isIntroduced)}
}

// stopsRun reports whether the steps of a counterexample no longer violate its invariant after a repair.
func (b adviceBuilder) stopsRun(fix *report.Fix, violation *checker.PropertyResult) bool {
	p := b.plan
	if violation.Kind != property.Invariant && violation.Kind != property.Assert { // one run does not decide the others
		return false
	}
	repaired, err := p.With(plan.Change{Params: fix.Params})
	if err != nil {
		return false
	}
	followed, err := repair.Follow(p, repaired, violation.Trace)
	return err == nil && followed != nil && !slices.Contains(violatedIn(repaired.NewJudge(), followed.Run), violation.Name)
}

// violatedOnTheWay returns the properties that the report's counterexample violates, in either of the
// runs that a format may show for it.
func (b adviceBuilder) violatedOnTheWay() []string {
	p, r := b.plan, b.report
	names := []string{r.Violation().Name}
	if len(r.Result.Violated()) == 1 && r.Result.Limit == nil {
		return names
	}
	names = append(names, violatedInTraceOf(p)(r.Violation().Trace)...)
	if r.FaultlessRun == nil {
		return names
	}
	faultless, err := p.With(plan.WithFaults(&p.Config, "none"))
	if err != nil {
		return names
	}
	return append(names, violatedInTraceOf(faultless.Searcher(r.FaultlessRun.Result))(r.FaultlessRun.Violation().Trace)...)
}

// violatedInTraceOf returns [violatedIn] for the traces of a plan.
func violatedInTraceOf(p *plan.Plan) func(*checker.Trace) []string {
	return func(t *checker.Trace) []string {
		run, err := engine.Replay(t, p.Model, p.Ranks)
		if err != nil {
			return nil
		}
		return violatedIn(p.NewJudge(), run)
	}
}

// violatedIn returns the safety properties that are violated at some step of a run.
func violatedIn(judge *engine.Judge, run *interpreter.Run) (names []string) {
	rows := judge.Broken(run)
	for step := range run.Steps {
		rows = append(rows, judge.BrokenInvariants(run.Until(step))...)
	}
	for _, row := range rows {
		if row != judge.SpecRow() {
			name, _ := judge.Claim(row)
			names = append(names, name)
		}
	}
	return names
}

package verify

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/repair"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/internal/verdict"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// Nearly every unfenced lock has the textbook race, which hides the bug that its user came for. This
// file looks behind the counterexample, for what a repair of that race leaves.

// addSecondFlaw sets the report's FurtherFlaws. The repairs were tried on small.
func (b adviceBuilder) addSecondFlaw(ctx context.Context, small *Plan, repairs *repair.Search) error {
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
		if r.Exposure.Size != "" && advice.StaysUnsafeAt(ctx, p.subject(), fix, r.Result.States) {
			return b.addFlawWith(ctx, p, fix)
		}
		return nil
	case fix == nil && !hasGeneralAdvice(r):
		for _, declared := range repairs.Declared() {
			if b.stopsRun(declared, first) {
				return b.addFlawWith(ctx, small, declared)
			}
		}
	}

	other := advice.OtherHarm(first, b.violatedOnTheWay(), r.Result, violatedInTraceOf(p), false)
	if other == nil {
		return nil
	}
	shown := advice.Showing(r, other, runner{p}.CommandWith(nil, other.Name))
	r.FurtherFlaws = []report.Flaw{flawOf(shown, nil)}
	return addCause(ctx, p.subject(), shown) // or its reader would blame a fault that only shortens the run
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
func (b adviceBuilder) addFlawWith(ctx context.Context, base *Plan, fix *report.Fix) error {
	p, r := b.plan, b.report
	repaired, err := base.with(subject.Change{Task: fix.Flags, Params: fix.Params})
	if err != nil {
		return nil
	}
	limits := Limits{MaxStates: repair.Quick.States, Quick: true, Headline: true, Workers: p.Request.Workers}
	if p.Request.Timed {
		limits.MaxStates /= probe.ZoneCost
	}
	run, err := repaired.check(ctx, within(limits), verdict.WorstHarm)
	if err != nil {
		return probe.Bug(err)
	}
	if run.Result.Verdict == checker.Incomplete {
		markUndecided(r.Exposure, fix)
	}

	searcher := repaired.searcher(run.Result)
	other := advice.OtherHarm(r.Violation(), b.violatedOnTheWay(), withoutIntroduced(run.Result, fix, r), violatedInTraceOf(searcher), true)
	if other == nil {
		return nil
	}
	var selected []string
	if other.Name != run.Violation().Name {
		selected = []string{other.Name}
	}
	shown := advice.Showing(run, other, repair.CommandFor(base.subject(), fix, selected...))
	if run.Result.PlainTypes != nil && r.Result.PlainTypes == nil {
		shown.Notes = []string{plainNote(run.Result)}
	}
	r.FurtherFlaws = []report.Flaw{flawOf(shown, fix)}
	if fix.Fencing { // so that its commands say --fencing, as Verify does
		shown.Config.Fencing = r.Config.Fencing
	}
	return addCause(ctx, searcher.subject(), shown)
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
	unrepaired := probe.Answer{Result: r.Result}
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
	repaired, err := p.with(subject.Change{Params: fix.Params})
	if err != nil {
		return false
	}
	followed, err := repair.Follow(p.subject(), repaired.subject(), violation.Trace)
	return err == nil && followed != nil && !slices.Contains(violatedIn(repaired.NewJudge(), followed.Run), violation.Name)
}

// violatedOnTheWay returns the properties that the report's counterexample violates, in either of the
// runs that a format may show for it.
func (b adviceBuilder) violatedOnTheWay() []string {
	p, r := b.plan, b.report
	names := []string{r.Violation().Name}
	if len(probe.Answer{Result: r.Result}.Violated()) == 1 && r.Result.Limit == nil {
		return names
	}
	names = append(names, violatedInTraceOf(p)(r.Violation().Trace)...)
	if r.FaultlessRun == nil {
		return names
	}
	faultless, err := p.with(subject.WithFaults(p.config(), "none"))
	if err != nil {
		return names
	}
	return append(names, violatedInTraceOf(faultless.searcher(r.FaultlessRun.Result))(r.FaultlessRun.Violation().Trace)...)
}

// violatedInTraceOf returns [violatedIn] for the traces of a plan.
func violatedInTraceOf(p *Plan) func(*checker.Trace) []string {
	return func(t *checker.Trace) []string {
		run, err := t.Replay(p.Model, p.Ranks)
		if err != nil {
			return nil
		}
		return violatedIn(p.NewJudge(), run)
	}
}

// violatedIn returns the safety properties that are violated at some step of a run.
func violatedIn(judge *checker.Judge, run *naive.Run) (names []string) {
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

package advice

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/probe"
)

// After an untimed UNSAFE, a user who gave durations wants to know whether those prevent it.

// addEnough finds which pause or delay is enough for an untimed violation, if the durations are the
// user's. It has a budget of its own, so that the sentence is the same in every format.
func (b adviceBuilder) addEnough(ctx context.Context, small *plan.Plan) (err error) {
	p, r := b.plan, b.report
	hasOwnDurations := p.GivesDurations() && !p.Request.Prove || r.IgnoredTimers
	if !hasOwnDurations || r.Violation() == nil || r.Exposure == nil {
		return nil
	}
	r.Exposure.Enough, err = limits.Enough(budget.Shared(ctx, budget.LimitWork), small, r.Violation())
	return err
}

// addTimedAdvice is [adviceBuilder.addTimedResult] for a result with advice. JSON holds the whole timed result.
// Text only says whether the durations prevent the violation, for which the small size will do, and
// omits even that if it can say which pause is enough.
func (b adviceBuilder) addTimedAdvice(ctx context.Context, small *plan.Plan) error {
	r := b.report
	onlyText := b.details.Brief || b.plan.Request.ShortAdvice && !b.decidesEverything()
	if !onlyText {
		return b.addTimedResult(ctx)
	}
	if r.Exposure != nil && r.Exposure.Enough != nil {
		return nil
	}
	return adviceBuilder{small, r, Details{Repairs: true, Brief: true}}.addTimedResult(ctx)
}

// addTimedResult sets r.Bounded after an untimed UNSAFE, if the request or the model has durations.
func (b adviceBuilder) addTimedResult(ctx context.Context) error {
	r := b.report
	keepsDurations := r.Result.Varied != nil && r.Result.Varied.Stuck
	if r.Result.Verdict != checker.Unsafe || keepsDurations {
		return nil
	}

	timed, err := timedAfter(b.plan, r, b.breaksInTimeWithoutFaults(ctx))
	bounded := adviceBuilder{plan: timed, details: b.details}
	if timed != nil {
		r.Bounded, err = bounded.checkAsAdvice(ctx)
	}
	switch {
	case checker.Bug(err) != nil:
		return err
	case err != nil: // the untimed verdict stands
		r.Notes = append(r.Notes, "not checked with the durations: "+phrase.OneLine(err.Error()))
		return nil
	case timed == nil:
		return nil
	}

	budget.Spend(ctx, budget.Work(r.Bounded.Result))
	bounded.report = r.Bounded
	return bounded.addTimedDetails(ctx)
}

// breaksInTimeWithoutFaults reports whether a user's model has the report's violation without any fault,
// even if it keeps to the timers that the check has ignored.
func (b adviceBuilder) breaksInTimeWithoutFaults(ctx context.Context) bool {
	r := b.report
	shown := r.Violation()
	if !r.IgnoredTimers || shown == nil {
		return false
	}
	if cause.HasFault(shown.Trace) {
		return r.FaultlessRun != nil && !r.FaultlessRun.IgnoredTimers
	}

	timed, err := b.plan.With(plan.Change{Timed: true, Faults: "none", Advisory: true})
	if err != nil {
		return false
	}
	answer := probe.WithoutFaults(ctx, timed) // the timed check that follows reports any error
	return answer.Violates(shown.Name)
}

// checkAsAdvice returns a timed result that only accompanies the verdict. It searches
// no further than the output needs and the budget of ctx allows.
func (b adviceBuilder) checkAsAdvice(ctx context.Context) (*report.Report, error) {
	p := b.plan
	s := p.Request.Limits
	s.First = s.First || b.details.Brief
	if b.details.Repairs && !b.decidesEverything() {
		// A zone can cost much more than usual, so what earlier stages left is not added.
		s.MaxStates = min(budget.Allowance(ctx, budget.Of(s.MaxStates)).Zones, budget.Scaled(budget.LimitWork).Zones)
	}
	trial, err := verdict.Try(ctx, p, s, verdict.WorstHarm)
	if err != nil {
		return nil, err
	}
	return trial.Describe(ctx), nil
}

// addTimedDetails adds the selected details to a report of [adviceBuilder.checkAsAdvice].
func (b adviceBuilder) addTimedDetails(ctx context.Context) error {
	p, r := b.plan, b.report
	if b.details.Branches {
		if err := AddBranches(p, r); err != nil {
			return err
		}
	}

	if b.details.Brief { // it needs only the verdict
		return nil
	}
	if err := AddMargin(ctx, p, r); err != nil || !b.details.Repairs {
		return err
	}
	r.Renewal = caveat.Renewal(&p.Config)
	return limits.AddWorkLimit(ctx, p, r)
}

// addTimedRemedies lists the repairs of the timed result r.Bounded, if it has a violation. Only
// JSON shows them.
func (b adviceBuilder) addTimedRemedies(ctx context.Context) error {
	p, r := b.plan, b.report
	if p.Request.ShortAdvice || r.Bounded == nil || r.Bounded.Violation() == nil {
		return nil
	}
	timed, _ := timedAfter(p, r, len(r.Bounded.Config.Faults) == 0) // it has succeeded before, for r.Bounded
	repairs := repair.New(timed, r.Bounded.Violation(), repair.Quick)
	return repairs.AddRemedies(ctx, timed, r.Bounded)
}

// timedAfter returns the timed check that goes with an untimed counterexample, or nil. It has the
// user's durations, or else the defaults of a user's model, whose timers may rule that run out.
// In the second case, needsNoFault drops the faults, because a result with one would seem to blame it.
func timedAfter(p *plan.Plan, r *report.Report, needsNoFault bool) (*plan.Plan, error) {
	timed, err := p.AsTimed()
	if timed != nil || err != nil {
		return timed, err
	}
	violation := r.Violation()
	breaksInvariant := violation != nil && violation.Kind == "invariant"
	if !breaksInvariant || !r.IgnoredTimers {
		return nil, nil
	}

	req := p.Request
	req.MaxStates = min(cmp.Or(req.MaxStates, budget.UnaskedDurations.Zones), budget.UnaskedDurations.Zones)
	switch {
	case needsNoFault:
		req.Faults = "none"
	case req.Faults == "": // the default faults repeat, and repeated pauses outlast any lease
		req.Faults = faultsTakenBy(p, violation.Trace)
	}
	return p.TimedPlan(req)
}

// faultsTakenBy returns the faults of a trace as --faults takes them: "delay=1,pause=2". A trace
// without any gets one pause, if the model bounds its length, so that the result has a margin.
func faultsTakenBy(p *plan.Plan, trace *checker.Trace) string {
	counts := map[string]int{}
	for _, step := range trace.Steps {
		if step.Fault != "" {
			counts[step.Fault]++
		}
	}
	if len(counts) == 0 && subject.BoundFlag(p.Model, "pause") != "" {
		counts["pause"] = 1
	}

	var faults []string
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		faults = append(faults, fmt.Sprintf("%s=%d", kind, counts[kind]))
	}
	return cmp.Or(strings.Join(faults, ","), "none")
}

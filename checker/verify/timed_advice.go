package verify

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/repair"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/verdict"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// After an untimed UNSAFE, a user who gave durations wants to know whether those prevent it.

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
	return p.check(ctx, s, verdict.WorstHarm)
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

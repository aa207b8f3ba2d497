package recommend

import (
	"cmp"
	"context"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/specs"
)

// This file finds settings for a lock whose takeover no lease bounds, but several options do together,
// as PostgreSQL's keepalives do.

// A proportion is a knob of [specs.Together].
type proportion struct {
	*knob
	share specs.Proportion
}

// eachTogether yields the value of each option at a step. It raises none, unless that is turned off.
func (k *knobs) eachTogether(step time.Duration, yield func(*knob, time.Duration)) {
	for _, option := range k.together {
		value := time.Duration(option.share.Steps)*step + time.Duration(option.share.Count)*time.Second
		yield(option.knob, min(value, cmp.Or(k.valueOf(option.knob), value)))
	}
}

// newTogether returns an evaluator that varies the options together, or nil if the check has none or
// requires no takeover time.
func newTogether(ctx context.Context, check *plan.Plan, survey *limits.Survey) (*evaluator, error) {
	shares := check.Entry.Takeover.Together.Options
	if shares == nil || check.Request.MaxFailover == "" {
		return nil, nil
	}
	e, err := newEvaluator(ctx, check, survey, false)
	if err != nil || e.takeover == nil {
		return nil, err
	}
	for _, share := range shares {
		option, _ := options.Of(check.Model, check.Entry).Find(share.Name)
		e.together = append(e.together, proportion{&knob{Option: option}, share})
	}
	return e, nil
}

// chooseTogether returns the largest step that fails over in time, with headroom if any has that. It reports
// false if there is none, or if the lock then misses another requirement.
func chooseTogether(e *evaluator) (choice, bool) {
	required := e.failover
	defer func() { e.failover = required }()

	steps, stepAt := downFrom(wholeSeconds(required), time.Second)
	withStep := func(i int) choice { return choice{lease: stepAt(i)} }
	for _, e.failover = range []time.Duration{withRoom(required), required} {
		if c, found := firstPassing(steps, withStep, e.allOf(e.failsOver)); found {
			return c, e.passes(c, e.isSafe)
		}
	}
	return choice{}, false
}

// offerTogether is [Offer] for such a lock. It returns nil if it finds no settings.
func offerTogether(ctx context.Context, check *plan.Plan) (*report.Offer, error) {
	e, err := newTogether(ctx, check, limits.NewSurvey(ctx, check))
	if e == nil {
		return nil, err
	}
	chosen, found := chooseTogether(e)
	if _, err := e.outcome(); err != nil || !found {
		return nil, err
	}
	price := "The price is that " + check.Entry.Takeover.Together.Price + "."
	if e.safety.Survives(e.trial(chosen).values, "partition") == sweep.Unsafe {
		price = unsafeInPartition
	}
	return &report.Offer{Settings: e.changes(chosen), Advice: price, ModelOnly: check.Entry.RunAgainst == ""}, nil
}

// addTogether replaces t.Recommendation if the present settings miss the takeover time, and others pass
// the check of all requirements.
func addTogether(ctx context.Context, check *plan.Plan, survey *limits.Survey, t *report.Tolerances) error {
	if t.Recommendation.Keep || t.Limit != nil {
		return nil
	}
	e, err := newTogether(ctx, check, survey)
	if e == nil {
		return err
	}
	e.before = t
	chosen, found := chooseTogether(e)
	if _, err := e.outcome(); err != nil || !found {
		return err
	}

	r := requirementsOf(check)
	r.Settings = e.changes(chosen)
	r.Options = report.OptionFlags(r.Settings)
	configured, err := check.With(plan.Change{Options: report.OptionValues(r.Settings)})
	if err != nil {
		return err
	}
	if confirmed, _, err := checkRequirements(ctx, configured); confirmed != checker.Safe {
		return err
	}
	r.Command = verdict.RequirementsCommand(configured)
	if err := addFigures(e, chosen, r); err != nil || e.limit != nil {
		return err
	}

	if t.Availability.Longest == "" { // the present wait is at least this long
		present := &report.Availability{Longest: t.Availability.WorstWait().Longest}
		r.Figures = append(r.Figures, failoverChange(present, r.Availability))
	}
	for _, option := range e.together {
		r.Varied = append(r.Varied, option.Name)
	}
	r.Shorter, r.Trade = true, true
	t.Recommendation = r
	return nil
}

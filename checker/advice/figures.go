package advice

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/recommend"
	"lockcheck/checker/advice/internal/requirement"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
)

// Tolerances finds what the durations of a timed plan survive: the longest pause,
// delay and drift, and each other fault once. Faults that the request lists
// accompany every check. It adds the outage and the failover time. For the request's Pause,
// Delay, work time, Outage and MaxFailover, it recommends settings that keep a margin.
//
// If the config files allow other values, the result is INCOMPLETE, as are those of [Threshold]
// and [Map].
func Tolerances(ctx context.Context, p *plan.Plan) (*report.Tolerances, error) {
	return recommend.Tolerances(ctx, p)
}

// Offer finds the settings that [Tolerances] would recommend for a timed plan that fails, without the
// figures. If the plan has requirements, figures are those of its check. The caller must check the settings.
func Offer(ctx context.Context, p *plan.Plan, figures *report.Availability) (*report.Offer, error) {
	p, err := verdict.ForFigures(p)
	if err != nil {
		return nil, err
	}
	if err := p.RequireExactClients("a search for settings"); err != nil {
		return nil, err
	}
	return recommend.Offer(ctx, p, figures)
}

// AdvisedTolerances is [Tolerances] with the harm of each fault that is unsafe, and the
// repair that a check with the same flags gives.
func AdvisedTolerances(ctx context.Context, p *plan.Plan) (*report.Tolerances, error) {
	p, err := verdict.ForFigures(p)
	if err != nil {
		return nil, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	// Tolerances are always timed, but a check with the same flags may not be.
	checkIsTimed := request.HasSizedFault(&p.Request) || p.Target.TimedByDefault()
	check, checkErr := p.With(plan.Change{Untimed: !checkIsTimed})

	var tolerances *report.Tolerances
	var repairs *report.Exposure
	var tolerancesErr, repairsErr error
	findTolerances := func() { tolerances, tolerancesErr = tolerancesWithHarms(ctx, p) }
	findRepairs := func() {
		if checkErr != nil { // the model has only a timed meaning
			return
		}
		query := exposure.Query{Kinds: noKinds(), RepairOf: new(check), Requirements: requirement.Of(p)}
		repairs, repairsErr = exposure.Survey(budget.Shared(ctx, budget.SurveyWork), check, query)
	}
	subject.Together(&p.Config, findTolerances, findRepairs)
	if err := cmp.Or(tolerancesErr, repairsErr); err != nil {
		return nil, err
	}

	noteLatency(ctx, p, tolerances)

	harms := tolerances.Exposure
	if repairs != nil && harms != nil {
		repairs.Faults = harms.Faults
		repairs.Reading = harms.Reading
	}
	tolerances.Exposure = cmp.Or(repairs, harms)
	return tolerances, nil
}

// tolerancesWithHarms is [Tolerances] with an Exposure that says what each unsafe fault does.
// A lock that is unsafe without any further fault gets none.
func tolerancesWithHarms(ctx context.Context, p *plan.Plan) (*report.Tolerances, error) {
	tolerances, err := Tolerances(ctx, p)
	if err != nil || tolerances.Unsafe {
		return tolerances, err
	}

	// As for the figures, the faults that the user lists accompany each check, but the defaults do not.
	listsFaults := p.Request.Faults != ""
	lock := p
	if !listsFaults {
		lock = withoutFaults(lock)
	}
	query := exposure.Query{Kinds: tolerances.UnsafeKinds(), Beside: listsFaults, Reading: true, Spared: tolerances.Survived}
	tolerances.Exposure, err = exposure.Survey(budget.Shared(ctx, budget.SurveyWork), lock, query)
	return tolerances, err
}

// Range is the values of one duration. All fields but Flag are optional.
type Range struct {
	Flag           string // "max-pause"
	From, To, Step string // by default from 0 to 24h in steps of 1ms
}

// Threshold finds the value of a duration at which the verdict of a timed plan
// flips. It bisects if the verdict is provably monotone in that duration, and
// otherwise checks every value.
func Threshold(ctx context.Context, p *plan.Plan, r Range) (*report.Threshold, error) {
	p, err := verdict.ForFigures(p)
	if err != nil {
		return nil, err
	}
	if err := p.RequireExactClients("threshold"); err != nil {
		return nil, err
	}
	if err := request.RefuseRequirements(&p.Request, "--vary"); err != nil {
		return nil, err
	}
	p, err = varying(p, r.Flag)
	if err != nil {
		return nil, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	t, err := limits.Threshold(ctx, p, limits.Range(r))
	if t != nil {
		suggestCommand(p, t.Single)
		t.Limit = cmp.Or(t.Limit, recommend.LimitOfFigures(ctx, p))
	}
	return t, err
}

// Grid is a pair of durations to vary.
type Grid struct {
	// X and Y have the form FLAG=FROM..TO, optionally followed by :COUNT or :STEP,
	// as in "ttl=1s..60s:500ms".
	X, Y string
	// Traces adds the violated property and its depth to each unsafe cell.
	Traces bool
	// OnCell, if set, receives the verdict of each cell that is checked, as
	// [report.MapCell] spells it. Calls do not overlap.
	OnCell func(x, y int, answer string)
}

// Map returns the verdict of a timed plan for every cell of a grid. Where the
// verdict is provably monotone, it checks only the cells near the border.
func Map(ctx context.Context, p *plan.Plan, g Grid) (*report.Map, error) {
	p, err := verdict.ForFigures(p)
	if err != nil {
		return nil, err
	}
	if err := p.RequireExactClients("map"); err != nil {
		return nil, err
	}
	if err := request.RefuseRequirements(&p.Request, "a map"); err != nil {
		return nil, err
	}
	p, err = varying(p, g.X, g.Y)
	if err != nil {
		return nil, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	m, err := limits.Map(ctx, p, limits.Grid(g), plan.EngineLimits(p.Request.Limits).Workers)
	if m != nil {
		m.Limit = cmp.Or(m.Limit, recommend.LimitOfFigures(ctx, p))
	}
	return m, err
}

// varying returns p with the features of some durations that a threshold or a map varies, so that
// each value gets the verdict that a check of it would. A name may be followed by "=" and a range.
func varying(p *plan.Plan, names ...string) (*plan.Plan, error) {
	req := p.Current()
	for _, name := range names {
		name, _, _ = strings.Cut(name, "=")
		d, exists := limits.DurationNamed(p, name)
		if !exists || req.Literal || slices.Contains(p.Target.Facts().Omit, d.Flag) {
			continue
		}
		feature := d.Ann.Implies
		var changed bool
		if req, changed = p.Target.WithFeature(req, feature); changed {
			req.Origins = append(slices.Clip(req.Origins), fmt.Sprintf("varying --%s turns on --%s %s", d.Flag, feature.Flag, feature.Value))
		}
	}
	if len(req.Params) == len(p.Typed.Params) {
		return p, nil
	}
	return verdict.Replan(p, req)
}

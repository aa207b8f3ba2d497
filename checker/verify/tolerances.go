package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/advice/exposure"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/advice/recommend"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/resolve"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
)

// Tolerances finds what the durations of a timed plan survive: the longest pause,
// delay and drift, and each other fault once. Faults that the request lists
// accompany every check. It adds the outage and the failover time. For the request's Pause,
// Delay, work time, Outage and MaxFailover, it recommends settings that keep a margin.
//
// If the config files allow other values, the result is INCOMPLETE, as are those of [Plan.Threshold]
// and [Plan.Map].
func (p *Plan) Tolerances(ctx context.Context) (*report.Tolerances, error) {
	analyse := func(lock *Plan) (*report.Tolerances, error) { return lock.tolerances(ctx) }
	return forFigures(p, analyse)
}

func (p *Plan) tolerances(ctx context.Context) (*report.Tolerances, error) {
	if err := p.RequireExactClients("threshold"); err != nil {
		return nil, err
	}
	if !p.Request.Timed {
		return nil, request.Invalid("timing", "any", errors.New("tolerances need --timing bounded"))
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	// Progress reports show the figures that are known so far.
	survey := limits.NewSurvey(ctx, p.subject())
	survey.OnFigure = func(partial *report.Tolerances) { p.relatives.setKnown(partial.Known()) }
	defer p.relatives.setKnown("")

	tolerances, err := survey.Tolerances()
	if err != nil {
		return nil, err
	}
	if err := availability.AddFigures(ctx, p.subject(), tolerances); err != nil {
		return nil, err
	}
	undecided, err := p.holdToRequirements(ctx, tolerances)
	if err != nil {
		return nil, err
	}
	if err := recommend.Add(ctx, p.subject(), survey, tolerances); err != nil {
		return nil, err
	}
	tolerances.Limit = cmp.Or(tolerances.Limit, undecided)
	if !tolerances.Unsafe {
		tolerances.Limit = cmp.Or(tolerances.Limit, p.limitOfFigures(ctx))
	}
	return tolerances, nil
}

// holdToRequirements runs the check of whatever the user requires, so that threshold agrees with the command
// check. It sets t.Missed, and returns why that check is INCOMPLETE, or nil.
func (p *Plan) holdToRequirements(ctx context.Context, t *report.Tolerances) (*checker.Limit, error) {
	if !recommend.IsAsked(p.subject()) {
		return nil, nil
	}
	req := p.current()
	switch {
	case request.HasSizedFault(&req):
	case req.HasRequirements() && cmp.Or(req.Faults, "none") == "none": // a check of availability alone
		req.Faults = ""
		req.Timed = false
	default: // the default faults may last any time
		req.Faults = cmp.Or(req.Faults, "none")
	}

	var r *report.Report
	check, err := p.replan(req, sameFaults)
	if err == nil {
		r, err = check.Search(ctx)
	}
	if errors.As(err, new(*request.RequestError)) { // the model cannot answer it, but the figures are still of use
		return report.Undecided(phrase.OneLine(err.Error())), nil
	}
	if err != nil {
		return nil, err
	}

	t.Missed = r.Result.Verdict == checker.Unsafe
	if r.Result.Verdict != checker.Incomplete {
		return nil, nil
	}
	return cmp.Or(r.Result.Limit, report.Undecided("the check of your requirements did not finish")), nil
}

// limitOfFigures says why the safe figures of an analysis prove nothing about the user's lock, or returns nil.
func (p *Plan) limitOfFigures(ctx context.Context) *checker.Limit {
	gaps := slices.Concat(p.Request.Gaps, caveat.ModelGap(ctx, p.config(), nil), caveat.GapsOfFigures(ctx, p.config()))
	if len(gaps) == 0 || p.Request.Trusts == request.TrustRequest {
		return nil
	}
	return report.Undecided(report.GapText(gaps))
}

// AdvisedTolerances is [Plan.Tolerances] with the harm of each fault that is unsafe, and the
// repair that a check with the same flags gives.
func (p *Plan) AdvisedTolerances(ctx context.Context) (*report.Tolerances, error) {
	analyse := func(lock *Plan) (*report.Tolerances, error) { return lock.advisedTolerances(ctx) }
	return forFigures(p, analyse)
}

func (p *Plan) advisedTolerances(ctx context.Context) (*report.Tolerances, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	// Tolerances are always timed, but a check with the same flags may not be.
	checkIsTimed := request.HasSizedFault(&p.Request) || p.Target.TimedByDefault()
	check, checkErr := p.with(subject.Change{Untimed: !checkIsTimed})

	var tolerances *report.Tolerances
	var repairs *report.Exposure
	var tolerancesErr, repairsErr error
	findTolerances := func() { tolerances, tolerancesErr = p.tolerancesWithHarms(ctx) }
	findRepairs := func() {
		if checkErr != nil { // the model has only a timed meaning
			return
		}
		query := exposure.Query{Kinds: noKinds(), RepairOf: new(check.subject())}
		repairs, repairsErr = exposure.Survey(probe.WithBudget(ctx, surveyWork), check.subject(), query)
	}
	subject.Together(p.config(), findTolerances, findRepairs)
	if err := cmp.Or(tolerancesErr, repairsErr); err != nil {
		return nil, err
	}

	harms := tolerances.Exposure
	if repairs != nil && harms != nil {
		repairs.Faults = harms.Faults
		repairs.Reading = harms.Reading
	}
	tolerances.Exposure = cmp.Or(repairs, harms)
	return tolerances, nil
}

// tolerancesWithHarms is [Plan.Tolerances] with an Exposure that says what each unsafe fault does.
// A lock that is unsafe without any further fault gets none.
func (p *Plan) tolerancesWithHarms(ctx context.Context) (*report.Tolerances, error) {
	tolerances, err := p.tolerances(ctx)
	if err != nil || tolerances.Unsafe {
		return tolerances, err
	}

	// As for the figures, the faults that the user lists accompany each check, but the defaults do not.
	listsFaults := p.Request.Faults != ""
	lock := p.subject()
	if !listsFaults {
		lock = withoutFaults(lock)
	}
	query := exposure.Query{Kinds: tolerances.UnsafeKinds(), Beside: listsFaults, Reading: true, Spared: tolerances.Survived}
	tolerances.Exposure, err = exposure.Survey(probe.WithBudget(ctx, surveyWork), lock, query)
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
func (p *Plan) Threshold(ctx context.Context, r Range) (*report.Threshold, error) {
	analyse := func(lock *Plan) (*report.Threshold, error) { return lock.threshold(ctx, r) }
	return forFigures(p, analyse)
}

func (p *Plan) threshold(ctx context.Context, r Range) (*report.Threshold, error) {
	if err := p.RequireExactClients("threshold"); err != nil {
		return nil, err
	}
	if err := resolve.RefuseRequirements(&p.Request, "--vary"); err != nil {
		return nil, err
	}
	p, err := p.varying(r.Flag)
	if err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	t, err := limits.Threshold(ctx, p.subject(), limits.Range(r))
	if t != nil {
		p.suggestCommand(t.Single)
		t.Limit = cmp.Or(t.Limit, p.limitOfFigures(ctx))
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
func (p *Plan) Map(ctx context.Context, g Grid) (*report.Map, error) {
	analyse := func(lock *Plan) (*report.Map, error) { return lock.mapGrid(ctx, g) }
	return forFigures(p, analyse)
}

func (p *Plan) mapGrid(ctx context.Context, g Grid) (*report.Map, error) {
	if err := p.RequireExactClients("map"); err != nil {
		return nil, err
	}
	if err := resolve.RefuseRequirements(&p.Request, "a map"); err != nil {
		return nil, err
	}
	p, err := p.varying(g.X, g.Y)
	if err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	m, err := limits.Map(ctx, p.subject(), limits.Grid(g), engineLimits(p.Request.Limits).Workers)
	if m != nil {
		m.Limit = cmp.Or(m.Limit, p.limitOfFigures(ctx))
	}
	return m, err
}

// varying returns p with the features of some durations that a threshold or a map varies, so that
// each value gets the verdict that a check of it would. A name may be followed by "=" and a range.
func (p *Plan) varying(names ...string) (*Plan, error) {
	req := p.current()
	for _, name := range names {
		name, _, _ = strings.Cut(name, "=")
		d, exists := limits.DurationNamed(p.subject(), name)
		if !exists || req.Literal || slices.Contains(p.Target.entry().Omit, d.Flag) {
			continue
		}
		feature := d.Ann.Implies
		if _, isOpen := resolve.OpenFeature(p.Target.lock(), &req, feature); isOpen {
			req.Params = subject.Merged(req.Params, map[string]string{feature.Flag: feature.Value})
			req.Origins = append(slices.Clip(req.Origins), fmt.Sprintf("varying --%s turns on --%s %s", d.Flag, feature.Flag, feature.Value))
		}
	}
	if len(req.Params) == len(p.meaning.Typed.Params) {
		return p, nil
	}
	return p.replan(req, sameFaults)
}

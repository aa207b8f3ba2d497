package verify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/exposure"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/recommend"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/repair"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
)

// ReadingJob finds out whether a job that reads and then writes can lose an update after a long
// pause or a fault that spares a blind write, and which flags prevent that. It returns nil if
// the lock protects no data.
func (p *Plan) ReadingJob(ctx context.Context) (*report.ReadingJob, error) {
	e, err := exposure.Survey(ctx, p.subject(), exposure.Query{Thorough: true})
	if e == nil || err != nil {
		return nil, err
	}
	q := exposure.Query{Kinds: []string{}, Reading: true, Thorough: true}
	for _, f := range e.Faults {
		if f.Spares() || f.Kind == "pause" {
			q.Spared = append(q.Spared, f.Kind)
		}
	}
	e, err = exposure.Survey(ctx, withoutFaults(p.subject()), q)
	return e.Reading, err
}

// An Advisor gives what the rows of a table of faults need beside their own results. One row is
// often another with its repair, so the rows share their searches. It is safe for concurrent use.
type Advisor struct{ answers sync.Map }

// Advise says what a pause and the spared kinds of fault do to a job that reads first, unless spared
// is nil. If repair is not nil, it adds the repairs that a check of that plan gives. It returns nil
// for a plan without properties.
func (a *Advisor) Advise(ctx context.Context, p *Plan, spared []string, repair *Plan) (*report.Exposure, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	sharing := func(p *Plan) subject.Check {
		q := *p
		q.answers = &a.answers
		return q.subject()
	}
	q := exposure.Query{Kinds: []string{}, Reading: spared != nil, Spared: append([]string{"pause"}, spared...)}
	if repair != nil {
		q.RepairOf = new(sharing(repair))
	}
	return exposure.Survey(probe.WithBudget(ctx, surveyWork), withoutFaults(sharing(p)), q)
}

// withoutFaults returns c with no faults of its own, unless one of its properties needs them.
func withoutFaults(c subject.Check) subject.Check {
	if q, err := c.With(subject.WithFaults(c.Config, "none")); err == nil && len(q.Properties) > 0 {
		return q
	}
	return c
}

// Example returns a run that illustrates the SAFE result r, as a property of kind
// [report.Example], or nil if it finds none. It prefers the race that breaks the
// protocol without its safeguard, and falls back on a shortest run to a cover. It
// sets r.Timers for a timed run.
func (p *Plan) Example(ctx context.Context, r *report.Report) (*checker.PropertyResult, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	p = p.PlanOf(r)
	q, err := advice.Example(ctx, p.subject(), r, p.scheduledExample)
	if q != nil {
		p.offerTimers(r, q.Trace)
	}
	return q, err
}

// Explain checks a plan, finds the minimal sets of faults that make it
// unsafe and, if it is unsafe, the minimal sets of repairs. It considers the
// request's faults, or all of the model's if the request leaves Faults empty.
//
// The timeout covers all searches together; the other limits apply to each. The
// Command of each fault set's report holds only the flags to append to the
// caller's command.
func (p *Plan) Explain(ctx context.Context) (*report.Explanation, error) {
	if err := refuseRequirements(&p.Request, "explain"); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	p, verdict, err := p.checkToExplain(ctx)
	if err != nil {
		return nil, err
	}
	var kinds []string
	if p.Request.Faults != "" {
		kinds = []string{}
		for _, f := range p.Settings.Faults {
			kinds = append(kinds, f.Kind)
		}
	}
	table := p
	if timed, _ := p.AsTimed(); timed != nil { // the user gave durations, and wants to know what they withstand
		table = timed
	}
	e := &report.Explanation{Report: verdict}
	var effects *report.Exposure
	var repairErr, tableErr error
	subject.Together(p.config(), func() { e.Sets, err = advice.FaultSets(ctx, p.subject()) }, func() {
		q := exposure.Query{Kinds: kinds, Reading: true, RepairOf: new(table.subject()), Thorough: true}
		if violation := e.Report.Violation(); violation != nil {
			q.Repairs = repair.New(p.subject(), violation, repair.Thorough)
			e.Repairs, repairErr = q.Repairs.Minimal(ctx, e.Report)
		}
		effects, tableErr = exposure.Survey(ctx, table.subject(), q)
	})
	if err = cmp.Or(err, repairErr, tableErr); err != nil {
		return nil, err
	}
	if p.durationNeed() != report.NotNeeded && (verdict.DurationsUndecided || verdict.Result.Verdict == checker.Incomplete) {
		withdrawSafeSets(e.Sets, verdict.Result.Limit)
	}
	if table.Request.Timed && (kinds == nil || slices.Contains(kinds, "delay")) {
		caveat.NoteDelayLimit(table.config(), e.Report)
	}
	if e.Report.Renewal, e.Report.Exposure = caveat.Renewal(table.config()), effects; p.Target.Entry != nil {
		return e, nil
	}
	for _, q := range slices.Compact([]*Plan{p, table}) {
		if kinds == nil { // every fault was tried
			if q, err = q.with(subject.Change{Faults: "all"}); err != nil {
				return nil, err
			}
		}
		caveat.AddWarnings(ctx, q.config(), e.Report)
	}
	return e, nil
}

// checkToExplain decides every property. If the durations overturn the result, it is they that need
// explaining, so it returns the timed plan and its report.
func (p *Plan) checkToExplain(ctx context.Context) (*Plan, *report.Report, error) {
	l := p.Request.Limits
	l.First, l.Quick, l.Selected = false, false, false
	l.RunDir, l.Resume = "", false
	r, err := p.checkWithin(ctx, l, true)
	if err != nil {
		return nil, nil, err
	}
	if timed := p.PlanOf(r); timed != p {
		return timed.checkToExplain(ctx)
	}
	return p, r, nil
}

// withdrawSafeSets makes the safe sets of faults undecided. They were found without the durations.
func withdrawSafeSets(sets *report.FaultSets, why *checker.Limit) {
	sets.Open = append(sets.Open, sets.Safe...)
	sets.Safe = nil
	sets.Limit = cmp.Or(sets.Limit, why)
	for i := range sets.Minimal {
		sets.Minimal[i].Proved = false
	}
}

// Tolerances finds what the durations of a timed plan survive: the longest pause,
// delay and drift, and each other fault once. Faults that the request lists
// accompany every check. It adds the outage and the failover time. For the request's Pause,
// Delay, work time, Outage and MaxFailover, it recommends settings that keep a margin.
func (p *Plan) Tolerances(ctx context.Context) (*report.Tolerances, error) {
	if !p.Request.Timed {
		return nil, &RequestError{"timing", "any", errors.New("tolerances need --timing bounded")}
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	survey := limits.NewSurvey(ctx, p.subject())
	survey.OnFigure = func(t *report.Tolerances) { p.relatives.setKnown(t.Known()) }
	defer p.relatives.setKnown("")
	t, err := survey.Tolerances()
	if err != nil {
		return nil, err
	}
	if err := availability.AddFigures(ctx, p.subject(), t); err != nil {
		return nil, err
	}
	return t, recommend.Add(ctx, p.subject(), survey, t)
}

// AdvisedTolerances is [Plan.Tolerances] with the harm of each fault that is unsafe, and the
// repair that a check with the same flags gives.
func (p *Plan) AdvisedTolerances(ctx context.Context) (t *report.Tolerances, err error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	check, checkErr := p.with(subject.Change{Untimed: p.Request.Pause+p.Request.Delay == "" && !p.Target.TimedByDefault()})
	var harms, repairs *report.Exposure
	var repairErr error
	subject.Together(p.config(), func() {
		if t, err = p.Tolerances(ctx); err != nil || t.Unsafe {
			return
		}
		q := exposure.Query{Kinds: t.UnsafeKinds(), Beside: p.Request.Faults != "", Reading: true, Spared: t.Survived}
		lock := p.subject()
		if !q.Beside {
			lock = withoutFaults(lock)
		}
		harms, err = exposure.Survey(probe.WithBudget(ctx, surveyWork), lock, q)
	}, func() {
		if checkErr == nil { // otherwise the model has only a timed meaning
			repairs, repairErr = exposure.Survey(probe.WithBudget(ctx, surveyWork), check.subject(), exposure.Query{Kinds: []string{}, RepairOf: new(check.subject())})
		}
	})
	if err = cmp.Or(err, repairErr); err != nil {
		return nil, err
	}
	if t.Exposure = cmp.Or(repairs, harms); harms != nil {
		t.Exposure.Faults, t.Exposure.Reading = harms.Faults, harms.Reading
	}
	return t, nil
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
	if err := refuseRequirements(&p.Request, "--vary"); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	t, err := limits.Threshold(ctx, p.subject(), limits.Range(r))
	if t != nil {
		p.suggestCommand(t.Single)
	}
	return t, asRequestError(err)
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
	if err := refuseRequirements(&p.Request, "a map"); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	m, err := limits.Map(ctx, p.subject(), limits.Grid(g), p.options(p.Request.Limits).Workers)
	return m, asRequestError(err)
}

func asRequestError(err error) error {
	if e, ok := errors.AsType[*limits.InputError](err); ok {
		return (*RequestError)(e)
	}
	return err
}

// suggestCommand gives the limit for a single fault, which may be nil, the command that
// checks such a fault.
func (p *Plan) suggestCommand(l *report.FaultLimit) {
	if l == nil || l.Undecided || l.Command != "" {
		return
	}
	req := Request{Variant: p.Request.Variant, Params: subject.Merged(p.Request.Params, nil), Properties: p.Request.Properties, Invariants: p.Request.Invariants}
	req.Params[l.Fault] = cmp.Or(req.Params[l.Flag], l.FirstUnsafe, l.LastSafe)
	delete(req.Params, l.Flag)
	l.Command = req.Command(cmp.Or(p.Target.Argument, p.Target.Name))
}

// UnusedFlags returns the parameters and durations that provably cannot affect
// the check, whether or not the request sets them. A duration counts as used if
// a timed check would use it.
func (p *Plan) UnusedFlags() []string { return relevance.UnusedFlags(p.config()) }

// FlagWarnings returns a message for each requested parameter, duration and
// fault that has no effect, with the flags that would give it one. A parameter
// that is set to its default gets no warning.
func (p *Plan) FlagWarnings() []string { return relevance.FlagWarnings(p.config()) }

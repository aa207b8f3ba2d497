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
	"lockcheck/checker/internal/advice/recommend"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// Details selects the parts of a report that only some formats show.
type Details struct {
	Repairs  bool // and all other advice: what other faults do, and the limits for the work and for a single fault
	Branches bool
}

// Complete adds to a report of [Plan.Check] what follows the verdict: the margin,
// the selected details and, after an untimed UNSAFE for which durations were
// given or of a user's model with timers, the timed result.
func (p *Plan) Complete(ctx context.Context, r *report.Report, d Details) error {
	if r.Model.SHA256 == p.checksum() { // and not that of a loop
		p = p.searcher(r.Result)
	}
	return p.complete(ctx, r, d, d.Repairs)
}

func (p *Plan) complete(ctx context.Context, r *report.Report, d Details, otherFaults bool) error {
	err := p.AddMargin(ctx, r)
	if err == nil && d.Repairs {
		err = p.addAdvice(ctx, r, otherFaults)
	}
	if err == nil && d.Branches {
		err = p.AddBranches(r)
	}
	if err == nil && r.Result.Verdict == checker.Unsafe && p.PlanOf(r) == p {
		err = p.addTimedResult(ctx, r, d)
	}
	if err == nil && d.Repairs {
		err = p.extend(ctx, r, limits.AddSingleLimit)
		p.suggestCommand(r.Single)
	}
	return err
}

// addAdvice runs the analyses side by side. They set different fields of the report.
func (p *Plan) addAdvice(ctx context.Context, r *report.Report, otherFaults bool) error {
	if p.PlanOf(r) == p {
		r.Renewal = caveat.Renewal(p.config())
	}
	var exposureErr, repairErr error
	workErr := p.extend(ctx, r, limits.AddWorkLimit)
	subject.Together(p.config(), func() {
		if otherFaults {
			exposureErr = p.extend(ctx, r, exposure.Add)
		}
	}, func() { repairErr = p.AddRepairs(ctx, r) })
	return cmp.Or(workErr, repairErr, exposureErr)
}

func (p *Plan) addTimedResult(ctx context.Context, r *report.Report, d Details) error {
	timed, err := p.timedAfter(r)
	if timed != nil {
		r.Bounded, err = timed.Check(ctx)
	}
	switch {
	case r.Bounded != nil:
		return timed.complete(ctx, r.Bounded, d, false)
	case err != nil && !errors.As(err, new(*checker.InternalError)): // the untimed verdict stands
		r.Notes = append(r.Notes, "not checked with the durations: "+phrase.OneLine(err.Error()))
		return nil
	}
	return err
}

// extend runs an analysis that adds to a report, within the request's timeout.
func (p *Plan) extend(ctx context.Context, r *report.Report, add func(context.Context, subject.Check, *report.Report) error) error {
	if p.PlanOf(r) != p { // margins and repairs are about safety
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
	err := p.extend(ctx, r, limits.AddMargin)
	if r.Margin != nil && r.Margin.FirstUnsafe == "" && r.CaveatList.HidesRuns() {
		r.Margin = nil
	}
	if r.Margin != nil { // its sentence names the lease
		r.Renewal = caveat.Renewal(p.config())
	}
	return err
}

// AddRepairs checks again without faults, without each flag that may have caused
// the violation, and with each repair that the model or the catalogue declares.
// It sets r.Remedies and r.Counterfactual. Each search
// has a small state budget; [Plan.Explain] decides what that leaves open. It
// does nothing if r has no counterexample, or for a proof.
func (p *Plan) AddRepairs(ctx context.Context, r *report.Report) error {
	return p.extend(ctx, r, advice.AddRepairs)
}

// ReadingJob finds out whether a job that reads and then writes can lose an update after a long
// pause or a fault that spares a blind write, and which flags prevent that. It returns nil if
// the lock protects no data.
func (p *Plan) ReadingJob(ctx context.Context) (*report.ReadingJob, error) {
	e, err := exposure.Survey(ctx, p.subject(), exposure.Query{Reading: true, Thorough: true})
	return cmp.Or(e, &report.Exposure{}).Reading, err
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
	q := exposure.Query{Kinds: []string{}, Reading: spared != nil, Spared: spared}
	if repair != nil {
		q.RepairOf = new(sharing(repair))
	}
	return exposure.Survey(ctx, sharing(p), q)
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
	if p.rechecks() { // durations may overturn a SAFE, and then need explaining
		if r, err := p.Search(ctx); err == nil {
			p = p.PlanOf(r)
		}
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
	var e *report.Explanation
	var effects *report.Exposure
	var err, tableErr error
	subject.Together(p.config(), func() { e, err = advice.Explain(ctx, p.subject()) }, func() {
		effects, tableErr = exposure.Survey(ctx, table.subject(), exposure.Query{Kinds: kinds, Reading: true, RepairOf: new(table.subject()), Thorough: true})
	})
	if err = cmp.Or(err, tableErr); err != nil {
		return nil, err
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
		harms, err = exposure.Survey(ctx, p.subject(), q)
	}, func() {
		if checkErr == nil { // otherwise the model has only a timed meaning
			repairs, repairErr = exposure.Survey(ctx, check.subject(), exposure.Query{Kinds: []string{}, RepairOf: new(check.subject())})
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

package verify

import (
	"cmp"
	"context"
	"errors"
	"math/big"
	"slices"
	"strconv"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// loopZones bounds each check of a loop. Only thousands of retries within a lease reach it.
const loopZones = 5_000

var loopTargets sync.Map // file name to *Target, so that each is parsed once

func loopTarget(file string) *Target {
	t, _ := loopTargets.LoadOrStore(file, FromFS(specs.Loops(), file))
	return t.(*Target)
}

// with returns a plan for p's target, with the request changed. All derived checks are
// made here.
func (p *Plan) with(c subject.Change) (*Plan, error) {
	t, req := p.Target, p.Request
	if c.Loop != "" {
		loop := Request{Params: c.Durations, Faults: c.Faults, Properties: c.Properties, Timed: true, Limits: req.Limits, Progress: req.Progress}
		loop.MaxStates = cmp.Or(loop.MaxStates, loopZones)
		return loopTarget(c.Loop).Plan(loop)
	}
	if c.Options != nil {
		changed, err := t.Resolve(Request{Params: c.Options, LoopOptions: req.LoopOptions})
		if err != nil {
			return nil, err
		}
		req.Params, req.LoopOptions = subject.Merged(req.Params, changed.Params), changed.LoopOptions
	} else { // only other settings are held to the requirements
		req.Outage, req.OutageKind, req.MaxFailover = "", "", ""
	}
	if c.Timed || c.Untimed {
		req.Timed, req.Pause, req.Delay, req.Deadlock = c.Timed, "", "", nil
		req.Untimed = c.Untimed && t.TimedByDefault()
		req.Limits = Limits{MaxStates: req.MaxStates, MaxDepth: req.MaxDepth, Memory: req.Memory, Timeout: req.Timeout}
	}
	if c.Safety && req.Fair {
		req.Properties = nil
	}
	if c.Safety {
		req.Prove, req.Fair = false, false
	}
	if c.Properties != nil || c.Cover != "" {
		req.Properties, req.Invariants, req.Cover = c.Properties, nil, c.Cover
	}
	if c.Params != nil {
		req.Variant, req.Params = "", subject.Merged(subject.Merged(p.variantParams(), req.Params), c.Params)
	}
	if c.Force && t.Entry != nil {
		t = &Target{Name: t.Name, Fsys: t.Fsys, File: t.File, Dir: t.Dir, Entry: new(*t.Entry)}
		t.Entry.Params = subject.Merged(t.Entry.Params, c.Params)
	}
	req.Faults, req.Params = cmp.Or(c.Faults, req.Faults), subject.Merged(req.Params, c.Durations)
	if c.DefaultDurations && p.used == nil { // otherwise some of them shape the untimed model
		for _, d := range p.Settings.Durations {
			delete(req.Params, d.Flag)
		}
	}
	if err := validate(&req); err != nil {
		return nil, err
	}
	if c.Extend != nil || c.Edit != nil {
		return t.newPlan(req, c)
	}
	q := &Plan{Target: t, Request: req, task: c.Task, relatives: p.relatives, answers: p.answers, probe: c.Probe, advisory: c.Advisory}
	err := q.configure(c, (*Plan).adoptRelative)
	q.varies = (c.Faults != "" || p.varies) && (c.Probe || !slices.ContainsFunc(q.Settings.Faults, hasBudget))
	if p.asked.MaxStates != p.Request.MaxStates { // a front end's own limit is no part of a command to copy
		q.asked.MaxStates = p.asked.MaxStates
	}
	return q, err
}

// withSettings returns a copy of p that shares its model and compiled system.
func (p *Plan) withSettings(s murphi.Settings, params map[string]string) *Plan {
	q := *p
	q.graph = nil // it is not safe for concurrent use
	q.Settings, q.Request.Params, q.asked.Params = s, params, params
	return &q
}

// config describes the plan to the packages that analyse it.
func (p *Plan) config() *subject.Config {
	t, req := p.Target, &p.Request
	c := &subject.Config{
		Name: t.Name, Fsys: t.Fsys, File: t.File, Library: t.Entry != nil, Entry: t.entry(), Cache: cmp.Or(p.answers, &t.answers),
		Model: p.Model, Settings: p.Settings, Defaults: p.defaults, Properties: p.Properties, Immune: p.inapplicable,
		Deadlock: p.Deadlock, Ranks: p.Ranks,
		Asked: *req, Variant: p.variantParams(), Used: p.used, Implied: p.implied, Progress: p.showProgress(),
	}
	if p.Warnings != nil {
		c.Warnings = p.Warnings.Diagnostics
	}
	return c
}

func (p *Plan) subject() subject.Check { return subject.Check{Config: p.config(), Runner: runner{p}} }

// runner implements [subject.Runner].
type runner struct{ *Plan }

func planOf(c subject.Check) *Plan { return c.Runner.(runner).Plan }

func (r runner) With(c subject.Change) (subject.Check, error) {
	q, err := r.with(c)
	if e, ok := errors.AsType[*ModelError](err); ok {
		err = subject.InvalidModel(err, e.Diagnostics)
	}
	if err != nil {
		return subject.Check{}, err
	}
	return q.subject(), nil
}

func (r runner) WithDurations(values map[string]*big.Rat) (subject.Check, error) {
	s, err := r.Settings.WithDurations(r.Model, values)
	params := subject.Merged(r.Request.Params, nil)
	for _, d := range s.Durations {
		if values[d.Flag] != nil {
			params[d.Flag] = d.Text
		}
	}
	return r.withSettings(s, params).subject(), err
}

func (r runner) Search(ctx context.Context, e subject.Effort) (*checker.Result, error) {
	l := r.Request.Limits
	if e.States > 0 {
		l = Limits{MaxStates: e.States, Workers: l.Workers, Memory: l.Memory, InMemory: l.InMemory}
	}
	l.First, l.Quick, l.Selected, l.RunDir, l.Resume = e.First, e.Quick, false, "", false
	l.Headline = l.Headline || e.Headline
	r.noTraces, r.sliced = e.NoTraces, e.Sliced
	defer func() { r.noTraces, r.sliced = false, false }()
	res, err := r.search(ctx, l)
	if err != nil || !e.NoTraces { // a trace must belong to the plan's own model
		return res, err
	}
	if e.States > 0 {
		return r.answer(ctx, res, l, adviceSteps())
	}
	return r.answer(ctx, res, l, verdictSteps())
}

// answer decides a search for advice as a check would. Otherwise the durations could overturn the
// command that the advice prints.
func (r runner) answer(ctx context.Context, own *checker.Result, l Limits, steps []step) (*checker.Result, error) {
	need := r.durationNeed()
	if r.skipsDefaults() {
		need = report.NotNeeded
	}
	evidence, err := r.inquire(ctx, need, own, l, steps)
	if err != nil {
		return nil, err
	}

	res, _ := report.Decide(evidence)
	res.Rules = own.Rules // callers number them by the plan's model
	for _, f := range evidence.Further {
		res.Zones = max(res.Zones, f.Result.Zones) // they count as work
	}
	return res, nil
}

func (r runner) skipsDefaults() bool { return r.advisory && r.defaultsAreMinor() }

// Key keeps an answer that skips the durations apart from one that does not.
func (r runner) Key() string { return r.Plan.Key() + strconv.FormatBool(r.skipsDefaults()) }

func (r runner) Graph(progress func(checker.Progress)) (*timed.Graph, error) {
	opt := r.options(Limits{MaxStates: r.Request.MaxStates, MaxDepth: r.Request.MaxDepth, Memory: r.Request.Memory, Workers: r.Request.Workers})
	opt.Progress, opt.Strict = progress, false
	if g := r.graph; g != nil { // the margin needs most states of the verdict again
		r.graph = nil
		g.Reconfigure(opt)
		return g, nil
	}
	return r.newGraph(opt)
}

func (r runner) Report(res *checker.Result) *report.Report {
	if res != nil {
		return r.reportOf(context.Background(), res)
	}
	about := r.Plan.Report()
	about.Command = r.command()
	return about
}

func (r runner) Command(purpose subject.Purpose) string {
	req := r.asked
	implied := req.HasRequirements() && len(req.Properties)+len(req.Invariants) == 0
	if purpose == subject.Requirements && req.Faults == "" && subject.SingleFaults(&req) == nil && !implied {
		req.Faults = "none" // as in the recommendation; check would add its default faults
	}
	if purpose == subject.Figures && !req.Timed { // threshold is timed, so they would mean something else
		req.Faults, req.Properties, req.Invariants, req.Fair, req.Deadlock = "", nil, nil, false, nil
	}
	req.Limits, req.Timed = Limits{}, purpose == subject.Requirements && req.Faults != ""
	return req.Command(cmp.Or(r.Target.Argument, r.Target.Name))
}

func (r runner) CommandWith(params map[string]string, properties ...string) string {
	req := r.asked
	if properties != nil {
		req.Properties, req.Invariants = properties, nil
	}
	req.Outage, req.OutageKind, req.MaxFailover = "", "", "" // a repair is about safety
	req.Limits = Limits{}                                    // advice has limits of its own
	if r.implied {                                           // without the requirements, nothing would imply these
		req.Timed, req.Faults, req.Deadlock = true, "none", nil
	}
	req.NoFencing = req.NoFencing && params[r.Target.FlagOf("guard")] == ""
	req.Variant, req.Params = "", subject.Merged(subject.Merged(r.variantParams(), req.Params), params)
	for kind, length := range map[string]*string{"pause": &req.Pause, "delay": &req.Delay} { // these stand for their durations
		if *length == "" {
			continue
		}
		flag := subject.BoundFlag(r.Model, kind)
		*length = cmp.Or(req.Params[flag], *length)
		delete(req.Params, flag)
	}
	return req.Command(cmp.Or(r.Target.Argument, r.Target.Name))
}

func (r runner) Skips(property string, faults []murphi.FaultBudget) bool {
	q := r.withSettings(r.Settings, r.Request.Params)
	q.Settings.Faults = faults
	return q.selectProperties() == nil && slices.ContainsFunc(q.skipped, func(s report.Skipped) bool { return s.Name == property })
}

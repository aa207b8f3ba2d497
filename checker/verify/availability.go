package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/availability"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// Outage requires that the holder keeps the lock through an outage of the store of length d.
func Outage(d time.Duration) Option {
	return func(r *Request) { r.Outage = d.String() }
}

// MaxFailover requires that a waiting client takes over within d of the holder's death.
func MaxFailover(d time.Duration) Option {
	return func(r *Request) { r.MaxFailover = d.String() }
}

// A requirement is a request's Outage or MaxFailover, which a model of a loop decides.
type requirement struct{ flag, value, faults, property string }

func requirements(r *Request) []requirement {
	return slices.DeleteFunc([]requirement{
		{"outage", r.Outage, "outage,hang", availability.KeepsLock}, {"max-failover", r.MaxFailover, "crash", availability.FailsOver},
	}, func(q requirement) bool { return q.value == "" })
}

func productOf(p *Plan) availability.Product {
	return availability.Product{
		Name: p.Target.Name, Entry: p.Target.entry(), Model: p.Model, Settings: p.Settings, Defaults: p.defaults, Options: p.Request.LoopOptions,
	}
}

// validateRequirements rejects a requirement that cannot be decided for p.
func validateRequirements(p *Plan) error {
	for _, q := range requirements(&p.Request) {
		_, _, err := productOf(p).Setups()
		if d, invalid := time.ParseDuration(q.value); invalid != nil || d < 0 || d > 24*time.Hour {
			err = errors.New("want a duration of at most 24h with its unit, such as 30s")
		} else if p.Request.Cover != "" || p.Request.Prove {
			err = errors.New("it cannot be combined with --cover or --prove")
		}
		if err != nil {
			return &RequestError{q.flag, q.value, fmt.Errorf("--%s: %w", q.flag, err)}
		}
	}
	return nil
}

// withoutRequirements returns the plan that checks only safety.
func withoutRequirements(p *Plan) *Plan {
	q := *p
	q.Request.Outage, q.Request.MaxFailover = "", ""
	return &q
}

// PlanOf returns the plan whose model a report of [Plan.Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover.
func (p *Plan) PlanOf(r *report.Report) *Plan {
	if p.loop != nil && p.loop.Target.Checksum() == r.Model.SHA256 {
		return p.loop
	}
	return p
}

// checkRequirements checks each requirement, and safety if the request says anything about
// it. It returns the report with the worst verdict, and adds to it what the others decided.
func checkRequirements(ctx context.Context, p *Plan) (*report.Report, error) {
	req := p.Request
	var plans []*Plan
	var reports []*report.Report
	safety := req.Timed || req.Fair || req.Faults != "" || len(req.Properties)+len(req.Invariants) > 0
	if safety {
		r, err := withoutRequirements(p).Check(ctx)
		if err != nil {
			return nil, err
		}
		plans, reports = append(plans, nil), append(reports, r)
	}
	figures, _, err := availability.Measure(ctx, productOf(p))
	if err != nil {
		return nil, err
	}
	var findings []string
	for _, q := range requirements(&req) {
		loop, r, err := checkLoop(ctx, p, q)
		if err != nil {
			return nil, err
		}
		plans, reports = append(plans, loop), append(reports, r)
		findings = append(findings, finding(q, r.Result.Verdict, figures))
	}
	shown := slices.IndexFunc(reports, func(r *report.Report) bool { return r.Result.Verdict == checker.Unsafe })
	if shown < 0 {
		shown = max(0, slices.IndexFunc(reports, func(r *report.Report) bool { return r.Result.Verdict != checker.Safe }))
	}
	r := reports[shown]
	for _, other := range slices.Concat(reports[:shown], reports[shown+1:]) {
		merge(r, other)
	}
	p.loop, r.Command, r.Requirements = plans[shown], p.command(), findings
	if !safety {
		r.Requirements = append(r.Requirements, "Safety was not checked; add --pause or --faults for that.")
	}
	if p.loop != nil && r.Result.Verdict == checker.Unsafe {
		wanted := Request{Params: req.Params, LoopOptions: req.LoopOptions, Pause: req.Pause, Delay: req.Delay, Outage: req.Outage, MaxFailover: req.MaxFailover}
		r.Notes = append(r.Notes, "to search for settings that meet this: lockcheck threshold "+wanted.Command(p.Target.Name))
	}
	for _, d := range p.Settings.Durations {
		if (d.Flag == "travel" || d.Flag == "drift") && d.Value.Sign() > 0 {
			c := report.Caveat{Kind: report.CaveatIgnored, Text: fmt.Sprintf("The outage and the failover were checked without --%s.", d.Flag)}
			r.CaveatList, r.Caveats = append(r.CaveatList, c), append(r.Caveats, c.Text)
		}
	}
	return r, nil
}

func checkLoop(ctx context.Context, p *Plan, q requirement) (*Plan, *report.Report, error) {
	setup, failover, err := productOf(p).Setups()
	if err != nil {
		return nil, nil, err
	} else if q.property == availability.FailsOver {
		setup = failover
	}
	setup.Params[q.flag] = q.value
	l := p.Request.Limits
	loop, err := FromFS(specs.Loops(), setup.File).Plan(Request{
		Params: setup.Params, Faults: q.faults, Timed: true, Origins: p.Request.Origins,
		Limits: Limits{MaxStates: cmp.Or(l.MaxStates, availability.MaxZones), MaxDepth: l.MaxDepth, Memory: l.Memory},
	})
	if err != nil {
		return nil, nil, err
	}
	r, err := loop.Check(ctx)
	if err != nil {
		return nil, nil, err
	}
	about := p.Report()
	r.Model.Name, r.Model.Title, r.Library = about.Model.Name, about.Model.Title, true
	if r.Skipped = nil; setup.Assumes != "" {
		r.Assumptions = append([]string{setup.Assumes}, r.Assumptions...)
	}
	return loop, r, nil
}

// merge adds to r the properties that hold in another model, and what they assume.
func merge(r, other *report.Report) {
	for _, q := range other.Result.Properties {
		known := slices.ContainsFunc(r.Result.Properties, func(own checker.PropertyResult) bool { return own.Name == q.Name })
		if !known && other.Result.Verdict == checker.Safe {
			r.Result.Properties, r.Meanings[q.Name] = append(r.Result.Properties, q), other.Meanings[q.Name]
		}
	}
	for _, text := range other.Assumptions {
		if !slices.Contains(r.Assumptions, text) {
			r.Assumptions = append(r.Assumptions, text)
		}
	}
}

// finding says whether a requirement is met, and gives the figure.
func finding(q requirement, verdict checker.Verdict, a *report.Availability) string {
	figure := a.FailoverText()
	if q.property == availability.KeepsLock {
		figure = a.OutageText()
	}
	switch verdict {
	case checker.Safe:
		return fmt.Sprintf("--%s %s is met: %s.", q.flag, q.value, figure)
	case checker.Unsafe:
		return fmt.Sprintf("--%s %s is missed: %s.", q.flag, q.value, figure)
	}
	return fmt.Sprintf("--%s %s is undecided.", q.flag, q.value)
}

// withAvailability finds the tolerances of p, and adds the outage, the failover and the
// settings that meet its requirements.
func withAvailability(ctx context.Context, p *Plan, find func(*Plan) (*report.Tolerances, error)) (*report.Tolerances, error) {
	t, err := find(withoutRequirements(p))
	if err != nil {
		return t, err
	}
	var limit *checker.Limit
	t.Availability, limit, err = availability.Measure(ctx, productOf(p))
	t.Limit = cmp.Or(t.Limit, limit)
	req := p.Request
	if err != nil || len(requirements(&req)) == 0 {
		return t, err
	}
	t.Recommendation = &report.Recommendation{Pause: req.Pause, Delay: req.Delay, Outage: req.Outage, MaxFailover: req.MaxFailover}
	found, limit, err := availability.Recommend(ctx, tunable{withoutRequirements(p)}, t.Recommendation)
	if t.Limit = cmp.Or(t.Limit, limit); found != nil {
		confirm := found.(tunable).p.Request
		if confirm.Outage = req.Outage; !t.Recommendation.Conflict {
			confirm.MaxFailover = req.MaxFailover
		}
		confirm.Timed = req.Faults != ""
		t.Recommendation.Command = confirm.Command(p.Target.Name)
	}
	return t, err
}

// tunable implements [availability.Lock].
type tunable struct{ p *Plan }

func (l tunable) Product() availability.Product { return productOf(l.p) }

func (l tunable) With(options map[string]string) (availability.Lock, error) {
	changed, err := l.p.Target.Resolve(Request{Params: options})
	if err != nil {
		return nil, err
	}
	req := l.p.Request
	req.Params = map[string]string{}
	maps.Copy(req.Params, l.p.Request.Params)
	maps.Copy(req.Params, changed.Params)
	p, err := l.p.Target.Plan(req)
	return tunable{p}, err
}

func (l tunable) Check(ctx context.Context, partition bool) (*checker.Result, error) {
	req := l.p.Request
	if req.Faults = cmp.Or(req.Faults, "none"); partition {
		req.Faults, req.Pause, req.Delay = "partition=1", "", ""
	}
	req.First, req.Progress = true, nil
	p, err := l.p.Target.Plan(req)
	if err != nil {
		return nil, err
	}
	return p.search(ctx, req.Limits)
}

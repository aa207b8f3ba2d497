package caveat

import (
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Scope describes what a check covers: the model, its parameters, faults and durations,
// and its assumptions. The report has no result.
func Scope(p *subject.Config, symmetry bool) *report.Report {
	r := &report.Report{
		Model: modelInfo(p), Config: config(p), Product: product(p), Assumptions: modelAssumptions(p),
		Owners: report.OwnersOf(p.Model), Meanings: map[string]report.Meaning{}, Library: p.Library, Backend: p.Entry.Backend,
	}
	for _, k := range p.Model.Head.FaultKinds {
		r.OwnFaults = subject.Merged(r.OwnFaults, map[string]string{k.Name: k.Help})
	}
	r.Config.Symmetry, r.Job, r.Clients = symmetry, job(p), check{p}.clients()
	if text := (check{p}).restriction(); text != "" {
		r.Assumptions = append(r.Assumptions, text)
	}
	for _, v := range p.Model.Vars {
		if v.Role == "queue" {
			r.Queue = v.Name
		}
	}
	for _, q := range murphi.Properties(p.Model, p.Settings) {
		r.Meanings[q.Name] = report.Meaning{Says: q.Means, Broken: q.Violation, Expression: q.Rule.Ann.Means == ""}
	}
	return r
}

func job(p *subject.Config) *report.Job {
	if !p.Asked.Timed || p.JobTime() == nil {
		return nil
	}
	work, _ := p.Duration("work")
	j := &report.Job{Time: work.Text, Steps: 1, Flag: work.Flag, Step: work.Text}
	if steps := subject.JobSteps(p.Model); steps > 1 && work.Flag != subject.JobTimeFlag {
		j.Time, j.Steps = murphi.TimeSpan.Text(p.JobTime()), steps
	}
	if lease, ok := p.Duration("lease"); ok && p.JobTime().Cmp(lease.Value) >= 0 {
		if r := Renewal(p); r != nil && r.Every == "" {
			j.Outlasts = lease.Text
		}
	}
	return j
}

func modelInfo(p *subject.Config) report.Model {
	info := report.Model{Name: filepath.Base(p.Name), File: filepath.Base(p.File)}
	if h := p.Model.Head.Protocol; h != nil {
		info.Name, info.Title = h.Name, h.Title
	}
	if e := p.Entry; p.Library {
		info.Name = e.Name
		if e.Title != "" && matchesEntry(p) {
			info.Title = e.Title
		} else if e.Base != "" { // the spec's title may name another product
			name, _, _ := strings.Cut(e.Title, ", ") // the rest may state a parameter that has changed
			info.Title = name + ", modified"
		}
	}
	return info
}

// matchesEntry reports whether the catalogue's title still describes the
// protocol: only numbers, such as that of clients, were changed.
func matchesEntry(p *subject.Config) bool {
	return !slices.ContainsFunc(murphi.Params(p.Model), func(info murphi.ParamInfo) bool {
		return info.Values != nil && p.Settings.Params[info.Flag] != p.DefaultOf(info.Flag)
	})
}

// product lists the product's values that the request did not override.
func product(p *subject.Config) *report.Product {
	e := p.Entry
	if e.Base == "" {
		return nil
	}
	product := &report.Product{Name: e.Name, Protocol: e.Base}
	current := p.Values()
	for _, v := range e.Values() {
		v.Value = current[v.Flag] // the catalogue may hold a formula
		if !p.Given(v.Flag) && p.Variant[v.Flag] == "" && !slices.Contains(e.Omit, v.Flag) {
			product.Values = append(product.Values, report.ProductValue(v))
		}
	}
	return product
}

func config(p *subject.Config) report.Config {
	m := p.Model
	c := report.Config{Ranks: p.Ranks, Invariants: p.Asked.Invariants}
	c.Faults, c.FaultsOff = p.Faults()
	for _, info := range murphi.Params(m) {
		value := p.Settings.Params[info.Flag]
		c.Params = append(c.Params, report.Param{Flag: info.Flag, Value: value, Default: p.Defaults[info.Flag]})
		if info.Flag == "rounds" && value != "0" {
			c.Rounds = value
		}
	}
	c.Minor = relevance.MinorParams(p)
	c.Unbounded = c.Rounds == "" && len(m.Ordinals) > 0 && p.Ranks && constant(m, "token-bound") == 0
	if !p.Asked.Timed {
		if slices.ContainsFunc(m.Consts, func(c *murphi.ConstDecl) bool { return c.Timing }) {
			c.Timing = "any"
		}
		return c
	}
	c.Timing = "bounded"
	directions := p.Settings.Directions(m)
	for i, d := range p.Settings.Durations {
		c.Durations = append(c.Durations, report.Duration{
			Flag: d.Flag, Value: d.Text, Exact: report.ExactDuration(d), Short: report.Approximate(d),
			Default: !p.Given(d.Flag), Idle: directions[i] == murphi.NoEffect,
		})
	}
	return c
}

func modelAssumptions(p *subject.Config) []string {
	head := &p.Model.Head
	if !p.Asked.Timed {
		return slices.Concat(head.Assumes, head.Untimed)
	}
	const overApproximation = "; this over-approximation may cause a false alarm but hides no violation"
	all := append(slices.Clone(head.Assumes), "every step happens within the bounds that the durations set, both ends included")
	for _, f := range p.Settings.Faults {
		switch {
		case f.Kind == "freeze" && faultHasRole(p, f.Kind, "stall"):
			all = append(all, "a client's deadline for noticing a lost lease starts again after a freeze"+overApproximation)
		case faultHasRole(p, f.Kind, "jump"):
			all = append(all, "a clock that jumps may show any time within the total of its jumps"+overApproximation)
		}
	}
	if d, ok := p.Duration("drift"); ok && d.Value.Sign() > 0 {
		all = append(all, "each timer drifts on its own, by up to "+d.Text+", even if two share a clock"+overApproximation)
	}
	return all
}

func faultHasRole(p *subject.Config, kind, role string) bool {
	return slices.ContainsFunc(p.Model.Rules, func(r *syntax.Rule) bool {
		return r.Ann.Fault != nil && r.Ann.Fault.Kind == kind && r.HasRole(role)
	})
}

// renewalFlags are the names that models give to the interval between renewals.
var renewalFlags = []string{"renew", "heartbeat", "heartbeat-period", "heartbeat-interval", "update", "retry-period", "loop-wait"}

// Renewal returns the lease of a check and how often it is renewed. It returns nil if the
// lock has no lease, or the product replaces the given values by others.
func Renewal(p *subject.Config) *report.Renewal {
	used := relevance.UsedDurations(p)
	lease := slices.IndexFunc(used, func(d murphi.DurationSetting) bool { return d.Flag == p.FlagOf("lease") })
	if lease < 0 || len(p.Settings.DurationNotes(p.Model)) > 0 {
		return nil
	}
	r := &report.Renewal{Lease: used[lease].Text, Session: strings.HasPrefix(used[lease].Flag, "session")}
	if i := slices.IndexFunc(used, func(d murphi.DurationSetting) bool { return slices.Contains(renewalFlags, d.Flag) }); i >= 0 {
		r.Every = report.Rounded(used[i])
	}
	return r
}

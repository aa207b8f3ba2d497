package verify

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"path/filepath"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Report describes the model and the request. Its Result is nil.
func (p *Plan) Report() *report.Report {
	r := &report.Report{
		Tool:        Tool,
		Model:       p.modelInfo(),
		Config:      p.config(),
		Product:     p.product(),
		Assumptions: p.assumptions(),
		Owners:      report.OwnersOf(p.Model),
		Meanings:    map[string]report.Meaning{},
		Origins:     p.Request.Origins,
		Skipped:     p.skipped,
		Library:     p.Target.Entry != nil,
	}
	if text := p.caveatCheck().Restriction(); text != "" {
		r.Assumptions = append(r.Assumptions, text)
	}
	for _, v := range p.Model.Vars {
		if v.Role == "queue" {
			r.Queue = v.Name
		}
	}
	for _, q := range murphi.Properties(p.Model, p.Settings) {
		r.Meanings[q.Name] = report.Meaning{Says: q.Means, Broken: q.Violation}
	}
	if p.fairness != nil {
		p.fairness.describe(r)
	}
	return r
}

// ReportOf returns the report for a result of this plan, such as a cached one.
// It sorts the properties of res by severity.
func (p *Plan) ReportOf(res *checker.Result) *report.Report {
	p.sortBySeverity(res)
	r := p.Report()
	r.Result, r.Command = res, p.command()
	if res.Limit != nil && res.Limit.Kind == checker.LimitBudget {
		r.DecideWith = "--property all"
	}
	p.caveatCheck().Apply(r)
	if v := r.Violation(); v != nil && v.CausedBy != "" {
		r.Notes = append(r.Notes, v.Name+" holds without "+v.CausedBy)
	}
	if res.Proof != nil {
		p.describeProof(r)
	}
	if res.Verdict != checker.Safe || p.clamped() == nil { // otherwise they are caveats
		r.Notes = append(r.Notes, p.Settings.DurationNotes(p.Model)...)
	}
	if remark := p.Target.entry().Remark; remark != "" && res.Verdict != checker.Incomplete {
		r.Notes = append(r.Notes, remark)
	}
	return r
}

func (p *Plan) modelInfo() report.Model {
	info := report.Model{Name: filepath.Base(p.Target.Name), File: filepath.Base(p.Target.File), SHA256: p.checksum()}
	if h := p.Model.Head.Protocol; h != nil {
		info.Name, info.Title = h.Name, h.Title
	}
	if e := p.Target.Entry; e != nil {
		info.Name = e.Name
		if e.Title != "" && p.matchesEntry() {
			info.Title = e.Title
		} else if e.Base != "" { // the spec's title may name another product
			info.Title = e.Title + ", modified"
		}
	}
	return info
}

// matchesEntry reports whether the catalogue's title still describes the
// protocol: only numbers, such as that of clients, were changed.
func (p *Plan) matchesEntry() bool {
	return !slices.ContainsFunc(murphi.Params(p.Model), func(info murphi.ParamInfo) bool {
		return info.Values != nil && p.Settings.Params[info.Flag] != p.defaultOf(info.Flag)
	})
}

// defaultOf returns the value that a parameter has unless the request sets it.
func (p *Plan) defaultOf(flag string) string {
	return cmp.Or(p.Target.entry().Params[flag], p.defaults[flag])
}

// values returns every parameter and duration in effect, by flag.
func (p *Plan) values() map[string]string {
	values := maps.Clone(p.Settings.Params)
	for _, d := range p.Settings.Durations {
		values[d.Flag] = d.Text
	}
	return values
}

// product lists the product's values that the request did not override.
func (p *Plan) product() *report.Product {
	e := p.Target.entry()
	if e.Base == "" {
		return nil
	}
	product := &report.Product{Name: e.Name, Protocol: e.Base}
	current := p.values()
	for _, v := range e.Values() {
		v.Value = current[v.Flag] // the catalogue may hold a formula
		if !p.given(v.Flag) && p.variantParams()[v.Flag] == "" && !slices.Contains(e.Omit, v.Flag) {
			product.Values = append(product.Values, report.ProductValue(v))
		}
	}
	return product
}

func (p *Plan) config() report.Config {
	m := p.Model
	c := report.Config{Symmetry: p.Symmetry, Ranks: p.Ranks, Invariants: p.Request.Invariants}
	c.Faults, c.FaultsOff = p.faults()
	for _, info := range murphi.Params(m) {
		value := p.Settings.Params[info.Flag]
		c.Params = append(c.Params, report.Param{Flag: info.Flag, Value: value, Default: p.defaults[info.Flag]})
		if info.Flag == "rounds" && value != "0" {
			c.Rounds = value
		}
	}
	c.Minor = p.minorParams()
	c.Unbounded = c.Rounds == "" && len(m.Ordinals) > 0 && p.Ranks
	if !p.Request.Timed {
		if slices.ContainsFunc(m.Consts, func(c *murphi.ConstDecl) bool { return c.Timing }) {
			c.Timing = "any"
		}
		return c
	}
	c.Timing = "bounded"
	directions := p.Settings.Directions(m)
	for i, d := range p.Settings.Durations {
		c.Durations = append(c.Durations, report.Duration{
			Flag: d.Flag, Value: d.Text, Exact: report.ExactDuration(d),
			Default: !p.given(d.Flag), Idle: directions[i] == murphi.NoEffect,
		})
	}
	return c
}

// faults splits the model's fault kinds into the enabled and the disabled.
func (p *Plan) faults() (on []report.Fault, off []string) {
	for _, kind := range p.Model.FaultKinds() {
		i := slices.IndexFunc(p.Settings.Faults, func(b murphi.FaultBudget) bool { return b.Kind == kind })
		if i < 0 {
			off = append(off, kind)
			continue
		}
		fault := report.Fault{Kind: kind}
		if n := p.Settings.Faults[i].Max; n != murphi.Unbounded {
			fault.Budget = &n
		}
		for _, r := range p.Model.Rules {
			if f := r.Ann.Fault; f != nil && f.Kind == kind {
				fault.Rules = append(fault.Rules, r.Name)
				if f.Per != "" {
					fault.Per = "client"
				}
			}
		}
		on = append(on, fault)
	}
	return on, off
}

func (p *Plan) assumptions() []string {
	head := &p.Model.Head
	if !p.Request.Timed {
		return slices.Concat(head.Assumes, head.Untimed)
	}
	const overApproximation = "; this over-approximation may cause a false alarm but hides no violation"
	all := append(slices.Clone(head.Assumes), "every step happens within the bounds that the durations set, both ends included")
	for _, f := range p.Settings.Faults {
		switch {
		case f.Kind == "freeze" && p.faultHasRole(f.Kind, "stall"):
			all = append(all, "a client's deadline for noticing a lost lease starts again after a freeze"+overApproximation)
		case p.faultHasRole(f.Kind, "jump"):
			all = append(all, "a clock that jumps may show any time within the largest jump"+overApproximation)
		}
	}
	if d, ok := p.duration("drift"); ok && d.Value.Sign() > 0 {
		all = append(all, "each timer drifts on its own, by up to "+d.Text+", even if two share a clock"+overApproximation)
	}
	return all
}

func (p *Plan) faultHasRole(kind, role string) bool {
	return slices.ContainsFunc(p.Model.Rules, func(r *syntax.Rule) bool {
		return r.Ann.Fault != nil && r.Ann.Fault.Kind == kind && r.HasRole(role)
	})
}

// givenDurations returns the duration flags that the request sets.
func (p *Plan) givenDurations() []string {
	var flags []string
	for _, d := range p.Settings.Durations {
		if p.given(d.Flag) {
			flags = append(flags, "--"+d.Flag)
		}
	}
	return flags
}

// checksum identifies the source files of a model.
func checksum(m *murphi.Model) string {
	h := sha256.New()
	for _, s := range m.Sources {
		h.Write(append([]byte(s.Text), 0))
	}
	return hex.EncodeToString(h.Sum(nil))
}

// checksum is that of the target, unless the request adds sources.
func (p *Plan) checksum() string {
	if len(p.Request.Invariants) == 0 {
		return p.Target.Checksum()
	}
	return checksum(p.Model)
}

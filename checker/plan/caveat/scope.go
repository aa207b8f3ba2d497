package caveat

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Scope describes what a check covers: the model, its parameters, faults and durations,
// and its assumptions. The report has no result.
func Scope(p *subject.Config, symmetry bool) *report.Report {
	c := check{p}
	r := &report.Report{
		Model:       modelInfo(p),
		Config:      config(p),
		Product:     product(p),
		Assumptions: modelAssumptions(p),
		Owners:      report.OwnersOf(p.Model),
		Meanings:    map[string]report.Meaning{},
		Library:     p.Library,
		Backend:     p.Entry.Backend,
		Job:         job(p),
		Clients:     c.clients(),
	}
	r.Config.Symmetry = symmetry
	r.ExampleLease = c.exampleLease()
	onlyWrites := p.Settings.Params[p.FlagOf("workload")] == "write"
	r.NeedsFencedReads = onlyWrites && p.Fenced(p.Settings.Params) && p.FencedReads() != nil
	if restriction := c.restriction(); restriction != "" {
		r.Assumptions = append(r.Assumptions, restriction)
	}

	for _, kind := range p.Model.Head.FaultKinds {
		r.OwnFaults = subject.Merged(r.OwnFaults, map[string]string{kind.Name: kind.Help})
	}
	for _, variable := range p.Model.Vars {
		if variable.Role == "queue" {
			r.Queue = variable.Name
		}
	}
	for _, property := range murphi.Properties(p.Model, p.Settings) {
		r.Meanings[property.Name] = report.Meaning{Says: property.Means, Broken: property.Violation, Expression: property.Rule.Ann.Means == "", MinClients: property.Rule.Ann.MinClients}
	}
	return r
}

// exampleLease returns the lease of a timed check if that is only the library's example, or "".
func (c check) exampleLease() string {
	lease, hasLease := c.Duration("lease")
	if !c.Request.Timed || !hasLease || c.Given(lease.Flag) || !c.isExample(lease) || !relevance.Uses(c.Config, lease.Flag) {
		return ""
	}
	return lease.Text
}

// job describes how long the job of a timed check takes, and whether it outlasts a lease that is
// never renewed. It returns nil if the job may take any time.
func job(p *subject.Config) *report.Job {
	if !p.Request.Timed || p.JobTime() == nil {
		return nil
	}
	total := p.JobTime()

	work, _ := p.Duration("work")
	j := &report.Job{Time: work.Text, Steps: 1, Flag: work.Flag, Step: work.Text}
	j.IsDefault = p.Catalogued() && !p.Given(work.Flag)
	steps := subject.JobSteps(p.Model)
	if steps > 1 && work.Flag != request.JobTimeFlag { // the flag bounds each step
		j.Time = murphi.TimeSpan.Text(total)
		j.Steps = steps
	}

	lease, hasLease := p.Duration("lease")
	if hasLease && total.Cmp(lease.Value) >= 0 {
		renewal := Renewal(p)
		if renewal != nil && renewal.Every == "" {
			j.Outlasts = lease.Text
		}
	}
	return j
}

// modelInfo returns the name and title of the checked lock. A library protocol whose parameters
// were changed falls back to the title of its spec. A product does not, because that title may
// name another product.
func modelInfo(p *subject.Config) report.Model {
	info := report.Model{Name: filepath.Base(p.Name), File: filepath.Base(p.File)}
	if protocol := p.Model.Head.Protocol; protocol != nil {
		info.Name = protocol.Name
		info.Title = protocol.Title
	}
	if !p.Library {
		return info
	}

	entry := p.Entry
	info.Name = entry.Name
	switch {
	case entry.Title != "" && matchesEntry(p):
		info.Title = entry.Title
	case entry.Base != "":
		info.Product = cmp.Or(entry.ModifiedTitle, entry.Title)
		info.Title = info.Product + ", modified"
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
	entry := p.Entry
	if entry.Base == "" {
		return nil
	}

	product := &report.Product{Name: entry.Name, Protocol: entry.Base}
	current := maps.Clone(p.Values())
	for _, d := range p.Settings.Durations {
		if rounded := report.Approximate(d); rounded != d.Text {
			current[d.Flag] = rounded
		}
	}
	for _, value := range entry.Values() {
		overridden := p.Given(value.Flag) || p.Variant[value.Flag] != ""
		if !overridden {
			value.Value = current[value.Flag] // the catalogue may hold a formula
			product.Values = append(product.Values, report.ProductValue(value))
		}
	}
	return product
}

// config returns the faults, parameters and durations of a check, as a report lists them.
func config(p *subject.Config) report.Config {
	c := report.Config{Ranks: p.Ranks, Invariants: p.Request.Invariants}
	if !p.Request.HidesDetails {
		c.Minor = relevance.MinorParams(p)
	}
	c.Faults, c.FaultsOff = p.Faults()
	for i, fault := range c.Faults {
		if fault.Kind == subject.ClockJump { // only some jumps have a size
			size, _ := p.DurationOf(relevance.SizeFlag(p, fault.Kind))
			c.Faults[i].Length = size.Text
		}
	}
	c.Changed = changedSettings(p, c.Faults)
	c.Fencing = fencingSetting(p)
	for _, param := range murphi.Params(p.Model) {
		value := p.Settings.Params[param.Flag]
		c.Params = append(c.Params, report.Param{Flag: param.Flag, Value: value, Default: p.Defaults[param.Flag]})
		if param.Flag == "rounds" && value != "0" {
			c.Rounds = value
		}
	}

	// Tokens that are stored only by their order never run out, so clients can acquire forever.
	endlessTokens := len(p.Model.Ordinals) > 0 && p.Ranks && constant(p.Model, "token-bound") == 0
	c.Unbounded = endlessTokens && c.Rounds == ""

	switch {
	case p.Request.Timed:
		c.Timing = "bounded"
		c.Durations = durations(p)
		c.Adjustments = p.Settings.DurationNotes(p.Model)
	case AsksIfTimed(p.Model):
		c.Timing = "any"
	}
	return c
}

// fencingSetting returns the value of [report.Config.Fencing].
func fencingSetting(p *subject.Config) report.ChangedSetting {
	flag := p.FlagOf("guard")
	_, fixed := p.Entry.Fixed(flag)
	chosen := fixed || p.Given(flag) || p.Request.NoFencing || p.Fenced(p.Settings.Params)
	if chosen && !p.Request.GuardByFencing {
		return report.ChangedSetting{}
	}
	if guard := p.TokenGuard(); guard != "" {
		return report.ChangedSetting{Flag: flag, Value: guard}
	}
	return report.ChangedSetting{}
}

// changedSettings returns the value of [report.Config.Changed] for a check with the given faults.
func changedSettings(p *subject.Config, faults []report.Fault) (changed report.ChangedSettings) {
	for _, param := range murphi.Params(p.Model) {
		if value := p.Settings.Params[param.Flag]; value != p.DefaultOf(param.Flag) {
			changed.Params = append(changed.Params, report.ChangedSetting{Flag: param.Flag, Value: value})
		}
	}

	for _, d := range p.Settings.Durations {
		isItsLength := func(f report.Fault) bool { return f.Length != "" && p.Sizes(d.Flag, f.Kind) }
		if p.Given(d.Flag) && !slices.ContainsFunc(faults, isItsLength) {
			changed.Durations = append(changed.Durations, report.ChangedSetting{Flag: d.Flag, Value: p.AsGiven(d)})
		}
	}
	return changed
}

// AsksIfTimed reports whether a model has a constant that tells it whether the check is timed. Its
// guards may then assume, in an untimed check, what the durations would ensure.
func AsksIfTimed(m *syntax.Model) bool {
	return slices.ContainsFunc(m.Consts, func(c *syntax.ConstDecl) bool { return c.Timing })
}

// durations returns the durations of a timed check, as a report lists them.
func durations(p *subject.Config) (all []report.Duration) {
	directions := p.Settings.Directions(p.Model)
	used := relevance.UsedDurations(p)
	for i, d := range p.Settings.Durations {
		all = append(all, report.Duration{
			Flag:    d.Flag,
			Value:   d.Text,
			Exact:   report.ExactDuration(d),
			Short:   report.Approximate(d),
			Default: !p.Given(d.Flag),
			Idle:    directions[i] == murphi.NoEffect,
			Unused:  !slices.ContainsFunc(used, func(u murphi.DurationSetting) bool { return u.Flag == d.Flag }),
			Role:    durationRole(p, d.Flag),
		})
	}
	return all
}

func durationRole(p *subject.Config, flag string) string {
	switch {
	case flag == p.FlagOf("lease"):
		return report.LeaseRole
	case namesRenewal(p, flag):
		return report.RenewalRole
	}
	return ""
}

// modelAssumptions returns the assumptions that the model declares. In a timed check, those about
// timing give way to the durations, and to the ways in which the search over-approximates clocks.
func modelAssumptions(p *subject.Config) []string {
	head := &p.Model.Head
	if !p.Request.Timed {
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

// faultHasRole reports whether a rule for a kind of fault has a role.
func faultHasRole(p *subject.Config, kind, role string) bool {
	return slices.ContainsFunc(p.Model.Rules, func(r *syntax.Rule) bool { return subject.IsFault(r, kind) && r.HasRole(role) })
}

// namesRenewal reports whether a flag sets the interval between renewals. Some of the library's names
// for that may mean anything in a user's model.
func namesRenewal(p *subject.Config, flag string) bool {
	switch flag {
	case "renew", "heartbeat", "heartbeat-period", "heartbeat-interval":
		return true
	case "update", "retry-period", "loop-wait":
		return p.Catalogued()
	}
	return false
}

// Renewal returns the lease of a check and how often it is renewed. It returns nil if the
// lock has no lease, or the product replaces the given values by others.
func Renewal(p *subject.Config) *report.Renewal {
	used := relevance.UsedDurations(p)
	lease := slices.IndexFunc(used, func(d murphi.DurationSetting) bool { return d.Flag == p.FlagOf("lease") })
	if lease < 0 || len(p.Settings.DurationNotes(p.Model)) > 0 {
		return nil
	}

	r := &report.Renewal{Lease: used[lease].Text, Session: strings.HasPrefix(used[lease].Flag, "session")}
	interval := slices.IndexFunc(used, func(d murphi.DurationSetting) bool { return namesRenewal(p, d.Flag) })
	if interval >= 0 {
		r.Every = report.Rounded(used[interval])
	}
	return r
}

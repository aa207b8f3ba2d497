package plan

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// IsFenced reports whether the plan's storage checks fencing tokens.
func (p *Plan) IsFenced() bool { return p.Fenced(p.Settings.Params) }

// Clients returns the number of clients in the plan's model, or 0 if it is unknown.
func (p *Plan) Clients() int {
	if p.Target.ClientsFlag() == "" && subject.VariesClients(p.Model, "") {
		_, fixed := subject.ClientRange(p.Target.Peek(), "")
		return fixed
	}
	n, _ := strconv.Atoi(p.Settings.Params[p.Target.ClientsFlag()])
	return n
}

// RequireExactClients returns an error if the request needs a proof. It is for an analysis, named by
// user, that would otherwise answer for the default number of clients.
func (p *Plan) RequireExactClients(user string) error {
	asked := p.Request.AnyClients
	if asked == "" {
		return nil
	}
	allowed := "the model's own number of clients"
	if flag := p.Target.ClientsFlag(); flag != "" {
		least, most := subject.ClientRange(p.Target.Peek(), flag)
		allowed = fmt.Sprintf("--%s from %d to %d", flag, least, most)
	}
	return request.Invalid("clients", asked, fmt.Errorf("%s: %s needs %s; lockcheck check takes --clients %s", p.Target.Name, user, allowed, asked))
}

// ExceedsDefault reports whether a parameter is a number above the model's default, as --clients 4
// is. Lowering it makes the search smaller.
func (p *Plan) ExceedsDefault(flag string) bool {
	value, valueErr := strconv.Atoi(p.Settings.Params[flag])
	standard, standardErr := strconv.Atoi(p.Defaults[flag])
	return valueErr == nil && standardErr == nil && value > standard
}

// FaultsByLikelihood returns the plan's faults. A pause comes first, because every deployment has those.
func (p *Plan) FaultsByLikelihood() []murphi.FaultBudget {
	byProminence := func(a, b murphi.FaultBudget) int { return words.CompareProminence(a.Kind, b.Kind) }
	faults := slices.SortedStableFunc(slices.Values(p.Settings.Faults), byProminence)
	if i := slices.IndexFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == "pause" }); i > 0 {
		pause := faults[i]
		faults = slices.Insert(slices.Delete(faults, i, i+1), 0, pause)
	}
	return faults
}

// GivesDurations reports whether an untimed request sets durations that a timed check could use. Its
// SAFE must then hold with those durations too.
func (p *Plan) GivesDurations() bool {
	req := &p.Request
	given := func(d murphi.DurationSetting) bool { return req.Params[d.Flag] != "" }
	return !req.Timed && !req.Fair && slices.ContainsFunc(p.Settings.Durations, given)
}

// DurationNeed says how far the plan's verdict depends on durations that its own search ignores.
func (p *Plan) DurationNeed() report.Need {
	switch {
	case p.Request.Cover != "":
		return report.NotNeeded
	case p.GivesDurations():
		return report.Required
	case p.Target.IgnoresOwnTimers(&p.Request):
		return report.BestEffort
	}
	return report.NotNeeded
}

// Coverage says for which durations the properties that hold in the plan's untimed check hold too.
// r is the report of that check, or nil to ask before the search.
func (p *Plan) Coverage(r *report.Report) report.Coverage { return caveat.Coverage(&p.Config, r) }

// UsesUntimed reports whether a duration affects the plan even without timing, as --work does if it
// outlasts the lease. A table must not call such a duration ignored.
func (p *Plan) UsesUntimed(flag string) bool { return slices.Contains(p.Used, flag) }

// UnusedFlags returns the parameters and durations that provably cannot affect
// the check, whether or not the request sets them. A duration counts as used if
// a timed check would use it.
func (p *Plan) UnusedFlags() []string { return relevance.UnusedFlags(&p.Config) }

// IgnoredSettings returns, without a search, the caveats on requested settings that have no effect.
func (p *Plan) IgnoredSettings() report.CaveatList { return caveat.Ignored(&p.Config) }

// FlagWarnings returns a message for each requested parameter, duration and
// fault that has no effect, with the flags that would give it one. A parameter
// that is set to its default gets no warning.
func (p *Plan) FlagWarnings() []string { return relevance.FlagWarnings(&p.Config) }

// FlagWarningsBesideResult returns the [Plan.FlagWarnings] that the result does not state itself.
func (p *Plan) FlagWarningsBesideResult() []string {
	return relevance.FlagWarningsBesideResult(&p.Config)
}

// SharedFlagWarnings is [Plan.FlagWarnings] for one or more plans of the same request. A flag
// that affects any of them gets no warning.
func SharedFlagWarnings(first *Plan, others ...*Plan) []string {
	var configs []*subject.Config
	for _, other := range others {
		configs = append(configs, &other.Config)
	}
	return relevance.FlagWarnings(&first.Config, configs...)
}

// LeaseAndJobTime returns the two durations that results must share to be comparable. The lease is
// the requested one, or "none". The job time is "any" if nothing bounds it.
func (p *Plan) LeaseAndJobTime() (lease, job string) {
	job = "any"
	if total := p.JobTime(); total != nil {
		job = murphi.TimeSpan.Text(total)
	}
	return p.leaseText(), job
}

// leaseText returns the lease as a table shows it.
func (p *Plan) leaseText() string {
	config := &p.Config
	if !config.Library && config.FlagOf("lease") == "" { // a user's model may have one without the role
		return "?"
	}
	lease, hasLease := config.Duration("lease")
	if !hasLease || !relevance.Uses(config, lease.Flag) {
		return "none"
	}

	productAdjustsValue := config.Library && len(p.Settings.DurationNotes(p.Model)) > 0
	if productAdjustsValue {
		return report.Rounded(lease) + " (see note)"
	}
	return report.Rounded(lease)
}

// NewJudge returns a judge that evaluates the plan's properties on single
// traces, such as recordings. It does not compile the model.
func (p *Plan) NewJudge() *engine.Judge {
	return engine.NewRunJudge(p.Properties, p.TraceOptions())
}

// Decides reports whether the plan's result includes a property.
func (p *Plan) Decides(property string) bool {
	return !p.Implied && p.NewJudge().Row(property) >= 0 || p.fairness.claim(property) != nil || subject.IsRequirement(&p.Request, property)
}

// ModelChecksum is that of the target, unless the request adds sources.
func (p *Plan) ModelChecksum() string {
	if len(p.Request.Invariants) == 0 {
		return p.Target.Checksum()
	}
	return source.Checksum(p.Model)
}

// DropUncalledCovers removes the covers that are about a procedure which the model does not use.
func (p *Plan) DropUncalledCovers(res *checker.Result) {
	for _, r := range p.Model.Properties {
		i := slices.IndexFunc(res.Covers, func(c checker.CoverResult) bool { return c.Name == r.Title })
		if r.Uncalled && i >= 0 {
			res.Covers = slices.Concat(res.Covers[:i], res.Covers[i+1:]) // results may share the list
		}
	}
}

// Task names a derived check in progress reports. It is "" for the user's own.
func (p *Plan) Task() string { return p.label }

// LeadsTo returns the leads-to properties that the plan decides, if its request is Fair.
func (p *Plan) LeadsTo() []engine.LeadsTo {
	if p.fairness == nil {
		return nil
	}
	return p.fairness.claims
}

// RequestsDeadlock reports whether the request names the built-in property no-deadlock.
func (p *Plan) RequestsDeadlock() bool { return resolve.RequestsDeadlock(p.Model, &p.Request) }

// Evidence returns the evidence that holds only the result of the plan's own search.
func (p *Plan) Evidence(own *checker.Result) report.Evidence {
	return report.Evidence{Model: report.Model{File: filepath.Base(p.File)}, Own: own}
}

// SkipsDefaults reports whether a search for a warning omits the timed check with a model's
// default durations; see [Change.OnlyHarms].
func (r *Plan) SkipsDefaults() bool { return r.onlyHarms && r.DurationNeed() == report.BestEffort }

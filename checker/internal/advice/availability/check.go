package availability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// A requirement is a requested outage or failover time, which a model of a loop decides.
type requirement struct{ flag, value, faults, property string }

func allRequirements(r *request.Request) []requirement {
	return []requirement{{"outage", r.Outage, faultsOf(Kinds(r)...), keepsLock}, {"max-failover", r.MaxFailover, "crash", failsOver}}
}

func requirements(r *request.Request) []requirement {
	return slices.DeleteFunc(allRequirements(r), func(q requirement) bool { return q.value == "" })
}

// Decides reports whether a requirement of the request is about a property.
func Decides(r *request.Request, property string) bool {
	return slices.ContainsFunc(requirements(r), func(q requirement) bool { return q.property == property })
}

// FlagFor returns the flag that requires a property, or "".
func FlagFor(property string) string {
	for _, q := range allRequirements(&request.Request{}) {
		if q.property == property {
			return q.flag
		}
	}
	return ""
}

// Uses returns the flags and options that the loops of the check's requirements depend on.
func Uses(c *subject.Config) (flags []string) {
	for _, q := range requirements(&c.Asked) {
		s, _ := q.setup(c) // see Validate
		flags = append(flags, s.uses...)
	}
	return flags
}

// Validate returns the first requirement that cannot be decided for a lock, and why.
func Validate(c *subject.Config) (flag, value string, err error) {
	switch kind := c.Asked.OutageKind; {
	case kind != "" && kind != "all" && !slices.Contains(report.OutageKinds(), report.OutageKind(kind)):
		return "outage-kind", kind, errors.New("--outage-kind: want fail, hang, silent, lost-response or all")
	case kind != "" && c.Asked.Outage == "":
		return "outage-kind", kind, errors.New("--outage-kind needs the length of the outage, such as --outage 10s")
	}
	for _, q := range requirements(&c.Asked) {
		if d, invalid := time.ParseDuration(q.value); invalid != nil || d < 0 || d > 24*time.Hour {
			err = errors.New("want a duration of at most 24h with its unit, such as 30s")
		} else if _, err = q.setup(c); errors.Is(err, errNeverRenews) {
			err = fmt.Errorf("%s never renews its lock, so an outage does not shorten it", c.Name)
		} else if errors.Is(err, errNoLoops) {
			err = fmt.Errorf("%w; the products with such a model are %s", err, covered)
		}
		if err != nil {
			return q.flag, q.value, fmt.Errorf("--%s: %w", q.flag, err)
		}
	}
	return "", "", nil
}

func (q requirement) setup(c *subject.Config) (setup, error) {
	if q.property == keepsLock {
		p, err := ProductOf(c)
		if err != nil {
			return setup{}, err
		}
		return p.outage, nil
	}
	p, err := TakeoverOf(c)
	if err != nil {
		return setup{}, err
	}
	if !p.hasLoops() {
		_, err = p.meets(parse(q.value))
	}
	return p.failover, err
}

func (q requirement) loop(c subject.Check, s setup) (subject.Check, error) {
	value := q.value
	if d, _ := time.ParseDuration(value); q.property == failsOver && d%resolution != 0 {
		value = text(d.Truncate(resolution)) // the model allows any takeover less than 1ms late
	}
	params := subject.Merged(s.params, s.durations)
	params[q.flag] = value
	return c.With(subject.Change{Loop: s.file, Faults: q.faults, Durations: params})
}

// LoopOf returns the check of the loop whose result a report of [Check] shows.
func LoopOf(c subject.Check, r *report.Report) (subject.Check, bool) {
	for _, q := range requirements(&c.Asked) {
		if s, err := q.setup(c.Config); err == nil && path.Base(s.file) == r.Model.File {
			loop, err := q.loop(c, s)
			return loop, err == nil
		}
	}
	return c, false
}

// Check decides the requested outage and failover time. safety is the report about safety.
// It returns the report with the worst verdict, to which it adds what the others decided.
func Check(ctx context.Context, c subject.Check, safety *report.Report) (*report.Report, error) {
	figures, _, err := measure(ctx, c)
	if err != nil {
		return nil, err
	}
	var reports []*report.Report
	unasked := c.Implied && safety.Result.Verdict != checker.Unsafe // it contributes only a violation
	// A search that a limit has ended might have found one.
	if !unasked || safety.Result.Limit != nil {
		reports = append(reports, safety)
	}
	about := c.Report(nil)
	var decided []report.Requirement
	var conditions report.CaveatList
	for _, q := range requirements(&c.Asked) {
		r, assumes, err := q.check(ctx, c)
		if err != nil {
			return nil, err
		}
		if assumes != "" {
			conditions = append(conditions, report.Caveat{Kind: report.CaveatPrecondition, Text: fmt.Sprintf("The result for --%s assumes that %s.", q.flag, assumes)})
		}
		r.Model.Name, r.Model.Title, r.Library, r.Origins = about.Model.Name, about.Model.Title, true, about.Origins
		r.Sources = about.Sources
		result := q.result(&c.Asked, r.Result.Verdict, figures)
		conditions = append(conditions, limitations(result)...)
		reports, decided = append(reports, r), append(decided, result)
	}
	r := merge(reports)
	r.Command, r.Requirements = about.Command, decided
	if unasked && r.Result.Verdict == checker.Safe {
		addCaveats(r, report.Caveat{Kind: report.CaveatUntested, Text: "Safety under faults was not checked; add --pause or --faults for that."})
	}
	if unasked && safety.Result.Verdict == checker.Incomplete {
		r.Notes = append(r.Notes, "whether these durations are safe without any fault is undecided; --timing bounded --faults none checks that")
	}
	addCaveats(r, conditions...)
	if r != safety {
		addCaveats(r, caveat.Ignored(c.Config)...)
		if r.Result.Verdict == checker.Unsafe {
			r.Notes = append(r.Notes, advice(decided, TuningOf(c.Entry.Name).Instead.Advice)...)
			r.Notes = append(r.Notes, "to search for settings that meet the requirements: lockcheck threshold "+c.Command(subject.Figures))
		}
	}
	for _, role := range []string{"travel", "drift"} {
		if d, ok := c.Duration(role); ok && d.Value.Sign() > 0 {
			addCaveats(r, report.Caveat{Kind: report.CaveatIgnored, Text: fmt.Sprintf("The outage and the failover were checked without --%s.", d.Flag)})
		}
	}
	return r, nil
}

func addCaveats(r *report.Report, caveats ...report.Caveat) {
	r.CaveatList = append(r.CaveatList, caveats...)
	r.Caveats = append(r.Caveats, report.CaveatList(caveats).Texts()...)
}

// verdictZones bounds the one search that decides an outage for a holder with a deadline, which
// needs a zone for each retry. A figure takes dozens of searches, and the zones of the other
// loops cost far more, so those keep the lower limit.
const verdictZones = 100_000

// check returns the report of the loop, and what the product adds to its assumptions.
func (q requirement) check(ctx context.Context, c subject.Check) (r *report.Report, assumes string, err error) {
	s, err := q.setup(c.Config)
	if err != nil {
		return nil, "", err
	}
	loop, err := q.loop(c, s)
	if err != nil {
		return nil, "", err
	}
	effort := subject.Effort{First: c.Asked.First}
	if s.file == "loop/deadline.murphi" && c.Asked.MaxStates == 0 && c.Asked.MaxDepth == nil {
		effort.States = verdictZones
	}
	res, err := loop.Search(ctx, effort)
	if err != nil {
		return nil, "", err
	}
	r = loop.Report(res)
	r.Skipped = nil
	return r, s.assumes, nil
}

// result says whether a requirement is met, and gives the figure.
func (q requirement) result(asked *request.Request, verdict checker.Verdict, a *report.Availability) report.Requirement {
	r := report.Requirement{Flag: q.flag, Value: q.value, Property: q.property, Verdict: verdict, Figure: a.FailoverText(), Availability: a}
	if q.property != keepsLock {
		return r
	}
	r.Outage, r.Figure = &report.OutageScope{Kinds: Kinds(asked)}, a.OutageText()
	if asked.OutageKind != "" {
		r.Figure = a.OutageTextOf(r.Outage.Kinds...)
	}
	if verdict == checker.Safe {
		r.Outage.Risks = Risks(a, asked)
	}
	return r
}

// limitations says what can still break a requirement that is met.
func limitations(q report.Requirement) (all report.CaveatList) {
	for _, risk := range cmp.Or(q.Outage, &report.OutageScope{}).Risks {
		all = append(all, risk.Caveat())
	}
	if text := q.Availability.ProlongedText(); text != "" && q.Property == failsOver && q.Verdict == checker.Safe {
		all = append(all, report.Caveat{Kind: report.CaveatPrecondition, Text: text})
	}
	if q.Availability.OwnRetry && q.Property == failsOver && q.Verdict == checker.Safe {
		all = append(all, report.Caveat{Kind: report.CaveatPrecondition, Text: "The result for --max-failover leaves out the interval at which your application retries."})
	}
	return all
}

// advice says why a required outage costs the lock, if that is not just a short lease. instead
// is the product's own remedy for outages, or "".
func advice(decided []report.Requirement, instead string) (notes []string) {
	for _, q := range decided {
		if q.Outage != nil && q.Verdict == checker.Unsafe && instead != "" {
			notes = append(notes, instead)
		}
		for _, kind := range cmp.Or(q.Outage, &report.OutageScope{}).Kinds {
			from, text := q.Availability.Outage(kind).FirstUnsafe, q.Availability.Remedies[kind].Advice
			if from != "" && parse(from) <= parse(q.Value) && text != "" && !slices.Contains(notes, text) {
				notes = append(notes, text)
			}
		}
	}
	return notes
}

// merge returns the first report with the worst verdict. It adds the properties of the other
// models, without their traces, and to a SAFE what they assume.
func merge(reports []*report.Report) *report.Report {
	severity := map[checker.Verdict]int{checker.Incomplete: 1, checker.Unsafe: 2}
	r := slices.MaxFunc(reports, func(a, b *report.Report) int { return severity[a.Result.Verdict] - severity[b.Result.Verdict] })
	for _, other := range reports {
		for _, q := range other.Result.Properties {
			if !slices.ContainsFunc(r.Result.Properties, func(own checker.PropertyResult) bool { return own.Name == q.Name }) {
				q.Trace = nil
				r.Result.Properties, r.Meanings[q.Name] = append(r.Result.Properties, q), other.Meanings[q.Name]
			}
		}
		for _, text := range other.Assumptions {
			if r.Result.Verdict == checker.Safe && !slices.Contains(r.Assumptions, text) {
				r.Assumptions = append(r.Assumptions, text)
			}
		}
	}
	return r
}

package diagnose

import (
	"cmp"
	"context"
	"errors"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// A miss is a problem, and the flag or option that its requirement depends on most.
type miss struct {
	report.Problem
	suspect string
}

// misses returns the requirements that a valid check does not meet.
func (m *member) misses(ctx context.Context, c Plan) (all []miss) {
	if violatesSafety(m.Report) {
		for _, p := range m.safetyProblems(ctx, c) {
			all = append(all, miss{p, m.leaseInEffect(c)})
		}
	}
	for _, q := range m.Report.Requirements {
		if q.Verdict != checker.Unsafe {
			continue
		}
		p := miss{report.Problem{Kind: report.ProblemKind(q.Flag), Property: q.Property, Required: q.Value, Limit: q.Availability.Longest}, c.FlagOf("lease")}
		if p.Kind == report.ProblemOutage {
			kind := worstOutage(q)
			p.Limit, p.Condition, p.suspect = q.Availability.Outage(kind).FirstUnsafe, "if "+kind.Clause(), q.Availability.Remedies[kind].Option
		}
		all = append(all, p)
	}
	return all
}

// leaseInEffect returns the flag of the lease, or of the server's limit if that is shorter.
func (m *member) leaseInEffect(c Plan) string {
	lease := c.FlagOf("lease")
	if limit, capped := limits.LeaseCap(c.Check); capped && valueOf(c, limit.Flag) < valueOf(c, lease) {
		return limit.Flag
	}
	return lease
}

// worstOutage returns the required kind of outage that costs the lock soonest.
func worstOutage(q report.Requirement) report.OutageKind {
	limit := func(kind report.OutageKind) time.Duration {
		return parse(cmp.Or(q.Availability.Outage(kind).FirstUnsafe, q.Value)) // which is empty if it is undecided
	}
	return slices.MinFunc(q.Outage.Kinds, func(a, b report.OutageKind) int {
		return cmp.Compare(limit(a), limit(b))
	})
}

// blame returns the setting of the suspect, which is a flag or an option. If the check passes
// without a change to that, it returns the first that does change.
func (m *member) blame(c Plan, suspect string, fix patch) report.Setting {
	o, known := m.optionFor(c, suspect)
	var s slot
	if known {
		s = m.slots(o)[0]
	}
	if _, edited := fix.edits[s]; !edited && len(fix.edits) > 0 {
		s = fix.sorted(m)[0].slot
		o, _ = m.option(s.option)
	}
	if s.From != report.FromDefault {
		return s.holder()
	}
	if i := slices.IndexFunc(m.sources(), func(from report.Source) bool { return from.Flags[o.Flag] != "" }); i >= 0 {
		return slotAt(m.sources()[i]).Setting // such as tickTime, from which the longest session follows
	}
	for _, e := range fix.sorted(m) {
		if e.From == report.FromFile { // the nearest thing to a place is a line that has to change with it
			s.At = cmp.Or(s.At, e.At)
		}
	}
	if d, isFlag := c.DurationOf(o.Flag); isFlag {
		s.Text = report.Approximate(d)
	} else if product, err := availability.ProductOf(c.Config); err == nil && parse(product.Option(o.Name)) > 0 {
		s.Text = product.Option(o.Name)
	}
	return s.Setting
}

// A demand is a length of time that the check requires the lock to withstand.
type demand struct {
	kind report.ProblemKind
	flag string
}

// limitBudget bounds the search for one limit, in transitions.
const limitBudget = 40_000_000

// safetyProblems returns the demands that break the lock by themselves, or else together.
func (m *member) safetyProblems(ctx context.Context, c Plan) (all []report.Problem) {
	var bounded []demand
	var kinds, beside []string
	for _, f := range c.Settings.Faults {
		kinds = append(kinds, f.Kind)
		if kind := report.ProblemKind(f.Kind); c.Asked.Timed && c.BoundFlag(f.Kind) != "" && (kind == report.ProblemPause || kind == report.ProblemDelay) {
			bounded = append(bounded, demand{kind, c.BoundFlag(f.Kind)})
		} else {
			beside = append(beside, words.FaultOf(m.Report.Backend, f.Kind).Name)
		}
	}
	if work := c.FlagOf("work"); c.Given(work) && valueOf(c, work) > 0 {
		if p, ok := m.exceeds(ctx, c, demand{report.ProblemWork, work}, bounded, beside); ok {
			return []report.Problem{p}
		}
		beside = append(beside, "work that takes "+c.Values()[work])
	}
	for _, d := range bounded {
		if p, ok := m.exceeds(ctx, c, d, bounded, beside); ok {
			all = append(all, p)
		}
	}
	if all == nil && len(bounded) > 1 {
		beside = append(beside, "a "+string(bounded[1].kind)+" of "+c.Values()[bounded[1].flag])
		if p, ok := m.exceeds(ctx, c, bounded[0], nil, beside); ok {
			return []report.Problem{p}
		}
	}
	if all == nil {
		return []report.Problem{{Kind: report.ProblemFaults, Required: strings.Join(kinds, ", ")}}
	}
	return all
}

// exceeds returns the problem of a demand if, without some others, the lock withstands less than
// it but more than nothing.
func (m *member) exceeds(ctx context.Context, c Plan, d demand, without []demand, beside []string) (report.Problem, bool) {
	alone, err := c.Check, error(nil)
	if !c.Asked.Timed { // the work outlasts the lease, which needs no fault
		if !slices.Contains(c.Used, d.flag) {
			return report.Problem{}, false
		}
		alone, err = c.With(subject.Change{Timed: true, Safety: true, Faults: "none"})
		beside = nil
	}
	zero := map[string]*big.Rat{}
	for _, other := range without {
		if other != d {
			zero[other.flag] = new(big.Rat)
		}
	}
	if err == nil {
		alone, err = alone.WithDurations(zero)
	}
	if err != nil {
		return report.Problem{}, false
	}
	limit, err := limits.OfFault(ctx, alone, string(d.kind), d.flag, limitBudget)
	if err != nil || limit.Undecided || limit.LastSafe == "" || limit.FirstUnsafe == "" || parse(limit.LastSafe) >= valueOf(c, d.flag) {
		return report.Problem{}, false
	}
	p := report.Problem{Kind: d.kind, Limit: limit.FirstUnsafe, Required: c.Values()[d.flag]}
	if beside != nil {
		p.Condition = "together with " + phrase.And(beside)
	}
	for _, s := range m.latestFirst() {
		if s.Flags[d.flag] != "" && p.By == nil {
			p.By = new(slotAt(s).Setting)
		}
	}
	return p, true
}

// invalid returns the problem of files that cannot be read.
func (m *member) invalid(err error) report.Problem {
	p := report.Problem{Kind: report.ProblemInvalid, Reason: phrase.OneLine(err.Error())}
	if e, ok := errors.AsType[*textfile.Error](err); ok && e.Line > 0 {
		p.Setting = report.Setting{From: report.FromFile, At: report.Place{File: e.Name, Line: e.Line}}
		p.Reason = phrase.OneLine(e.Err.Error())
	}
	if e, ok := errors.AsType[*report.SourceError](err); ok {
		if e.Sources[0].File == p.Setting.At.File && e.Sources[0].Line == p.Setting.At.Line {
			p.Setting = slotAt(e.Sources[0]).Setting
		}
		p.Related = &report.Related{Involved: involved(p.Setting, e.Sources), Choices: e.Choices}
	}
	return p
}

// involved returns the settings of some sources, except the one that is blamed.
func involved(blamed report.Setting, sources []report.Source) (all []report.Setting) {
	for _, source := range sources {
		if s := slotAt(source).Setting; s.At != blamed.At {
			all = append(all, s)
		}
	}
	return all
}

// refused returns the problem of values that can be read, but not checked.
func (m *member) refused(err error, fix patch) report.Problem {
	if e, ok := errors.AsType[*report.SourceError](err); ok {
		blamed := slotAt(e.Sources[0]).Setting
		return report.Problem{Kind: report.ProblemRejected, Setting: blamed, Reason: m.rejection(e), Related: &report.Related{Involved: involved(blamed, e.Sources)}}
	}
	p := report.Problem{Kind: report.ProblemInvalid, Reason: phrase.OneLine(err.Error())}
	if len(fix.edits) > 0 {
		p.Setting = fix.sorted(m)[0].slot.holder()
	}
	return p
}

// rejection says in the file's own names what the product demands.
func (m *member) rejection(e *report.SourceError) string {
	cause, ok := errors.AsType[*murphi.DurationError](e)
	if !ok || cause.Unmet == nil {
		return phrase.OneLine(cmp.Or(errors.Unwrap(e.Err), e.Err).Error())
	}
	u, names := cause.Unmet, map[string]*syntax.Bound{}
	for _, d := range murphi.Durations(m.Model) {
		name := d.Flag
		if i := slices.IndexFunc(m.Entry.Options(), func(o specs.Option) bool { return o.Flag == d.Flag }); i >= 0 {
			if s := m.slots(m.Entry.Options()[i])[0]; s.From == report.FromDefault {
				name = "the default " + s.Name
			} else {
				name = m.optionName(s)
			}
		}
		names[d.Ann.Name] = &syntax.Bound{Text: name}
	}
	named := func(b *syntax.Bound) string {
		return strings.Join(strings.Fields(strings.ReplaceAll(b.Substitute(names).String(), "*", " times ")), " ")
	}
	left, right := named(u.X), named(u.Y)
	if blamed, _ := m.option(e.Sources[0].Option); blamed.Flag == phrase.FlagNames(u.X.Name()) && left == e.Sources[0].Key {
		left = "it"
	} else {
		left = strings.TrimSpace(left + " " + u.Left)
	}
	switch {
	case u.Right == "": // a constant
	case strings.Contains(right, " "):
		right = u.Right + ", which is " + right
	default:
		right += " " + u.Right
	}
	comparison := map[syntax.Op]string{syntax.Lt: "shorter than", syntax.Le: "at most", syntax.Gt: "longer than", syntax.Ge: "at least"}[u.Op]
	return left + " must be " + comparison + " " + right + " (" + u.Why + ")"
}

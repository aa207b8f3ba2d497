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
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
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
func (m *member) misses(ctx context.Context, c *plan.Plan) (all []miss) {
	if violatesSafety(m.Report) {
		for _, p := range m.safetyProblems(ctx, c) {
			all = append(all, miss{p, m.leaseInEffect(c)})
		}
	}
	for _, q := range m.Report.Requirements {
		if q.Verdict == checker.Unsafe {
			all = append(all, availabilityMiss(c, q))
		}
	}
	return all
}

// availabilityMiss describes a required outage or failover time that the settings do not meet.
func availabilityMiss(c *plan.Plan, q report.Requirement) miss {
	p := report.Problem{Kind: report.ProblemKind(q.Flag), Property: q.Property, Required: q.Value}
	if p.Kind != report.ProblemOutage {
		p.Limit = q.Availability.Longest
		return miss{p, c.FlagOf("lease")}
	}

	kind := worstOutage(q)
	p.Limit = q.Availability.Outage(kind).FirstUnsafe
	p.Condition = "if " + kind.Clause()
	return miss{p, q.Availability.Remedies[kind].Option}
}

// leaseInEffect returns the flag of the lease, or of the server's limit if that is shorter.
func (m *member) leaseInEffect(c *plan.Plan) string {
	lease := c.FlagOf("lease")
	if limit, capped := limits.LeaseCap(c); capped && valueOf(c, limit.Flag) < valueOf(c, lease) {
		return limit.Flag
	}
	return lease
}

// worstOutage returns the required kind of outage that costs the lock soonest.
func worstOutage(q report.Requirement) report.OutageKind {
	limit := func(kind report.OutageKind) time.Duration {
		return durationOrZero(cmp.Or(q.Availability.Outage(kind).FirstUnsafe, q.Value)) // which is empty if it is undecided
	}
	return slices.MinFunc(q.Outage.Kinds, func(a, b report.OutageKind) int {
		return cmp.Compare(limit(a), limit(b))
	})
}

// blame returns the setting that a problem points at. That is the suspect, a flag or an option,
// unless the fix leaves the suspect alone. Then it is the first setting that the fix changes.
func (m *member) blame(c *plan.Plan, suspect string, fix patch) report.Setting {
	option, known := m.optionFor(c, suspect)
	var blamed slot
	if known {
		blamed = m.slots(option)[0]
	}

	_, edited := fix.edits[blamed]
	if !edited && len(fix.edits) > 0 {
		blamed = fix.sorted(m)[0].slot
		option, _ = m.option(blamed.option)
	}

	if blamed.From == report.FromDefault {
		return m.blameDefault(c, option, blamed.Setting, fix)
	}
	return blamed.holder()
}

// blameDefault finds a place and a value to show for the setting of an option that no file sets.
func (m *member) blameDefault(c *plan.Plan, option specs.Option, setting report.Setting, fix patch) report.Setting {
	// Another option may imply the value, as ZooKeeper's tickTime does for the longest session.
	for _, source := range m.sources() {
		if source.Flags[option.Flag] != "" {
			return slotAt(source).Setting
		}
	}

	// The nearest thing to a place is a line that has to change with it.
	for _, e := range fix.sorted(m) {
		if e.From == report.FromFile {
			setting.At = cmp.Or(setting.At, e.At)
		}
	}

	if d, isFlag := c.DurationOf(option.Flag); isFlag {
		setting.Text = report.Approximate(d)
		return setting
	}
	product, err := availability.ProductOf(&c.Config)
	if err == nil && durationOrZero(product.Option(option.Name)) > 0 {
		setting.Text = product.Option(option.Name)
	}
	return setting
}

// A demand is a length of time that the check requires the lock to withstand.
type demand struct {
	kind report.ProblemKind
	flag string
}

// safetyProblems explains a violation by the simplest cause that it finds: work that takes too
// long, a pause or a delay by itself, both together, or else the faults as such.
func (m *member) safetyProblems(ctx context.Context, c *plan.Plan) (all []report.Problem) {
	demands, conditions := m.splitFaults(c)

	work := c.FlagOf("work")
	if c.Given(work) && valueOf(c, work) > 0 {
		if p, ok := m.exceeds(ctx, c, demand{report.ProblemWork, work}, demands, conditions); ok {
			return []report.Problem{p}
		}
		conditions = append(conditions, "work that takes "+c.Values()[work])
	}

	for _, d := range demands {
		if p, ok := m.exceeds(ctx, c, d, demands, conditions); ok {
			all = append(all, p)
		}
	}
	if all != nil {
		return all
	}

	if len(demands) > 1 {
		second := demands[1]
		conditions = append(conditions, "a "+string(second.kind)+" of "+c.Values()[second.flag])
		if p, ok := m.exceeds(ctx, c, demands[0], nil, conditions); ok {
			return []report.Problem{p}
		}
	}

	var kinds []string
	for _, f := range c.Settings.Faults {
		kinds = append(kinds, f.Kind)
	}
	return []report.Problem{{Kind: report.ProblemFaults, Required: strings.Join(kinds, ", ")}}
}

// splitFaults returns the pause and the delay of a timed check as demands, and the names of all
// other faults.
func (m *member) splitFaults(c *plan.Plan) (demands []demand, others []string) {
	for _, f := range c.Settings.Faults {
		kind := report.ProblemKind(f.Kind)
		hasLength := c.Request.Timed && c.BoundFlag(f.Kind) != ""
		if hasLength && (kind == report.ProblemPause || kind == report.ProblemDelay) {
			demands = append(demands, demand{kind, c.BoundFlag(f.Kind)})
		} else {
			others = append(others, words.FaultOf(m.Report.Backend, f.Kind).Name)
		}
	}
	return demands, others
}

// exceeds returns a problem if the demand d is above the lock's limit, as a pause of 45s is for a
// lock that survives 20s. The other demands in without are set to zero. conditions names what
// remains in the check, for the message.
func (m *member) exceeds(ctx context.Context, c *plan.Plan, d demand, without []demand, conditions []string) (report.Problem, bool) {
	isolated, ok := isolate(c, d, without)
	if !ok {
		return report.Problem{}, false
	}
	limit, err := limits.OfFault(ctx, isolated, string(d.kind), d.flag, budget.WholeLimit)
	if err != nil || limit.Undecided {
		return report.Problem{}, false
	}
	lengthMatters := limit.LastSafe != "" && limit.FirstUnsafe != ""
	if !lengthMatters || valueOf(c, d.flag) <= durationOrZero(limit.LastSafe) {
		return report.Problem{}, false
	}

	p := report.Problem{Kind: d.kind, Limit: limit.FirstUnsafe, Required: c.Values()[d.flag]}
	if c.Request.Timed && conditions != nil { // isolate drops the faults of an untimed check
		p.Condition = "together with " + phrase.And(conditions)
	}
	for _, source := range m.latestFirst() {
		if source.Flags[d.flag] != "" { // a file states the demand
			p.By = new(slotAt(source).Setting)
			break
		}
	}
	return p, true
}

// isolate returns a timed check for the demand d, in which the other demands in without are zero.
// The length at which it fails is then that of d alone.
func isolate(c *plan.Plan, d demand, without []demand) (*plan.Plan, bool) {
	timed := c
	if !c.Request.Timed { // its only demand is the work, which can outlast the lease without a fault
		if !slices.Contains(c.Used, d.flag) {
			return nil, false
		}
		var err error
		timed, err = c.With(plan.Change{Timed: true, Safety: true, Faults: "none"})
		if err != nil {
			return nil, false
		}
	}

	zero := map[string]*big.Rat{}
	for _, other := range without {
		if other != d {
			zero[other.flag] = new(big.Rat)
		}
	}
	isolated, err := timed.WithDurations(zero)
	return isolated, err == nil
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
		p.Involved = involved(p.Setting, e.Sources)
		p.Choices = e.Choices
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

// refused returns the problem of values that can be read, but not checked. If the error names no
// setting, the problem points at the first one that the fix changes.
func (m *member) refused(err error, fix patch) report.Problem {
	if rejected, ok := errors.AsType[*report.SourceError](err); ok {
		blamed := slotAt(rejected.Sources[0]).Setting
		return report.Problem{
			Kind:     report.ProblemRejected,
			Setting:  blamed,
			Reason:   m.rejection(rejected),
			Involved: involved(blamed, rejected.Sources),
		}
	}

	p := report.Problem{Kind: report.ProblemInvalid, Reason: phrase.OneLine(err.Error())}
	if len(fix.edits) > 0 {
		p.Setting = fix.sorted(m)[0].slot.holder()
	}
	return p
}

// unsetFlags returns [report.Diagnosis.Unset] for the error of a plan.
func (m *member) unsetFlags(err error) (flags []string) {
	cause, isAboutDurations := errors.AsType[*murphi.DurationError](err)
	if !isAboutDurations || cause.Unmet == nil {
		return nil
	}
	for _, option := range m.Target.Facts().Options() {
		isClients := option.Flag != "" && option.Beside == nil && !option.Lenient // not a server's, nor one that few set
		if isClients && m.slots(option)[0].From == report.FromDefault && !slices.Contains(flags, option.Flag) {
			flags = append(flags, option.Flag)
		}
	}
	if !slices.ContainsFunc(cause.Flags, func(flag string) bool { return slices.Contains(flags, flag) }) {
		return nil
	}
	return flags
}

// rejection says in the file's own names which rule of the product the values break, as in
// "it must be shorter than leaseDuration 15s", followed by the rule's reason.
func (m *member) rejection(e *report.SourceError) string {
	cause, ok := errors.AsType[*murphi.DurationError](e)
	if !ok || cause.Unmet == nil {
		return phrase.OneLine(cmp.Or(errors.Unwrap(e.Err), e.Err).Error())
	}
	rule := cause.Unmet // it compares the formulas X and Y, whose values are Left and Right

	names := map[string]*syntax.Bound{}
	for _, d := range murphi.Durations(m.Target.Peek()) {
		names[d.Ann.Name] = &syntax.Bound{Text: m.nameInFiles(d.Flag)}
	}
	inWords := func(formula *syntax.Bound) string {
		text := strings.ReplaceAll(formula.Substitute(names).String(), "*", " times ")
		return strings.Join(strings.Fields(text), " ")
	}

	left := inWords(rule.X)
	blamed, _ := m.option(e.Sources[0].Option)
	leftIsBlamed := blamed.Flag == phrase.FlagNames(rule.X.Name()) && left == e.Sources[0].Key
	if leftIsBlamed { // the message has just named it
		left = "it"
	} else {
		left = strings.TrimSpace(left + " " + rule.Left)
	}

	right := inWords(rule.Y)
	switch {
	case rule.Right == "": // a constant, which is its own value
	case strings.Contains(right, " "):
		right = rule.Right + ", which is " + right
	default:
		right += " " + rule.Right
	}
	return left + " must be " + comparisons[rule.Op] + " " + right + " (" + rule.Why + ")"
}

var comparisons = map[syntax.Op]string{
	syntax.Lt: "shorter than",
	syntax.Le: "at most",
	syntax.Gt: "longer than",
	syntax.Ge: "at least",
}

// nameInFiles returns what the user's files call a duration, or its flag if no option sets it.
func (m *member) nameInFiles(flag string) string {
	for _, option := range m.Target.Facts().Options() {
		if option.Flag != flag {
			continue
		}
		s := m.slots(option)[0]
		if s.From == report.FromDefault {
			return "the default " + s.Name
		}
		return m.optionName(s)
	}
	return flag
}

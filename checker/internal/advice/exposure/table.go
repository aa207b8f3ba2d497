package exposure

import (
	"cmp"
	"context"
	"math/big"
	"slices"
	"sync"

	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// A budget bounds the states of a single search: with one fault alone, with one beside the
// check's own, and of a job that reads.
type budget struct{ alone, beside, reading int64 }

var (
	checkBudget    = budget{alone: 60_000, beside: 40_000, reading: 200_000}
	thoroughBudget = budget{alone: 1_000_000, beside: 1_000_000, reading: 2_000_000}
)

// params are values of a model's parameters, by flag.
type params = map[string]string

// A scenario is the question of one cell of a table.
type scenario struct {
	fault  string
	beside bool   // the check's own faults accompany it
	repair params // nil for the lock as it is
}

// A cell is an effect with the search that established it.
type cell struct {
	report.FaultEffect
	check  subject.Check
	answer probe.Answer
}

var undecided = cell{FaultEffect: report.FaultEffect{Outcome: report.NotDecided}}

// A table finds the effects of faults on one lock, by job and by repair.
type table struct {
	p      subject.Check
	budget budget
	kinds  []string // the rows: faults that the model has rules for, then those that cannot affect the lock
	// onlyHarms says that the output lists what breaks the lock, and promises nothing of the rest.
	onlyHarms bool

	mu  sync.Mutex
	err error // a bug in lockcheck; whatever else goes wrong leaves a cell undecided
}

func (t *table) note(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.err = cmp.Or(t.err, probe.Bug(err))
}

// unmodelled returns the standard faults that a lock of the library may suffer but its model
// lacks. Without them, the list of faults that break the lock would look complete.
func (t *table) unmodelled() (absent []report.FaultEffect) {
	known := subject.FaultKinds(t.p.Model, t.p.Entry, t.p.Settings.Params)
	for _, f := range words.Faults("") {
		if t.p.Library && !f.Reserved && !slices.Contains(known, f.Kind) {
			absent = append(absent, report.FaultEffect{Kind: f.Kind, Outcome: report.NotModelled})
		}
	}
	return absent
}

// column returns what each kind of fault does. The likeliest faults draw on the budget first.
func (t *table) column(ctx context.Context, s scenario) []report.FaultEffect {
	effects := probe.Map(ctx, t.p.Config, byProminence(t.kinds), func(ctx context.Context, kind string) report.FaultEffect {
		c := t.search(ctx, scenario{kind, s.beside && len(t.p.Settings.Faults) > 0, s.repair})
		c.Kind = kind
		return c.FaultEffect
	})
	slices.SortFunc(effects, func(a, b report.FaultEffect) int {
		return slices.Index(t.kinds, a.Kind) - slices.Index(t.kinds, b.Kind)
	})
	return effects
}

func byProminence(kinds []string) []string {
	return slices.SortedStableFunc(slices.Values(kinds), words.CompareProminence)
}

func (t *table) search(ctx context.Context, s scenario) cell {
	if !slices.Contains(t.p.Model.FaultKinds(), s.fault) {
		return t.unfired(s)
	}
	measureTogether := sync.OnceValue(func() cell { return t.measure(ctx, s, t.budget.beside) })
	// Most faults are harmless to a guarded lock. Without timers, fewer faults only mean fewer runs.
	if s.beside && !t.p.Asked.Timed && t.guarded(s.repair) && measureTogether().Outcome == report.Harmless {
		return measureTogether()
	}
	e := t.measure(ctx, scenario{fault: s.fault, repair: s.repair}, t.budget.alone)
	hasSize := func(f murphi.FaultBudget) bool { return limits.SizeOf(t.p, f.Kind) != "" }
	if !s.beside || e.Outcome == report.Breaks && (e.From == "" || slices.ContainsFunc(t.p.Settings.Faults, hasSize)) { // sizes add up
		return e
	}
	switch together := measureTogether(); {
	case together.Outcome == report.Breaks && (e.Outcome != report.Breaks || together.From != e.From):
		// Kubernetes survives a pause of 13s, but only one of 3s during a partition.
		e = together
		e.Combined = true
	case together.Outcome == report.NotDecided && e.Outcome != report.Breaks && ctx.Err() != nil: // the rest of that search may break it
		return undecided
	case together.Outcome == report.Minor && e.Outcome == report.Minor:
		e.Trial.Violated = together.Trial.Violated
	case together.Outcome == report.Minor && e.Spares(), together.Spares() && !t.p.Asked.Timed: // alone it may never fire
		e = together
	}
	return e
}

// unfired is the effect of a fault that never occurs in the model.
func (t *table) unfired(s scenario) cell {
	if x := t.p.Entry.NotApplicable[s.fault]; t.p.Entry.Exempt(s.fault, subject.Merged(t.p.Settings.Params, s.repair)) {
		return cell{FaultEffect: report.FaultEffect{Outcome: report.Immune, Reason: x.Reason, ActsAs: x.ActsAs}}
	}
	return cell{FaultEffect: report.FaultEffect{Outcome: report.NotModelled}}
}

// measure finds what a fault does to the check's job.
func (t *table) measure(ctx context.Context, s scenario, states int64) cell {
	var beside []murphi.FaultBudget
	if s.beside {
		beside = t.p.Settings.Faults
	}
	q, ok := t.derive(ctx, s, t.under(s.fault, beside))
	if !ok {
		return undecided
	}
	flag := limits.SizeOf(q, s.fault)
	if slices.ContainsFunc(beside, func(f murphi.FaultBudget) bool { return q.BoundFlag(f.Kind) == flag }) { // the user's size stays
		flag = ""
	}
	c := undecided
	untimedFirst := flag != "" && t.budget == checkBudget // only an explanation can afford every size
	if untimedFirst {
		c = t.withoutDurations(ctx, q, s, flag, states)
	}
	if c.Outcome == report.NotDecided {
		c = t.measureSizes(ctx, q, s.fault, flag, states)
	}
	if c.Outcome == report.NotDecided && !untimedFirst {
		c = t.withoutDurations(ctx, q, s, flag, states)
	}
	if c.Outcome == report.Breaks || c.Outcome == report.Minor {
		c.Flags = t.flagsOf(c.check, flag)
	}
	if c.Spares() && !c.answer.Fired(s.fault) {
		return t.unfired(s)
	}
	return c
}

// withoutDurations tries to show that storage makes a fault of a timed check harmless at any size,
// which can take far fewer states. flag is the duration that gives the fault its size, or "".
func (t *table) withoutDurations(ctx context.Context, timed subject.Check, s scenario, flag string, states int64) cell {
	// A long pause breaks nearly every unguarded lock, so the search would be wasted.
	if !t.p.Asked.Timed || !t.guarded(s.repair) {
		return undecided
	}
	q, ok := t.derive(ctx, s, caveat.WorstTiming(timed.Config))
	if !ok || caveat.Coverage(q.Config, nil) != report.AllDurations {
		return undecided
	}

	c := t.classify(ctx, q, states)
	switch {
	case !c.Spares():
		return undecided
	case !slices.ContainsFunc(timed.Properties, c.answer.Violates): // a timed check omits whether the lock gets stuck
		c.FaultEffect = report.FaultEffect{Outcome: report.Harmless, Trial: &report.Trial{}, Claim: q.Claim(q.Properties[0], false, nil)}
		c.Trial.UpTo = limits.LargestSize(timed, flag)
		return c
	}
	// The data is safe, so only the lesser harm needs a timed run.
	a, err := probe.Decide(ctx, timed, subject.Effort{States: states / probe.ZoneCost, First: true})
	if t.note(err); !a.Violates(c.Property) {
		return undecided
	}
	c.check, c.Claim, c.Trial.Violated = timed, timed.Claim(c.Property, true, nil), a.Violated()
	onlyUntimed := func(property string) bool { return c.answer.Violates(property) && !a.Violates(property) }
	if !slices.ContainsFunc(timed.Properties, onlyUntimed) { // no size does further harm
		c.Trial.UpTo = limits.LargestSize(timed, flag)
	}
	return c
}

// flagsOf returns the flags that, added to the table's request, give it the faults of q and one of its durations.
func (t *table) flagsOf(q subject.Check, duration string) string {
	faults := "--faults " + q.Asked.Faults
	size, sized := q.DurationOf(duration)
	if !sized {
		return faults
	}
	for _, kind := range []string{"pause", "delay"} { // a request cannot have both such a flag and its duration
		switch {
		case q.BoundFlag(kind) != duration || q.FlagOf(kind) != "" || t.p.Asked.Params[duration] != "":
		case q.Asked.Faults == kind+"=1":
			return "--" + kind + " " + size.Text
		case t.p.Given(duration):
			duration = kind
		}
	}
	return faults + " --" + duration + " " + size.Text
}

// measureSizes tries a fault at every value of the duration that gives it a size, if there is one.
func (t *table) measureSizes(ctx context.Context, q subject.Check, kind, flag string, states int64) cell {
	if flag == "" {
		return t.classify(ctx, q, states)
	}
	limit, err := limits.OfFault(ctx, q, kind, flag, states*probe.TransitionsPerState, words.Severe(q.Properties)...)
	if t.note(err); limit.Undecided {
		return undecided
	}
	// Other properties may fail only at a larger size too, and a small clock jump never fires.
	d, _ := q.DurationOf(flag)
	size, _ := d.Parse(cmp.Or(limit.FirstUnsafe, limit.LastSafe))
	c := undecided
	if sized, err := q.WithDurations(map[string]*big.Rat{flag: size}); err == nil {
		c = t.classify(ctx, sized, states)
	}
	switch {
	case c.Outcome == report.Breaks && limit.LastSafe != "":
		c.From = limit.FirstUnsafe
	case c.Spares():
		c.Trial.UpTo = limit.LastSafe
	case c.Outcome == report.NotDecided && limit.FirstUnsafe == "": // with a small drift, that size needs rounding
		c = t.classify(ctx, q, states)
	}
	return c
}

// classify searches a check, and returns its most severe harm.
func (t *table) classify(ctx context.Context, q subject.Check, states int64) cell {
	if q.Asked.Timed {
		states /= probe.ZoneCost
	}
	a, err := probe.Decide(ctx, q, subject.Effort{States: states, Headline: true})
	t.note(err)
	e := report.Classify(a.Result, words.Severe(q.Properties))
	if e.Outcome != report.NotDecided && len(q.Properties) > 0 {
		e.Claim = q.Claim(cmp.Or(e.Property, q.Properties[0]), e.Property != "", nil)
	}
	return cell{e, q, a}
}

// under returns the change to a kind of fault beside others. A timed check gets one fault of
// that kind, because any number of short ones add up to any length.
func (t *table) under(kind string, beside []murphi.FaultBudget) subject.Change {
	if t.p.Asked.Timed {
		return subject.WithFaults(t.p.Config, subject.WithOne(t.p.Model, murphi.FaultSet{Mode: murphi.FaultsListed, List: slices.Clone(beside)}, kind).String())
	}
	return subject.WithFaults(t.p.Config, listed(withUnbounded(beside, kind)))
}

// derive returns the check of a scenario that has the faults of a change, if it can be searched.
func (t *table) derive(ctx context.Context, s scenario, c subject.Change) (q subject.Check, ok bool) {
	if probe.Spent(ctx) {
		return q, false
	}
	c.Task, c.Params, c.Safety, c.Probe, c.Advisory = "--faults "+c.Faults, s.repair, true, true, t.budget == checkBudget
	// Durations rarely add to the harms of a guarded lock, and each would take a second search.
	c.DefaultDurations = t.onlyHarms && !t.p.Asked.Timed && t.guarded(s.repair)
	q, err := t.p.With(c)
	return q, err == nil
}

// guarded reports whether storage checks each write, with a repair.
func (t *table) guarded(repair params) bool {
	return cmp.Or(subject.Merged(t.p.Settings.Params, repair)[t.p.FlagOf("guard")], "none") != "none"
}

func withUnbounded(faults []murphi.FaultBudget, kind string) []murphi.FaultBudget {
	if slices.ContainsFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
		return faults
	}
	return append(slices.Clip(faults), murphi.FaultBudget{Kind: kind, Max: murphi.Unbounded})
}

func listed(faults []murphi.FaultBudget) string {
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: faults}.String()
}

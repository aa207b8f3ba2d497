package exposure

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"sync"

	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// A budget bounds the states of a search with one fault alone, with one beside the check's own,
// and of a job that reads. No search draws on another's budget, so their order does not matter.
type budget struct{ alone, beside, reading int64 }

var (
	checkBudget    = budget{alone: 60_000, beside: 40_000, reading: 200_000}
	thoroughBudget = budget{alone: 1_000_000, beside: 1_000_000, reading: 2_000_000}
)

// An untimed state costs about as much as a quarter of a zone, or as two timed transitions.
const zoneCost, transitionsPerState = 4, 2

// params are values of a model's parameters, by flag.
type params = map[string]string

// A scenario is one cell of a table.
type scenario struct {
	fault  string // a kind; empty for the check's own faults
	beside bool   // the check's own faults accompany it
	reads  bool   // the job reads and then writes; otherwise it is the check's
	repair params // nil for the lock as it is
}

// A table holds the effects of faults on one lock, by job and by repair. It searches a scenario
// when it is first asked for, and is safe for concurrent use.
type table struct {
	ctx    context.Context
	p      subject.Check
	budget budget
	kinds  []string // the rows: faults that the model has rules for, then those that cannot affect the lock
	beside bool     // the check's own faults accompany each of them

	cells sync.Map // func() report.FaultEffect, by scenario
	mu    sync.Mutex
	err   error // a bug in lockcheck; whatever else goes wrong leaves a cell undecided
}

func newTable(ctx context.Context, p subject.Check, b budget, beside bool) *table {
	return &table{ctx: ctx, p: p, budget: b, beside: beside, kinds: subject.FaultKinds(p.Model, p.Entry, p.Settings.Params)}
}

func (t *table) note(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.err = cmp.Or(t.err, probe.Bug(err))
}

func (t *table) failure() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.err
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

// effects returns a column: what each kind of fault does with a repair.
func (t *table) effects(repair params, kinds []string) []report.FaultEffect {
	return t.column(scenario{repair: repair, beside: t.beside}, kinds)
}

func (t *table) column(s scenario, kinds []string) []report.FaultEffect {
	return subject.Map(t.p.Config, kinds, func(kind string) report.FaultEffect {
		return t.effect(scenario{fault: kind, beside: s.beside, reads: s.reads, repair: s.repair})
	})
}

func (t *table) effect(s scenario) report.FaultEffect {
	s.beside = s.beside && len(t.p.Settings.Faults) > 0
	cell, _ := t.cells.LoadOrStore(fmt.Sprintf("%#v", s), sync.OnceValue(func() report.FaultEffect {
		e := t.search(s)
		e.Kind = s.fault
		return e
	}))
	return cell.(func() report.FaultEffect)()
}

var undecided = report.FaultEffect{Outcome: report.NotDecided}

func (t *table) search(s scenario) report.FaultEffect {
	switch {
	case t.ctx.Err() != nil:
		return undecided
	case s.reads:
		return t.searchReading(s)
	case !slices.Contains(t.p.Model.FaultKinds(), s.fault):
		return t.unfired(s)
	case !s.beside:
		return t.measure(s, t.budget.alone)
	}
	together := sync.OnceValue(func() report.FaultEffect { return t.measure(s, t.budget.beside) })
	if !t.p.Asked.Timed && together().Outcome == report.Harmless { // without timers, fewer faults only mean fewer runs
		return together()
	}
	e := t.effect(scenario{fault: s.fault, repair: s.repair})
	hasSize := func(f murphi.FaultBudget) bool { return limits.SizeOf(t.p, f.Kind) != "" }
	switch {
	case e.Outcome == report.Breaks && (e.From == "" || slices.ContainsFunc(t.p.Settings.Faults, hasSize)): // sizes add up
	case together().Outcome == report.Breaks && (e.Outcome != report.Breaks || together().From != e.From):
		// Kubernetes survives a pause of 13s, but only one of 3s during a partition.
		e = together()
		e.Combined = true
	case together().Outcome == report.Minor && e.Spares():
		if e.Trial = (&report.Trial{UpTo: e.Trial.UpTo, Violated: together().Trial.Violated}); e.Outcome == report.Harmless {
			e.Outcome, e.Property, e.Flags = report.Minor, together().Property, together().Flags
		}
	case together().Spares() && !t.p.Asked.Timed: // alone it never fires
		e = together()
	}
	return e
}

// unfired is the effect of a fault that never occurs in the model.
func (t *table) unfired(s scenario) report.FaultEffect {
	if x := t.p.Entry.NotApplicable[s.fault]; t.p.Entry.Exempt(s.fault, subject.Merged(t.p.Settings.Params, s.repair)) {
		return report.FaultEffect{Outcome: report.Immune, Reason: x.Reason, ActsAs: x.ActsAs}
	}
	return report.FaultEffect{Outcome: report.NotModelled}
}

// measure finds what a fault does to the check's job. Where a timed search is too large, an
// untimed one may show that tokens protect the data. It includes pauses, because an untimed model
// assumes some orders of events that durations need not ensure.
func (t *table) measure(s scenario, states int64) report.FaultEffect {
	var beside []murphi.FaultBudget
	if s.beside {
		beside = t.p.Settings.Faults
	}
	q, err := t.derive(s, t.under(s.fault, beside))
	if err != nil {
		return undecided
	}
	e := t.measureSizes(q, s, beside, states)
	if e.Outcome == report.Breaks || e.Outcome == report.Minor {
		e.Flags = flagsOf(q, s.fault, e)
	}
	if e.Outcome != report.NotDecided || !q.Asked.Timed || !q.Library || !t.guarded(s.repair) {
		return e
	}
	kinds := []murphi.FaultBudget{{Kind: "pause", Max: murphi.Unbounded}}
	for _, f := range append(slices.Clip(beside), murphi.FaultBudget{Kind: s.fault}) {
		kinds = withUnbounded(kinds, f.Kind)
	}
	if q, err = t.derive(s, subject.Change{Untimed: true, Faults: listed(kinds)}); err == nil && t.decide(q, s, states).Spares() {
		return report.FaultEffect{Outcome: report.Harmless, Trial: &report.Trial{}}
	}
	return e
}

// flagsOf returns the flags with which a check has a fault at the size that does harm.
func flagsOf(q subject.Check, kind string, e report.FaultEffect) string {
	size := e.From
	if e.Trial != nil {
		size = e.Trial.UpTo
	}
	switch {
	case size == "":
		return "--faults " + q.Asked.Faults
	case len(q.Settings.Faults) == 1 && (kind == "pause" || kind == "delay") && q.FlagOf(kind) == "":
		return "--" + kind + " " + size
	}
	return "--faults " + q.Asked.Faults + " --" + limits.SizeOf(q, kind) + " " + size
}

// measureSizes tries a fault that has a size at every size, unless the same duration bounds one
// of the faults beside it.
func (t *table) measureSizes(q subject.Check, s scenario, beside []murphi.FaultBudget, states int64) report.FaultEffect {
	flag := limits.SizeOf(q, s.fault)
	if flag == "" || slices.ContainsFunc(beside, func(f murphi.FaultBudget) bool { return q.BoundFlag(f.Kind) == flag }) {
		return t.decide(q, s, states)
	}
	limit, err := limits.OfFault(t.ctx, q, s.fault, flag, states*transitionsPerState, words.Severe(q.Properties)...)
	t.note(err)
	switch {
	case limit.Undecided:
		return undecided
	case limit.FirstUnsafe != "" && limit.LastSafe == "":
		return report.FaultEffect{Outcome: report.Breaks}
	case limit.FirstUnsafe != "":
		return report.FaultEffect{Outcome: report.Breaks, From: limit.FirstUnsafe}
	}
	// Other properties may fail only at a larger size too, and a small clock jump never fires.
	e := undecided
	d, _ := q.DurationOf(flag)
	size, _ := d.Parse(limit.LastSafe)
	if largest, err := q.WithDurations(map[string]*big.Rat{flag: size}); err == nil {
		e = t.decide(largest, s, states)
	}
	if e.Spares() {
		e.Trial.UpTo = limit.LastSafe
	} else if e.Outcome == report.NotDecided { // with a small drift, that size needs rounding
		e = t.decide(q, s, states)
	}
	return e
}

// decide checks all properties of the check of a scenario.
func (t *table) decide(q subject.Check, s scenario, states int64) report.FaultEffect {
	if q.Asked.Timed {
		states /= zoneCost
	}
	a, err := probe.Decide(t.ctx, q, subject.Effort{States: states, Headline: true, Sliced: comparesVersion(q)})
	t.note(err)
	e := report.Classify(a.Result, words.Severe(q.Properties))
	if e.Spares() && !a.Fired(s.fault) {
		return t.unfired(s)
	}
	return e
}

// under returns the change to a kind of fault beside others. A timed check gets one fault of
// that kind, because any number of short ones add up to any length.
func (t *table) under(kind string, beside []murphi.FaultBudget) subject.Change {
	if t.p.Asked.Timed {
		return subject.WithFaults(t.p.Config, subject.WithOne(t.p.Model, murphi.FaultSet{Mode: murphi.FaultsListed, List: slices.Clone(beside)}, kind).String())
	}
	return subject.WithFaults(t.p.Config, listed(withUnbounded(beside, kind)))
}

// derive returns the check of a scenario that has the faults of a change.
func (t *table) derive(s scenario, c subject.Change) (subject.Check, error) {
	c.Task, c.Safety, c.Probe, c.Advisory = "--faults "+s.fault, true, true, t.budget == checkBudget
	c.Params, c.Force = s.repair, t.contradicts(s.repair)
	return t.p.With(c)
}

// contradicts reports whether parameters differ from those that the protocol fixes.
func (t *table) contradicts(changed params) bool {
	for flag, value := range changed {
		if fixed, ok := t.p.Entry.Fixed(flag); ok && fixed != value && !t.p.IsRepair(flag, value) {
			return true
		}
	}
	return false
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

// spared returns the kinds of fault that occur and lose no data.
func spared(effects []report.FaultEffect) (kinds []string) {
	for _, e := range effects {
		if e.Spares() {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

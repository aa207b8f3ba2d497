// Package exposure finds what each fault does to a lock, as it is and with its fix. All commands
// take that from its table, so they agree. Budgets count states, so the outcome is reproducible.
package exposure

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/repair"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/specs"
)

// OfSafe tries the jobs and the faults that a SAFE check left out. The check must have properties.
func OfSafe(ctx context.Context, p subject.Check) (*report.Exposure, error) {
	t, e := newTable(p, checkBudget)
	_, off := p.Faults()
	t.kinds = slices.DeleteFunc(t.kinds, func(kind string) bool { return !slices.Contains(off, kind) })
	e.Reading, e.BothAct = t.readingAdvice(ctx, nil), t.bothAct(ctx)
	if e.Reading.Untested() && p.Reads() && slices.Contains(p.Properties, lostUpdate) { // the verdict is about that job
		e.Reading = &report.ReadingJob{Outcome: report.Harmless, Claim: p.Claim(lostUpdate, false, nil)}
	}
	e.Faults = append(t.column(ctx, scenario{beside: true}), t.unmodelled()...)
	if !p.Asked.ShortAdvice {
		t.fenceReads(ctx, e.Reading, nil)
	}
	return e, t.err
}

// AddFix adds to the result of [OfSafe] a fix for one of the faults that break the lock, and what that leaves.
func AddFix(ctx context.Context, p subject.Check, e *report.Exposure) error {
	// Every deployment has faults of its clients and its network, so their fix is the most useful.
	var common, ofService []string
	for _, f := range report.WithOutcome(e.Faults, report.Breaks) {
		if words.FaultOf("", f.Kind).Group == "service" {
			ofService = append(ofService, f.Kind)
		} else {
			common = append(common, f.Kind)
		}
	}

	t, _ := newTable(p, checkBudget)
	t.fixFirstOf(ctx, e, slices.Concat(byProminence(common), byProminence(ofService)))
	t.tryFix(ctx, e)
	return t.err
}

// OfUnsafe finds the fix of a violation, and what that leaves. The check must have properties.
func OfUnsafe(ctx context.Context, p subject.Check, repairs *repair.Search) (e *report.Exposure, err error) {
	t, e := newTable(p, checkBudget)
	t.note(repairs.Fix(ctx, e))
	e.Lease, err = longerLease(ctx, p)
	t.note(err)
	t.onlyHarms = p.Asked.ShortAdvice
	t.tryFix(ctx, e)
	return e, t.err
}

// A Query selects the parts of a [Survey].
type Query struct {
	Kinds   []string // the faults to try, each alone; nil stands for all
	Beside  bool     // the check's own faults accompany each of them
	Reading bool     // try a job that reads first
	Spared  []string // further faults for that job, each alone
	// RepairOf is the check whose fix is wanted, or nil. It has the same model.
	RepairOf *subject.Check
	// Repairs is the search for that fix, if the caller has one.
	Repairs *repair.Search
	// Thorough gives each search a larger budget, and tries the fix under each of Kinds.
	Thorough bool
}

// Survey answers a query about a lock, whatever its own verdict. It returns nil for a check
// without properties.
func Survey(ctx context.Context, p subject.Check, q Query) (*report.Exposure, error) {
	if len(p.Properties) == 0 {
		return nil, nil
	}
	b := checkBudget
	if q.Thorough {
		b = thoroughBudget
	}
	t, e := newTable(p, b)
	if q.Kinds != nil {
		t.kinds = q.Kinds
	}
	fixed := t
	if q.Repairs != nil {
		t.note(q.Repairs.Fix(ctx, e))
	} else if q.RepairOf != nil {
		if !q.Thorough {
			fixed, _ = newTable(*q.RepairOf, b)
		}
		fixed.findFix(ctx, e)
	}
	if e.Faults = t.column(ctx, scenario{beside: q.Beside}); q.Reading {
		e.Reading = t.readingAdvice(ctx, q.Spared)
		t.fenceReads(ctx, e.Reading, q.Spared)
	}
	fixed.tryFix(ctx, e)
	t.note(fixed.err)
	return e, t.err
}

// findFix sets the fix of the violation that the table's check shows. If it has none, it takes the
// first fault that breaks the lock and that a single change stops.
func (t *table) findFix(ctx context.Context, e *report.Exposure) {
	own, err := t.p.With(subject.Change{Task: "repairs"}) // the caller may be searching t.p
	if err != nil {
		return
	}
	shown, err := advice.Shown(ctx, own, repair.Quick.States)
	if t.note(err); shown != nil {
		t.p, e.Size = advice.Smallest(ctx, own, shown)
		t.note(repair.New(t.p, shown, repair.Quick).Fix(ctx, e))
		return
	}
	kinds := byProminence(t.kinds)
	if i := slices.Index(kinds, "pause"); i > 0 { // every deployment has those
		kinds[0], kinds[i] = kinds[i], kinds[0]
	}
	t.fixFirstOf(ctx, e, kinds)
}

// fixFirstOf sets the fix of the first of some faults that breaks the lock and that a single change stops.
func (t *table) fixFirstOf(ctx context.Context, e *report.Exposure, kinds []string) {
	for _, kind := range kinds {
		c := t.search(ctx, scenario{fault: kind, beside: report.EffectOf(e.Faults, kind).Combined})
		if c.Outcome != report.Breaks || probe.Spent(ctx) {
			continue
		}
		violation := &checker.PropertyResult{Name: c.Property}
		t.note(repair.New(c.check, violation, repair.Reach{Changes: 1, States: t.budget.alone}).Fix(ctx, e))
		if e.Fix != nil {
			e.Fix.Against = kind
			return
		}
	}
}

// tryFix checks the fix, if any, under every fault, because it can open a hole of its own.
func (t *table) tryFix(ctx context.Context, e *report.Exposure) {
	fix, all := e.Fix, t.budget == thoroughBudget || !t.p.Asked.ShortAdvice
	if fix == nil || !all && !slices.Contains(words.Severe(t.p.Properties), fix.Property) {
		return
	}
	fix.Faults = t.column(ctx, scenario{repair: fix.Params})
	for i, f := range fix.Faults {
		if slices.Contains(fix.NotFor, f.Kind) && f.Outcome != report.Breaks && f.Outcome != report.Immune {
			fix.Faults[i] = report.FaultEffect{Kind: f.Kind, Outcome: report.NotDecided}
		}
	}
	if all {
		fix.Reading = t.readingWith(ctx, fix.Params, []string{cmp.Or(e.Reading, &report.ReadingJob{}).Fault})
	}
}

func newTable(p subject.Check, b budget) (*table, *report.Exposure) {
	e := &report.Exposure{Property: p.Properties[0], Timed: p.Asked.Timed, NoToken: p.FencingGuard() == "", Fenced: p.Fenced(p.Settings.Params)}
	if p.Entry.Recipe != "" {
		e.Recipe, e.VersionCheck = p.Entry.Name, p.Entry.Recipe == specs.VersionCheck
	}
	if other := p.Entry.Replacement; other.Title != "" {
		e.Replacement = &report.Replacement{Faults: other.Faults, Title: other.Title, Recipe: other.Recipe}
	}
	return &table{p: p, budget: b, kinds: subject.FaultKinds(p.Model, p.Entry, p.Settings.Params)}, e
}

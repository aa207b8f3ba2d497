// Package exposure finds what each fault does to a lock, as it is and with its fix. All commands
// take that from its table, so they agree. Budgets count states, so the outcome is reproducible.
//
// An exposure is that table: the worst harm of each fault, such as lost data.
package exposure

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/specs"
)

// OfSafe tries the jobs and the faults that a SAFE check left out. The check must have properties.
func OfSafe(ctx context.Context, check *plan.Plan) (*report.Exposure, error) {
	t := newTable(check, budget.Effects)
	_, disabled := check.Faults()
	t.kinds = slices.DeleteFunc(t.kinds, func(kind string) bool { return !slices.Contains(disabled, kind) })

	e := newExposure(check)
	e.BothAct = t.bothActWithoutFault(ctx) // it comes first, so that no larger search spends its budget
	e.BothActWithoutFault = e.BothAct != nil
	e.Reading = t.readingAdvice(ctx, nil)
	verdictCoversReading := check.Reads() && slices.Contains(check.Properties, lostUpdate)
	if e.Reading.Untested() && verdictCoversReading {
		e.Reading = &report.ReadingJob{Outcome: report.Harmless, Claim: check.Claim(lostUpdate, false, nil)}
	}
	e.CrossResource = t.crossResource(ctx)
	if e.BothAct == nil {
		e.BothAct = t.bothAct(ctx)
	}
	e.FurtherPause = t.furtherPause(ctx)
	e.Faults = append(t.otherFaults(ctx), t.unmodelled()...)
	if check.Request.Timed {
		t.tryLongJob(ctx, e.Faults)
		e.Faults = append(e.Faults, t.immuneWithoutRules()...)
	}
	if check.Request.Prove {
		t.clearHarmsOfOwnFaults(ctx, e.Faults)
	}

	if !check.Request.ShortAdvice {
		t.fenceReads(ctx, e.Reading, nil)
	}
	return e, t.err
}

// AddFix adds to the result of [OfSafe] a fix for one of the faults that break the lock, and what that leaves.
func AddFix(ctx context.Context, p *plan.Plan, e *report.Exposure) error {
	// Every deployment has faults of its clients and its network, so their fix is the most useful.
	var common, ofService []string
	for _, f := range report.WithOutcome(e.Faults, report.Breaks) {
		if words.FaultOf("", f.Kind).Group == "service" {
			ofService = append(ofService, f.Kind)
		} else {
			common = append(common, f.Kind)
		}
	}

	t := newTable(p, budget.Effects)
	t.fixFirstOf(ctx, e, slices.Concat(byProminence(common), byProminence(ofService)))
	t.tryFix(ctx, e)
	return t.err
}

// OfUnsafe finds the fix of a violation, and what that leaves. The check must have properties.
func OfUnsafe(ctx context.Context, check *plan.Plan, repairs *repair.Search) (*report.Exposure, error) {
	t := newTable(check, budget.Effects)
	t.onlyHarms = check.Request.ShortAdvice

	e := newExposure(check)
	t.recordBug(addLongerLease(ctx, check, repairs.Requirements, e))
	if e.LeaseConflict != nil {
		repairs.PreferRenewal()
	}
	t.recordBug(repairs.Fix(ctx, e))
	t.tryFix(ctx, e)
	return e, t.err
}

// OnlyFix is [OfUnsafe] without what the fix leaves. It returns nil for a check without properties.
func OnlyFix(ctx context.Context, check *plan.Plan, repairs *repair.Search) (*report.Exposure, error) {
	if len(check.Properties) == 0 {
		return nil, nil
	}
	e := newExposure(check)
	return e, checker.Bug(repairs.Fix(ctx, e))
}

// A Query selects the parts of a [Survey].
type Query struct {
	Kinds   []string // the faults to try, each alone; nil stands for all
	Beside  bool     // the check's own faults accompany each of them
	Reading bool     // try a job that reads first
	Spared  []string // further faults to try on that job, each alone, such as those that spare a blind write
	// Covered are those of Spared that the job is known to withstand with its reads fenced.
	Covered []string
	// RepairOf is the check whose fix is wanted, or nil. It has the same model.
	RepairOf **plan.Plan
	// Requirements are those that a check must still be able to decide with that fix.
	Requirements report.Requirements
	// Repairs is the search for that fix, if the caller has one.
	Repairs *repair.Search
	// Tolerated are faults that are known not to break the lock alone, so they need no fix.
	Tolerated []string
	// Thorough gives each search a larger budget, and tries the fix under each of Kinds. It also tries a
	// third client and fenced reads wherever a check would.
	Thorough bool
}

// Survey answers a query about a lock, whatever its own verdict. It returns nil for a check
// without properties.
func Survey(ctx context.Context, check *plan.Plan, query Query) (*report.Exposure, error) {
	if len(check.Properties) == 0 {
		return nil, nil
	}
	t := newTable(check, budget.Effects)
	if query.Thorough {
		t.budget = budget.ThoroughEffects
		t.triesDefaults = true
	}
	if query.Kinds != nil {
		t.kinds = query.Kinds
	}
	e := newExposure(check)

	fixTable := t // the table in which the fix is tried
	switch {
	case query.Repairs != nil:
		t.recordBug(query.Repairs.Fix(ctx, e))
	case query.RepairOf != nil:
		if !query.Thorough {
			fixTable = newTable(*query.RepairOf, budget.Effects)
		}
		fixTable.requirements = query.Requirements
		fixTable.findFix(ctx, e, query.Tolerated)
	}

	e.Faults = t.column(ctx, scenario{beside: query.Beside})
	if query.Reading {
		e.Reading = t.readingAdvice(ctx, query.Spared)
		isCovered := func(kind string) bool { return slices.Contains(query.Covered, kind) }
		t.fenceReads(ctx, e.Reading, slices.DeleteFunc(slices.Clone(query.Spared), isCovered))
	}

	fixTable.tryFix(ctx, e)
	t.recordBug(fixTable.err)
	return e, t.err
}

// findFix sets e.Fix for the violation that the table's check shows, and shrinks that check if a
// smaller one has the violation too. For a check without a violation, it looks for the fix of
// another fault.
func (t *table) findFix(ctx context.Context, e *report.Exposure, tolerated []string) {
	own, err := t.check.With(plan.Change{Task: "repairs"}) // a copy, because the caller may be searching t.check
	if err != nil {
		return
	}
	violation, err := cause.Shown(ctx, own, budget.Repair)
	t.recordBug(err)
	if violation != nil {
		t.check, e.Size = cause.Smallest(ctx, own, violation)
		t.recordBug(t.repairsAside(t.check, violation, repair.Quick).Fix(ctx, e))
		return
	}

	// Every deployment has pauses, so their fix is the most useful.
	kinds := byProminence(t.kinds)
	if i := slices.Index(kinds, "pause"); i > 0 {
		kinds[0], kinds[i] = kinds[i], kinds[0]
	}
	kinds = slices.DeleteFunc(kinds, func(kind string) bool { return slices.Contains(tolerated, kind) })
	t.fixFirstOf(ctx, e, kinds)
}

// fixFirstOf sets e.Fix for the first kind of fault that breaks the lock and that a single change stops.
func (t *table) fixFirstOf(ctx context.Context, e *report.Exposure, kinds []string) {
	// The one fix must answer for all kinds. Persistence stops only a Redis restart, so it must not
	// displace the advice to use a lock that survives a failover too.
	reach := repair.Reach{Changes: 1, Budget: budget.Of(t.budget.Alone.States), General: len(kinds) > 1}
	for _, kind := range kinds {
		needsOwnFaults := report.EffectOf(e.Faults, kind).Combined
		effect := t.search(ctx, scenario{fault: kind, beside: needsOwnFaults})
		if effect.Outcome != report.Breaks || budget.Spent(ctx) {
			continue
		}

		violation := &checker.PropertyResult{Name: effect.Property}
		t.recordBug(t.repairsAside(effect.check, violation, reach).Fix(ctx, e))
		if e.Fix != nil {
			e.Fix.Against = kind
			return
		}
	}
}

// repairsAside returns the search for a fix that is not that of a verdict; see [repair.Reach.Aside].
func (t *table) repairsAside(check *plan.Plan, violation *checker.PropertyResult, reach repair.Reach) *repair.Search {
	reach.Aside = true
	repairs := repair.New(check, violation, reach)
	repairs.Requirements = t.requirements
	return repairs
}

// tryFix records what each fault, and a job that reads, does to the lock with e.Fix, if there is
// one. A fix can leave or open other holes: fenced Redis still loses data in a failover.
func (t *table) tryFix(ctx context.Context, e *report.Exposure) {
	fix := e.Fix
	if fix == nil {
		return
	}
	effects := t.column(ctx, scenario{repair: fix.Params})
	fixesSevere := slices.Contains(words.Severe(t.check.Properties), fix.Property)
	fix.Introduces = t.introduced(ctx, effects, fixesSevere)

	// A short result shows only the faults, and only beside the fix of a severe violation.
	short := t.check.Request.ShortAdvice && t.budget != budget.ThoroughEffects
	if short && !fixesSevere {
		return
	}

	fix.Faults = effects
	for i, effect := range fix.Faults {
		// The model simplifies the faults of NotFor, so surviving one of them proves nothing.
		conclusive := effect.Outcome == report.Breaks || effect.Outcome == report.Immune
		if slices.Contains(fix.NotFor, effect.Kind) && !conclusive {
			fix.Faults[i] = report.FaultEffect{Kind: effect.Kind, Outcome: report.NotDecided}
		}
	}
	if short {
		return
	}

	var breaksReading []string // without the fix
	if e.Reading != nil {
		breaksReading = []string{e.Reading.Fault}
	}
	fix.Reading = t.readingWith(ctx, fix.Params, breaksReading)
	t.addOtherHarms(ctx, fix.Reading, fix.Params)
}

// introduced returns the harms among a repair's effects that the same fault does not do without the
// repair. If listsBreaks, the result names the faults that break the repaired lock anyway.
func (t *table) introduced(ctx context.Context, effects []report.FaultEffect, listsBreaks bool) (harms []report.FaultEffect) {
	for _, kind := range byProminence(t.kinds) {
		after := report.EffectOf(effects, kind)
		var violated []string
		switch {
		case after.Outcome == report.Minor:
			violated = after.Trial.Violated
		case after.Outcome == report.Breaks && !listsBreaks:
			violated = []string{after.Property}
		default:
			continue
		}

		before := t.search(ctx, scenario{fault: kind})
		isNew := func(property string) bool {
			return before.Spares() && !slices.Contains(before.Trial.Violated, property)
		}
		if worst := slices.IndexFunc(violated, isNew); worst >= 0 {
			after.Property = violated[worst]
			after.Claim.Property = violated[worst]
			harms = append(harms, after)
		}
	}
	return harms
}

// newTable returns a table with a row for each kind of fault that is known for the lock.
func newTable(check *plan.Plan, b budget.ByScenario) *table {
	return &table{check: check, budget: b, kinds: subject.FaultKinds(check.Model, check.Entry, check.Settings.Params)}
}

// newExposure returns an exposure with the facts that need no search.
func newExposure(check *plan.Plan) *report.Exposure {
	e := &report.Exposure{
		Property: check.Properties[0],
		Timed:    check.Request.Timed,
		NoToken:  check.FencingGuard() == "",
		Fenced:   check.Fenced(check.Settings.Params),
	}
	e.ChecksVersion = check.ChecksVersion(check.Settings.Params) && !check.Entry.SameJob
	if check.Entry.Recipe != "" {
		e.Recipe = check.Entry.Name
		e.RecipeParams = specs.RecipeParams(check.Entry.Recipe)
		if token := e.RecipeParams["token"]; token != "" && token != check.DefaultOf("token") {
			e.RecipeFlags = "--token " + token
		}
		e.VersionCheck = check.Entry.Recipe == specs.VersionCheck
	}
	e.Remedies = check.Entry.Remedies
	if other := check.Entry.Replacement; other.Title != "" {
		e.Replacement = &report.Replacement{Faults: other.Faults, Title: other.Title, Recipe: other.Recipe}
	}
	return e
}

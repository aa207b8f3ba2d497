package exposure

import (
	"cmp"
	"context"
	"math/big"
	"slices"
	"strconv"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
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
	check  *plan.Plan
	answer plan.Answer
}

var undecided = cell{FaultEffect: report.FaultEffect{Outcome: report.NotDecided}}

// A table finds the effects of faults on one lock, by job and by repair.
type table struct {
	requirements report.Requirements // see [Query.Requirements]

	check  *plan.Plan
	budget budget.ByScenario
	kinds  []string // the rows: faults that the model has rules for, then those that cannot affect the lock
	// onlyHarms says that the output lists what breaks the lock, and promises nothing of the rest.
	onlyHarms bool
	// triesDefaults says that a fault spares a lock only if it also does behind the defaults of its check.
	triesDefaults bool

	mu  sync.Mutex
	err error // a bug in lockcheck; whatever else goes wrong leaves a cell undecided
}

// recordBug keeps the first error that is a bug in lockcheck, and ignores all others.
func (t *table) recordBug(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.err = cmp.Or(t.err, checker.Bug(err))
}

// unmodelled returns the standard faults that a lock of the library may suffer but its model
// lacks. Without them, the list of faults that break the lock would look complete.
func (t *table) unmodelled() (absent []report.FaultEffect) {
	known := subject.FaultKinds(t.check.Model, t.check.Entry, t.check.Settings.Params)
	for _, f := range words.Faults("") {
		if t.check.Catalogued() && !f.Reserved && !slices.Contains(known, f.Kind) {
			absent = append(absent, report.FaultEffect{Kind: f.Kind, Outcome: report.NotModelled})
		}
	}
	return absent
}

// column returns what each kind of fault does in a scenario, in the order of the table's rows.
// The likeliest faults draw on the budget first.
func (t *table) column(ctx context.Context, s scenario) []report.FaultEffect {
	beside := s.beside && len(t.check.Settings.Faults) > 0
	effects := probe.Map(ctx, &t.check.Config, byProminence(t.kinds), func(ctx context.Context, kind string) report.FaultEffect {
		effect := t.search(ctx, scenario{fault: kind, beside: beside, repair: s.repair}).FaultEffect
		effect.Kind = kind
		return effect
	})

	slices.SortFunc(effects, func(a, b report.FaultEffect) int {
		return slices.Index(t.kinds, a.Kind) - slices.Index(t.kinds, b.Kind)
	})
	return effects
}

// byProminence returns fault kinds in the order in which results name them.
func byProminence(kinds []string) []string {
	return slices.SortedStableFunc(slices.Values(kinds), words.CompareProminence)
}

// search decides one cell. It tries the fault alone and, if the scenario asks for that, together
// with the check's own faults. It skips a search that the other one makes unnecessary.
func (t *table) search(ctx context.Context, s scenario) cell {
	if !slices.Contains(t.check.Model.FaultKinds(), s.fault) {
		return t.unfired(s)
	}
	if !s.beside {
		return t.measure(ctx, s, t.budget.Alone)
	}

	// Most faults are harmless to a guarded lock. Without timers, fewer faults only mean fewer
	// runs, so a fault that is harmless together with others is harmless alone.
	together := sync.OnceValue(func() cell { return t.measure(ctx, s, t.budget.Beside) })
	togetherFirst := !t.check.Request.Timed && t.guarded(s.repair)
	if togetherFirst && together().Outcome == report.Harmless {
		return together()
	}

	// If the fault breaks the lock alone, other faults can only lower the size from which it does.
	// That is no news if they have sizes themselves: a pause and a delay simply add up.
	alone := t.measure(ctx, scenario{fault: s.fault, repair: s.repair}, t.budget.Alone)
	if alone.Outcome == report.Breaks && (alone.From == "" || t.hasSizedFault()) {
		return alone
	}
	return t.combine(ctx, alone, together())
}

// hasSizedFault reports whether a duration bounds the length or size of one of the check's own
// faults, as --max-pause does in a timed check.
func (t *table) hasSizedFault() bool {
	return slices.ContainsFunc(t.check.Settings.Faults, func(f murphi.FaultBudget) bool { return relevance.SizeFlag(&t.check.Config, f.Kind) != "" })
}

// combine returns the effect to report for a fault, given its effect alone and together with the
// check's own faults. That is the effect alone, unless the combination shows more.
func (t *table) combine(ctx context.Context, alone, together cell) cell {
	breaksAlone := alone.Outcome == report.Breaks
	interrupted := together.Outcome == report.NotDecided && ctx.Err() != nil
	switch {
	case together.Outcome == report.Breaks && (!breaksAlone || together.From != alone.From):
		// Kubernetes survives a pause of 13s, but only one of 3s during a partition.
		together.Combined = true
		return together
	case interrupted && !breaksAlone: // the rest of that search may break the lock
		return undecided
	case together.Outcome == report.Minor && alone.Outcome == report.Minor:
		alone.Trial.Violated = together.Trial.Violated
		return alone
	case together.Outcome == report.Minor && alone.Spares():
		return together
	case together.Spares() && !t.check.Request.Timed: // alone, the fault may never fire
		return together
	}
	return alone
}

// unfired returns the effect of a fault that never occurs in the model. The lock is immune to it
// only if its description gives a reason.
func (t *table) unfired(s scenario) cell {
	repaired := subject.Merged(t.check.Settings.Params, s.repair)
	if !t.check.Entry.Exempt(s.fault, repaired) {
		return cell{FaultEffect: report.FaultEffect{Outcome: report.NotModelled}}
	}
	exemption := t.check.Entry.NotApplicable[s.fault]
	immune := report.FaultEffect{Outcome: report.Immune, Reason: exemption.Reason, Assumes: exemption.Assumes}
	if exemption.More != "" {
		immune.Assumes += ". " + exemption.More
	}
	return cell{FaultEffect: immune}
}

// measure finds what the fault of a scenario does to the check's job, at any size that it can have.
func (t *table) measure(ctx context.Context, s scenario, size budget.Size) cell {
	var ownFaults []murphi.FaultBudget
	if s.beside {
		ownFaults = t.check.Settings.Faults
	}
	faulty, ok := t.derive(ctx, s, t.withFault(s.fault, ownFaults))
	if !ok {
		return undecided
	}

	// One duration can bound two faults, such as a pause and a freeze. It is not varied if it
	// bounds one of the user's.
	sizeFlag := relevance.SizeFlag(&faulty.Config, s.fault)
	boundsOwnFault := slices.ContainsFunc(ownFaults, func(f murphi.FaultBudget) bool { return faulty.Sizes(sizeFlag, f.Kind) })
	if boundsOwnFault {
		sizeFlag = ""
	}

	// Trying every size is more exact than an untimed search, but only an explanation can afford
	// to start with it.
	untimedFirst := sizeFlag != "" && t.budget == budget.Effects
	effect := undecided
	if untimedFirst {
		effect = t.withoutDurations(ctx, faulty, s, sizeFlag, size)
	}
	if effect.Outcome == report.NotDecided {
		effect = t.measureSizes(ctx, faulty, s.fault, sizeFlag, size)
	}
	if effect.Outcome == report.NotDecided && !untimedFirst {
		effect = t.withoutDurations(ctx, faulty, s, sizeFlag, size)
	}

	if effect.Spares() && !effect.answer.Fired(s.fault) {
		return t.unfired(s)
	}
	if effect.Outcome == report.Breaks || effect.Outcome == report.Minor {
		effect.Flags = t.flagsOf(effect.check, sizeFlag)
	}
	if t.triesDefaults && effect.Spares() {
		return t.behindDefaults(ctx, effect, t.flagsOf(effect.check, sizeFlag))
	}
	return effect
}

// withoutDurations tries to show with an untimed search that storage protects the data from a
// fault of a timed check at any size, which can take far fewer states. Otherwise the cell is
// undecided. sizeFlag is the duration that gives the fault its size, or "".
func (t *table) withoutDurations(ctx context.Context, timed *plan.Plan, s scenario, sizeFlag string, size budget.Size) cell {
	// A long pause breaks nearly every unguarded lock, so the search would be wasted.
	if !t.check.Request.Timed || !t.guarded(s.repair) {
		return undecided
	}
	untimed, ok := t.derive(ctx, s, plan.WorstTiming(&timed.Config))
	if !ok || caveat.Coverage(&untimed.Config, nil) != report.AllDurations {
		return undecided
	}
	effect := t.classify(ctx, untimed, size)
	if !effect.Spares() {
		return undecided
	}

	// Only the timed check's properties count. It omits whether the lock gets stuck.
	if !slices.ContainsFunc(timed.Properties, effect.answer.Violates) {
		effect.FaultEffect = report.FaultEffect{
			Outcome: report.Harmless,
			Trial:   &report.Trial{UpTo: limits.LargestSize(timed, sizeFlag)},
			Claim:   untimed.Claim(untimed.Properties[0], false, nil),
		}
		return effect
	}

	// The data is safe, but the durations may rule out the lesser harm, so that needs a timed run.
	confirmed := probe.Decide(ctx, timed, plan.Effort{Budget: size, First: true})
	t.recordBug(confirmed.Err)
	if !confirmed.Violates(effect.Property) {
		return undecided
	}
	effect.check = timed
	effect.Claim = timed.Claim(effect.Property, true, nil)
	effect.Trial.Violated = confirmed.Violated()

	onlyUntimed := func(property string) bool { return effect.answer.Violates(property) && !confirmed.Violates(property) }
	if !slices.ContainsFunc(timed.Properties, onlyUntimed) { // no size does further harm
		effect.Trial.UpTo = limits.LargestSize(timed, sizeFlag)
	}
	return effect
}

// flagsOf returns the flags that a user adds to the table's request to get the faults of a derived
// check, and its value of the duration sizeFlag, which may be "".
func (t *table) flagsOf(derived *plan.Plan, sizeFlag string) string {
	faults := "--faults " + derived.Request.Faults
	size, sized := derived.DurationOf(sizeFlag)
	if !sized {
		return faults
	}

	// "--pause 30s" is short for "--faults pause=1 --max-pause 30s". A request cannot have both
	// --pause and --max-pause, so the flags keep to the one that the user gave.
	givesLongForm := t.check.Request.Params[sizeFlag] != ""
	for _, kind := range []string{"pause", "delay", subject.ClockJump} {
		hasShortForm := derived.Sizes(sizeFlag, kind) && derived.FlagOf(kind) == ""
		if !hasShortForm || givesLongForm {
			continue
		}
		shortForm := "--" + kind + " " + size.Text
		if derived.Request.Faults == kind+"=1" {
			return shortForm
		}
		if t.check.Given(sizeFlag) {
			return faults + " " + shortForm
		}
	}
	return faults + " --" + sizeFlag + " " + size.Text
}

// measureSizes finds the size from which a kind of fault breaks the lock, or up to which it does
// not. sizeFlag is the duration to vary; if it is "", the check is searched as it is.
func (t *table) measureSizes(ctx context.Context, faulty *plan.Plan, kind, sizeFlag string, size budget.Size) cell {
	if sizeFlag == "" {
		return t.classify(ctx, faulty, size)
	}
	limit, err := limits.OfFault(ctx, faulty, kind, sizeFlag, size.Transitions(), words.Severe(faulty.Properties)...)
	t.recordBug(err)
	if limit.Undecided {
		return t.breaksAsWithFewNodes(ctx, faulty, kind, sizeFlag, size)
	}

	// Classify the fault at the size that was found, not at its default: lesser properties may
	// fail only at a large size too, and a small clock jump never fires.
	effect := t.classifyAt(ctx, faulty, sizeFlag, cmp.Or(limit.FirstUnsafe, limit.LastSafe), size)

	switch {
	case effect.Outcome == report.Breaks && limit.LastSafe != "":
		effect.From = limit.FirstUnsafe
	case effect.Spares():
		effect.Trial.UpTo = limit.LastSafe
	case effect.Outcome == report.NotDecided && limit.FirstUnsafe == "":
		// With a small drift, the largest size can only be decided by rounding. Use the default.
		effect = t.classify(ctx, faulty, size)
	}
	return effect
}

// breaksAsWithFewNodes takes the size from which a fault breaks three nodes, and tries it on the check's
// own. Bisecting takes many SAFE searches, but a violation is found early. Without one, the cell is undecided.
func (t *table) breaksAsWithFewNodes(ctx context.Context, faulty *plan.Plan, kind, sizeFlag string, size budget.Size) cell {
	const fewNodes = 3
	flag := faulty.FlagOf("nodes")
	if nodes, _ := strconv.Atoi(faulty.Settings.Params[flag]); nodes <= fewNodes {
		return undecided
	}
	small, err := faulty.With(plan.Change{Task: "--faults " + kind, Params: params{flag: strconv.Itoa(fewNodes)}, Probe: true, Advisory: true})
	if err != nil {
		return undecided
	}
	limit, err := limits.OfFault(ctx, small, kind, sizeFlag, size.Transitions(), words.Severe(faulty.Properties)...)
	t.recordBug(err)
	if limit.Undecided || limit.FirstUnsafe == "" {
		return undecided
	}

	effect := t.classifyAt(ctx, faulty, sizeFlag, limit.FirstUnsafe, size)
	if effect.Outcome != report.Breaks {
		return undecided
	}
	effect.From = limit.FirstUnsafe
	return effect
}

// classifyAt is [table.classify] with another value of a duration.
func (t *table) classifyAt(ctx context.Context, check *plan.Plan, flag, value string, size budget.Size) cell {
	duration, _ := check.DurationOf(flag)
	length, _ := duration.Parse(value)
	changed, err := check.WithDurations(map[string]*big.Rat{flag: length})
	if err != nil {
		return undecided
	}
	return t.classify(ctx, changed, size)
}

// classify searches a check, and returns its most severe harm.
func (t *table) classify(ctx context.Context, check *plan.Plan, size budget.Size) cell {
	return t.classifyWith(ctx, check, plan.Effort{Budget: size})
}

func (t *table) classifyWith(ctx context.Context, check *plan.Plan, effort plan.Effort) cell {
	effort.Headline = true
	answer := probe.Decide(ctx, check, effort)
	t.recordBug(answer.Err)

	effect := report.Classify(answer.Result, words.Severe(check.Properties))
	if effect.Outcome != report.NotDecided && len(check.Properties) > 0 {
		violated := effect.Property != ""
		effect.Claim = check.Claim(cmp.Or(effect.Property, check.Properties[0]), violated, nil)
	}
	return cell{FaultEffect: effect, check: check, answer: answer}
}

// withFault returns the change to a kind of fault beside others. A timed check gets one fault of
// that kind, because any number of short ones add up to any length.
func (t *table) withFault(kind string, beside []murphi.FaultBudget) plan.Change {
	if !t.check.Request.Timed {
		return plan.WithFaults(&t.check.Config, murphi.FaultList(withUnbounded(beside, kind)))
	}
	others := murphi.FaultSet{Mode: murphi.FaultsListed, List: beside}
	return plan.WithFaults(&t.check.Config, subject.WithOne(t.check.Model, others, kind).String())
}

// derive returns the table's check with the repair of a scenario and the faults of a change. ok
// is false if the budget is spent, or the model refuses that combination.
func (t *table) derive(ctx context.Context, s scenario, change plan.Change) (derived *plan.Plan, ok bool) {
	if budget.Spent(ctx) {
		return nil, false
	}

	change.Task = "--faults " + change.Faults
	change.Params = s.repair
	change.Safety = true
	change.Probe = true
	change.Advisory = t.budget == budget.Effects
	// Durations rarely add to the harms of a guarded lock, and each would take a second search.
	change.OnlyHarms = t.onlyHarms && !t.check.Request.Timed && t.guarded(s.repair)

	derived, err := t.check.With(change)
	return derived, err == nil
}

// guarded reports whether storage checks each write once a repair, which may be nil, is made. Such a
// lock usually survives a fault of any length, so the table picks its searches to confirm that.
func (t *table) guarded(repair params) bool {
	return cmp.Or(subject.Merged(t.check.Settings.Params, repair)[t.check.FlagOf("guard")], "none") != "none"
}

// withUnbounded adds any number of faults of a kind to a list, unless the list has that kind.
func withUnbounded(faults []murphi.FaultBudget, kind string) []murphi.FaultBudget {
	if slices.ContainsFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
		return faults
	}
	return append(slices.Clip(faults), murphi.FaultBudget{Kind: kind, Max: murphi.Unbounded})
}

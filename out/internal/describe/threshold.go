package describe

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// A Threshold is the answer of the command threshold, and its details.
type Threshold struct {
	Verdict      string // THRESHOLD or INCOMPLETE
	IsIncomplete bool
	Clause       string   // follows the verdict
	Warnings     []string // about that clause
	Parts        []Part

	// The details. Figures has the exact limits, and the settings that they are for.
	Model     string
	Sentences []string
	Figures   Facts
}

// A Part is a paragraph of an answer. Its fields are laid out in this order, and any may be empty.
type Part struct {
	Lists     []List
	Sentences []string
	Facts     Facts
}

func newThreshold(clause string, limit *checker.Limit, model report.Model) *Threshold {
	t := &Threshold{Verdict: "THRESHOLD", Clause: clause, Model: ModelName(model)}
	if limit == nil {
		return t
	}

	t.Verdict = "INCOMPLETE"
	t.IsIncomplete = true
	t.Warnings = []string{prose.Sentence(report.LimitText(limit))}
	if limit.Kind == report.LimitUndecided { // the reason may void the figures, so it comes first, as in a check
		t.Clause = report.LimitText(limit)
		t.Warnings = []string{"As configured, " + clause + "."}
	}
	return t
}

// ThresholdOf says what a lock survives, and which settings it needs.
func ThresholdOf(all *report.Tolerances) *Threshold { return thresholdIn(long, all) }

// BriefThresholdOf is [ThresholdOf] with only what the user must know or do.
func BriefThresholdOf(all *report.Tolerances) *Threshold { return thresholdIn(brief, all) }

func thresholdIn(f form, all *report.Tolerances) *Threshold {
	t, unsafeDrift := splitDrift(f, all)
	a := newThreshold(tolerancesClause(t), t.Limit, t.Request.Model)
	if t.Limit != nil && !t.IsIncomplete() {
		a = newThreshold(tolerancesClause(t), nil, t.Request.Model)
		a.Warnings = []string{"The advice is incomplete: " + report.LimitText(t.Limit) + "."}
	}
	except, _ := tolerancesExcept(t)
	a.Warnings = slices.Concat(a.Warnings, headlineWarnings(t.Request), nonEmpty(except))

	lock := Part{Sentences: nonEmpty(lockText(t), defaultJobOfFigures(t.Request))}
	if t.Unsafe {
		lock.Facts = lock.Facts.WithCommands("See how", Command(t.Request))
	}
	figures := presentFigures(f, t, unsafeDrift)
	recommendation := Part{Facts: recommendationFacts(t)}
	rest := Part{Facts: append(toleranceFix(t), toleranceConditions(f, t)...).Merged()}
	a.Parts = []Part{lock, figures, recommendation, rest}
	if hasRequirements(t) { // the recommendation answers them
		a.Parts = []Part{lock, recommendation, figures, rest}
	}

	a.Figures = toleranceFigures(all, figures.Sentences)
	return a
}

// presentFigures says what the lock does and does not survive with its present settings.
func presentFigures(f form, t *report.Tolerances, unsafeDrift []string) Part {
	unsafe := unsafeList(f, t)
	unsafe.Items = append(unsafe.Items, unsafeDrift...)
	withItems := func(lists ...List) []List { return filter(lists, func(list List) bool { return list.Items != nil }) }

	// How to outlast an outage or to shorten a takeover is the answer only for a user who has requirements.
	adviceForm := f
	if hasRequirements(t) {
		adviceForm = long
	}

	isOffered := offeredSettings(t) != nil
	var part Part
	switch {
	case isOffered && t.Recommendation.Concession == nil: // the effect of that change has given the present limits
		return Part{Lists: withItems(unsafe)}
	case t.Unsafe: // it survives nothing
		part.Sentences = takeoverSentences(adviceForm, t)
	default:
		part.Lists = withItems(safeList(f, t), unsafe)
		part.Sentences = downtimeSentences(adviceForm, t)
	}
	if isOffered && len(part.Sentences) > 0 {
		part.Sentences = slices.Insert(part.Sentences, 0, "The following times are for the present settings, not the new ones.")
	}
	return part
}

// offeredSettings returns the new settings that a result shows above the figures of the present ones, or nil.
// A reader takes what follows them to be about them, unless it says otherwise.
func offeredSettings(t *report.Tolerances) []report.OptionChange {
	switch r := t.Recommendation; {
	case !hasRequirements(t) || r.Undecided:
		return nil
	case r.Concession != nil:
		return r.Concession.Settings
	case r.Conflict || r.Keep:
		return nil
	default:
		return r.Settings
	}
}

// VariedThresholdOf says where the verdict flips as one duration varies.
func VariedThresholdOf(t *report.Threshold) *Threshold {
	a := newThreshold(variedClause(t), t.Limit, t.Model)
	a.Sentences = []string{lastAndFirst(t)}
	sentences := []string{singleFaultLimit(t.Single, nil), monotony(t), Tolerance(t.Margin, nil)}
	if t.Limit != nil { // the clause then has no figures
		sentences = append(a.Sentences, sentences...)
		a.Sentences = nil
	}

	facts := Facts{}.With("Varied", fmt.Sprintf("%s from %s to %s, in steps of %s: %s", t.Flag, t.From, t.To, t.Step, prose.Plural(t.Checks, "check")))
	if flips := flipValues(t); len(flips) > 1 {
		facts = facts.With("Flips", flips...)
	}
	for _, refused := range t.Refused {
		facts = facts.With("Refused", prose.Range(refused.From, refused.To)+": "+refused.Why)
	}
	if r := cmp.Or(t.Before, t.Beyond); r != nil {
		if t.Before == nil { // nothing is safe, so nothing has conditions
			r = new(*r)
			r.OtherConditions = nil
		}
		a.Warnings = append(a.Warnings, headlineWarnings(r)...)
		facts = facts.With("Options", r.Origins...)
		facts = facts.With("Faults", faultsText(&report.Config{Faults: r.Config.Faults}))
		facts = facts.With("Timing", timingText(&r.Config))
		facts = facts.With("Caveat", filter(Caveats(r), func(text string) bool { return !slices.Contains(a.Warnings, text) })...)
		facts = facts.With("Note", r.Notes...)
	}
	a.Parts = []Part{{Sentences: nonEmpty(sentences...)}, {Facts: facts.Merged()}}
	return a
}

// monotony says whether the verdict can flip at other values than those found, or returns "".
func monotony(t *report.Threshold) string {
	switch {
	case t.Effect == report.NotKnown:
		return fmt.Sprintf("The verdict is not known to be monotone in %s: every value was checked, and between two of them it may flip and flip back.", t.Flag)
	case len(t.Stretches) > 1 && t.Effect == report.Harms:
		return fmt.Sprintf("A larger %s is never safer, so this is the only threshold.", t.Flag)
	case len(t.Stretches) > 1 && t.Effect == report.Helps:
		return fmt.Sprintf("A larger %s is never less safe, so this is the only threshold.", t.Flag)
	}
	return ""
}

// lastAndFirst gives the values on both sides of the flip in the model's terms.
func lastAndFirst(t *report.Threshold) string {
	property := ""
	if t.Beyond != nil {
		if q := t.Beyond.Violation(); q != nil {
			property = ", where " + q.Name + " is violated"
		}
	}
	switch {
	case t.Effect == report.NoEffect:
		return fmt.Sprintf("%s has no effect here: no enabled rule depends on it.", t.Flag)
	case t.LastSafe == "" && t.FirstUnsafe == "":
		return fmt.Sprintf("%s: nothing is decided.", t.Flag)
	case t.FirstUnsafe == "" && t.Limit == nil:
		return fmt.Sprintf("%s: safe from %s to %s, no flip.", t.Flag, t.Stretches[0].From, t.Stretches[len(t.Stretches)-1].To)
	case t.LastSafe == "" && t.Limit == nil:
		return fmt.Sprintf("%s: unsafe from %s to %s, no flip%s.", t.Flag, t.Stretches[0].From, t.Stretches[len(t.Stretches)-1].To, property)
	case t.FirstUnsafe == "":
		return fmt.Sprintf("%s: safe at %s.", t.Flag, t.LastSafe)
	case t.LastSafe == "":
		return fmt.Sprintf("%s: unsafe at %s%s.", t.Flag, t.FirstUnsafe, property)
	}
	return fmt.Sprintf("%s: last safe %s, first unsafe %s%s.", t.Flag, t.LastSafe, t.FirstUnsafe, property)
}

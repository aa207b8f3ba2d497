package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// An Explanation is what the command explain says below its [Headline], before any details.
type Explanation struct {
	Except  string     // warns of the worst risk that a SAFE does not cover, or is empty
	Caption string     // says how to read Table
	Table   [][]string // a heading and a row for each fault, or nil
	Facts   Facts      // the harms that the cells cannot explain, the repair, and what the table leaves out
}

// ExplanationOf describes an explanation whose report has an exposure.
func ExplanationOf(e *report.Explanation) Explanation {
	x := Explanation{Caption: joined(defaultJobOfFigures(e.Report), faultTableCaption(e.Report)), Table: faultTable(e.Report), Facts: faultTableNotes(e)}
	if e.Report.Result.Verdict == checker.Safe {
		x.Except = exceptTogether(e)
	}
	return x
}

// faultTable returns the heading and a row for each fault of an explanation: its label in a comparison,
// its effect and, if there is a repair, its effect with that.
func faultTable(r *report.Report) (rows [][]string) {
	e := r.Exposure
	for _, fault := range byGroup(e.Faults) {
		if fault.Outcome != report.Immune { // [faultTableNotes] lists those
			rows = append(rows, faultRows(r, fault)...)
		}
	}
	if rows == nil {
		return nil
	}
	if e.Reading != nil {
		rows = append(rows, readingRow(r))
	}

	heading := []string{FaultsHeading, "now"}
	if e.Fix != nil {
		heading = append(heading, "with fix")
	}
	return slices.Insert(rows, 0, heading)
}

// faultRows returns the one or two rows of a [faultTable] for a fault's effect on the present lock.
func faultRows(r *report.Report, now report.FaultEffect) [][]string {
	label := rowLabel(now.Kind)
	fix := r.Exposure.Fix
	if fix == nil {
		return [][]string{{label, effectCell(now)}}
	}

	// If the lock already has the harm that the fix leaves, list both under "now". Otherwise
	// the fix would seem to trade one harm for another.
	withFix := report.EffectOf(fix.Faults, now.Kind)
	hasBothHarms := withFix.Property != now.Property && violates(now, withFix.Property)
	if hasBothHarms {
		return [][]string{
			{label, effectCell(now) + ",", effectCell(withFix)},
			{"", effectCell(withFix), ""},
		}
	}
	return [][]string{{label, effectCell(now), effectCell(withFix)}}
}

// readingRow returns the row of a [faultTable] for a job that reads before it writes.
func readingRow(r *report.Report) []string {
	e := r.Exposure
	label := rowLabel(report.ReadingWork)
	if e.Reading.Fault != "" {
		label += ", with " + e.Reading.Fault
	}
	row := []string{label, effectCell(report.FaultEffect{Outcome: e.Reading.Outcome})}
	if e.Fix == nil {
		return row
	}

	withFix := report.FaultEffect{Outcome: report.NotDecided}
	if job := e.Fix.Reading; job != nil {
		withFix = report.FaultEffect{Outcome: job.Outcome, Property: job.Claim.Property}
	}
	return append(row, effectCell(withFix))
}

// violates reports whether a fault that spares the most severe property is known to violate the
// given, lesser one. It is false for a fault that breaks the lock, whose search stopped there.
func violates(f report.FaultEffect, property string) bool {
	return f.Trial != nil && slices.Contains(f.Trial.Violated, property)
}

// lesserHarms explains the less severe harms of a [faultTable], with one sentence for all
// faults that do the same harm.
func lesserHarms(r *report.Report) (sentences []string) {
	type harm struct{ property, ending string }
	var harms []harm // the keys of faults, in order
	faults := map[harm][]report.FaultEffect{}
	add := func(fault report.FaultEffect, ending string) {
		key := harm{fault.Property, ending}
		if faults[key] == nil {
			harms = append(harms, key)
		}
		faults[key] = append(faults[key], fault)
	}

	fix := cmp.Or(r.Exposure.Fix, &report.Fix{})
	for _, now := range r.Exposure.Faults {
		withFix := report.EffectOf(fix.Faults, now.Kind)
		if now.Outcome == report.Minor && now.Property != withFix.Property {
			add(now, ".")
		}
		if withFix.Outcome == report.Minor {
			add(withFix, roleOfFix(now, withFix.Property))
		}
	}

	for _, h := range harms {
		causes := phrase.Or(shortNames(r, faults[h]))
		sentences = append(sentences, "After "+causes+", "+wording(r, h.property).Fails+h.ending)
	}
	return sentences
}

// roleOfFix ends a sentence about a property that the repaired lock violates. It says whether
// the same fault violates it now too, so that the reader does not wrongly blame the fix.
func roleOfFix(now report.FaultEffect, property string) string {
	switch {
	case violates(now, property):
		return ", with or without the fix."
	case now.Spares():
		return " with the fix."
	}
	// The search of the present lock stopped before it decided this property.
	return " with the fix. The lock may have that harm anyway; to test it, check that fault with --property " + property + "."
}

// byGroup orders faults as the help does. A model's own come last.
func byGroup(effects []report.FaultEffect) []report.FaultEffect {
	standard := words.Faults("")
	rank := func(e report.FaultEffect) int {
		i := slices.IndexFunc(standard, func(f words.Fault) bool { return f.Kind == e.Kind })
		if i < 0 {
			return len(standard)
		}
		return i
	}
	return slices.SortedStableFunc(slices.Values(effects), func(a, b report.FaultEffect) int { return rank(a) - rank(b) })
}

// effectCell returns the text of a cell in a [faultTable]: the length from which the fault
// does harm if that is known, or else its outcome, in the words of [Cell].
func effectCell(e report.FaultEffect) string {
	if e.From != "" {
		return "from " + e.From
	}

	switch e.Outcome {
	case report.Breaks:
		return "UNSAFE"
	case report.Minor:
		return words.HarmLabel(e.Property)
	case report.Harmless, report.Immune:
		return "SAFE"
	case report.NotModelled:
		return "untested"
	case report.NotDecided:
		return "INCOMPLETE"
	}
	return ""
}

// exceptTogether warns of the worst risk that a SAFE does not cover, above a [faultTable]. Unlike
// [worstRisk], it also knows the faults that only break the lock together. It may return "".
func exceptTogether(e *report.Explanation) string {
	worst, more := worstRisk(e.Report)
	breakTogether := combinations(e) != ""
	switch {
	case worst == "" && breakTogether:
		return "But outside this check, some faults together can break the lock."
	case worst == "":
		return ""
	case more > 0 || breakTogether:
		return "But " + worst + "; more below."
	}
	return "But " + worst + "."
}

// faultTableCaption says how to read a [faultTable].
func faultTableCaption(r *report.Report) string {
	unsafe := breaking(r.Exposure.Faults)
	if fix := r.Exposure.Fix; fix != nil {
		unsafe = slices.Concat(unsafe, breaking(fix.Faults))
	}
	text := "UNSAFE below means that this fault alone can " + harmOf(r, unsafe)
	switch {
	case !r.Exposure.Timed:
		return text + "."
	case r.Renewal == nil:
		return text + ", with your durations."
	}
	return text + ", with " + leasePhrase(r.Renewal) + "."
}

// faultTableNotes returns the facts below a [faultTable]: the harms that its cells cannot explain,
// the repair, and what the table leaves out.
func faultTableNotes(e *report.Explanation) (facts Facts) {
	r := e.Report
	exposure := r.Exposure
	facts = facts.With("Also", lesserHarms(r)...)
	facts = facts.With("Together", combinations(e))

	if fix := exposure.Fix; fix != nil {
		facts = facts.With("Fix", joined(fixText(fix, true), undecidedFix(fix)))
		facts = facts.With("Even so", hiddenHarm(r)) // the table shows what else remains
		facts = facts.WithCommands("Code", Recipes(r)...)
	} else if broken := breaking(exposure.Faults); len(broken) > 0 {
		facts = facts.With("Fix", noFix(r, exposure.Property, broken))
	}

	facts = facts.With("Reads", readingNote(exposure))
	facts = append(facts, immunityNotes(r)...)
	facts = facts.withUntested(untestedByTable(r))
	hasCaveat := slices.ContainsFunc(r.CaveatList, func(c report.Caveat) bool { return c.About == report.AboutOmissions })
	if !hasCaveat {
		facts = append(facts, omissionFacts(r)...)
	}
	return facts.Merged()
}

// readingNote names the flags that a job which reads first needs, now or with the fix. It
// returns "" if none are known.
func readingNote(e *report.Exposure) string {
	if losesUpdate(e.Reading) && e.Reading.Flags != "" {
		return lostUpdate(e.Reading)
	}
	triedWithFix := e.Fix != nil && e.Fix.Reading != nil
	if triedWithFix && e.Fix.Reading.Flags != "" {
		return "With the fix, the job that reads has " + e.Fix.Reading.Flags + " too."
	}
	return ""
}

// immunityNotes lists the faults that cannot affect the lock, each with its condition. Without one, it
// gives the reason, because that is where a model's own `not-applicable` has its condition.
func immunityNotes(r *report.Report) (facts Facts) {
	var clauses []string
	faultsOf := map[string][]string{}
	for _, fault := range report.WithOutcome(r.Exposure.Faults, report.Immune) {
		clause := ": " + fault.Reason
		if fault.Assumes != "" {
			clause = " if " + fault.Assumes
		}
		clauses = appendNew(clauses, clause)
		faultsOf[clause] = append(faultsOf[clause], faultOf(r, fault.Kind).Name)
	}

	var sentences []string
	for _, clause := range clauses {
		text := phrase.And(faultsOf[clause]) + " cannot affect this lock" + clause
		sentences = append(sentences, prose.Sentence(strings.TrimSuffix(text, ".")))
	}
	return facts.With("No effect", sentences...)
}

// untestedByTable names a harm that a [faultTable] did not look for, or returns "". Timed searches
// cannot decide liveness, so a timed table omits it even if the check itself was untimed and has it.
func untestedByTable(r *report.Report) string {
	needsUntimed := "; that needs " + cmp.Or(r.UntimedFlags, "--timing any")
	for _, q := range r.Result.Properties {
		if r.Exposure.Timed && q.Kind == "liveness" {
			return "whether " + wording(r, q.Name).Fails + needsUntimed
		}
	}

	// A timed check's own search for a stuck lock covers only its own faults.
	if r.Result.SoughtStuckLock || r.Config.Timing == "bounded" && stuckLockFlags(r) != "" {
		return "whether " + wording(r, words.Recoverable).Fails + needsUntimed
	}
	return skipped(r)
}

// combinations names the sets of faults that break the lock although each is harmless alone. It
// has a sentence for each harm, and is "" if there is no such set.
func combinations(e *report.Explanation) string {
	var harms Shared
	for _, set := range e.Sets.Minimal {
		if freezeDuplicatesPause(e, set) {
			continue
		}
		if name := combinationName(e, set); name != "" {
			harms.Add(name, Failing(set.Report, set.Report.Violation()))
		}
	}

	var sentences []string
	for _, harm := range harms.texts {
		causes := strings.Join(harms.names[harm], "; or ")
		sentences = append(sentences, prose.Sentence(harm+" after "+causes))
	}
	return strings.Join(sentences, " ")
}

// freezeDuplicatesPause reports whether a set has a suspended VM ("freeze"), and the same set with a
// pause in its place is listed too. The reader would learn nothing from both.
func freezeDuplicatesPause(e *report.Explanation, set report.FaultSet) bool {
	pause := slices.IndexFunc(e.Sets.Kinds, func(f report.Fault) bool { return f.Kind == "pause" })
	freeze := slices.IndexFunc(e.Sets.Kinds, func(f report.Fault) bool { return f.Kind == "freeze" })
	modelHasBoth := pause >= 0 && freeze >= 0
	if !modelHasBoth || set.Budgets[freeze] == 0 {
		return false
	}

	asPause := slices.Clone(set.Budgets)
	asPause[pause] += asPause[freeze]
	asPause[freeze] = 0
	return slices.ContainsFunc(e.Sets.Minimal, func(other report.FaultSet) bool { return slices.Equal(other.Budgets, asPause) })
}

// combinationName names the faults of a set. It returns "" for a single fault, which has its own row.
func combinationName(e *report.Explanation, set report.FaultSet) string {
	var names []string
	repeats := false
	for i, budget := range set.Budgets {
		fault := faultOf(e.Report, e.Sets.Kinds[i].Kind)
		if budget == 1 {
			names = append(names, fault.Name)
		} else if budget != 0 {
			names = append(names, "several "+fault.Plural)
			repeats = true
		}
	}

	if len(names) < 2 && !repeats {
		return ""
	}
	return phrase.And(names)
}

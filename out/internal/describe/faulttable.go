package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// FaultTable returns the heading and a row for each fault of an explanation: its flag, what
// happens, its effect and, if there is a repair, its effect with that.
func FaultTable(r *report.Report) (rows [][]string) {
	e := r.Exposure
	fix := e.Fix
	for _, f := range byGroup(e.Faults) {
		if f.Outcome == report.Immune {
			continue
		}
		row := []string{f.Kind, faultOf(r, f.Kind).What, effectCell(f)}
		if fix == nil {
			rows = append(rows, row)
			continue
		}
		then := report.EffectOf(fix.Faults, f.Kind)
		rows = append(rows, append(row, effectCell(then)))
		if then.Property != f.Property && violates(f, then.Property) { // or the fix would seem to trade one harm for another
			rows[len(rows)-1][2] += ","
			rows = append(rows, []string{"", "", effectCell(then), ""})
		}
	}
	if rows == nil {
		return nil
	}
	if e.Reading != nil {
		what := "the job reads, under the check's own faults"
		if e.Reading.Fault != "" {
			what = "the job reads, under " + faultOf(r, e.Reading.Fault).Short
		}
		row := []string{"reads first", what, effectCell(report.FaultEffect{Outcome: e.Reading.Outcome})}
		if fix != nil {
			row = append(row, effectCell(report.FaultEffect{Outcome: cmp.Or(fix.Reading, &report.ReadingJob{Outcome: report.NotDecided}).Outcome}))
		}
		rows = append(rows, row)
	}
	return slices.Insert(rows, 0, []string{"fault", "what happens", "now", "with fix"}[:len(rows[0])])
}

// violates reports whether a fault that spares the most severe property is known to violate another.
func violates(f report.FaultEffect, property string) bool {
	return f.Trial != nil && slices.Contains(f.Trial.Violated, property)
}

// lesserHarms explains the less severe harms of a [FaultTable]. Of a harm in the repair's column,
// it says whether the lock has it anyway.
func lesserHarms(r *report.Report) (sentences []string) {
	type harm struct{ property, ending string }
	var harms []harm
	faults := map[harm][]report.FaultEffect{}
	add := func(f report.FaultEffect, ending string) {
		h := harm{f.Property, ending}
		if faults[h] = append(faults[h], f); len(faults[h]) == 1 {
			harms = append(harms, h)
		}
	}
	for _, now := range r.Exposure.Faults {
		then := report.EffectOf(cmp.Or(r.Exposure.Fix, &report.Fix{}).Faults, now.Kind)
		if now.Outcome == report.Minor && now.Property != then.Property {
			add(now, ".")
		}
		switch {
		case then.Outcome != report.Minor:
		case violates(now, then.Property):
			add(then, ", with or without the fix.")
		case now.Spares():
			add(then, " with the fix.")
		default: // the search of the lock as it is stopped before it decided this harm
			add(then, " with the fix. The lock may have that harm anyway; to test it, check that fault with --property "+then.Property+".")
		}
	}
	for _, h := range harms {
		sentences = append(sentences, "After "+phrase.Or(shortNames(r, faults[h]))+", "+wording(r, h.property).Fails+h.ending)
	}
	return sentences
}

// byGroup orders faults as the help does. A model's own come last.
func byGroup(effects []report.FaultEffect) []report.FaultEffect {
	standard := words.Faults("")
	rank := func(e report.FaultEffect) int {
		i := slices.IndexFunc(standard, func(f words.Fault) bool { return f.Kind == e.Kind })
		return (i + len(standard) + 1) % (len(standard) + 1)
	}
	return slices.SortedStableFunc(slices.Values(effects), func(a, b report.FaultEffect) int { return rank(a) - rank(b) })
}

func effectCell(e report.FaultEffect) string {
	if e.From != "" {
		return "from " + e.From
	}
	return map[report.Outcome]string{
		report.Breaks: "UNSAFE", report.Minor: words.HarmLabel(e.Property), report.Harmless: "safe", report.Immune: "safe",
		report.NotModelled: "untested", report.NotDecided: "unknown",
	}[e.Outcome]
}

// ExceptTogether is [Except] as a sentence above a [FaultTable]. An explanation also knows the
// faults that only break the lock together.
func ExceptTogether(e *report.Explanation) string {
	switch except, more := Except(e.Report); {
	case except == "" && combinations(e) == "":
		return ""
	case except == "":
		return "But outside this check, some faults together can break the lock."
	case more > 0 || combinations(e) != "":
		return "But " + except + "; more below."
	default:
		return "But " + except + "."
	}
}

// FaultTableCaption says how to read a [FaultTable].
func FaultTableCaption(r *report.Report) string {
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
	return text + ", with " + LeaseText(r.Renewal) + "."
}

// FaultTableNotes explains the marks of a [FaultTable], and gives the repair.
func FaultTableNotes(e *report.Explanation) Facts {
	r := e.Report
	x := r.Exposure
	facts := Facts{}.With("Also", lesserHarms(r)...).With("Together", combinations(e))
	switch broken := breaking(x.Faults); {
	case x.Fix != nil: // the table shows what it leaves
		facts = facts.With("Fix", fixText(x.Fix, true, false)).With(CodeLabel, Recipes(r)...)
	case len(broken) > 0:
		facts = facts.With("Fix", noFix(r, x.Property, broken))
	}
	if x.Reading != nil && x.Reading.Outcome == report.Breaks && x.Reading.Flags != "" {
		facts = facts.With("Reads", lostUpdate(x.Reading))
	} else if x.Fix != nil && x.Fix.Reading != nil && x.Fix.Reading.Flags != "" {
		facts = facts.With("Reads", "With the fix, the job that reads has "+x.Fix.Reading.Flags+" too.")
	}
	var immune []string
	for _, f := range report.WithOutcome(x.Faults, report.Immune) {
		if f.ActsAs == "" {
			immune = append(immune, faultOf(r, f.Kind).Name)
		} else {
			facts = facts.With("Note", f.Reason)
		}
	}
	if immune != nil {
		facts = facts.With("No effect", prose.Sentence(phrase.And(immune)+" cannot affect this lock; `lockcheck show` says why"))
	}
	return facts.With("Untested", untestedByTable(r))
}

// untestedByTable names the harm that a timed [FaultTable] cannot find, whatever the verdict, or returns "".
func untestedByTable(r *report.Report) string {
	for _, q := range r.Result.Properties { // the check itself may be untimed
		if r.Exposure.Timed && q.Kind == "liveness" {
			return "whether " + wording(r, q.Name).Fails + "; that needs --timing any"
		}
	}
	return skipped(r)
}

// combinations names the sets of faults that break the lock although each is harmless alone.
func combinations(e *report.Explanation) string {
	var harms Shared
	pause := slices.IndexFunc(e.Sets.Kinds, func(k report.Fault) bool { return k.Kind == "pause" })
	freeze := slices.IndexFunc(e.Sets.Kinds, func(k report.Fault) bool { return k.Kind == "freeze" })
	for _, s := range e.Sets.Minimal {
		if pause >= 0 && freeze >= 0 && s.Budgets[freeze] != 0 { // skip a suspended VM that counts as a pause does
			asPause := slices.Clone(s.Budgets)
			asPause[pause], asPause[freeze] = asPause[pause]+asPause[freeze], 0
			if slices.ContainsFunc(e.Sets.Minimal, func(m report.FaultSet) bool { return slices.Equal(m.Budgets, asPause) }) {
				continue
			}
		}
		var names []string
		total := 0
		for i, n := range s.Budgets {
			if f := faultOf(e.Report, e.Sets.Kinds[i].Kind); n == 1 {
				names, total = append(names, f.Name), total+1
			} else if n != 0 {
				names, total = append(names, "several "+f.Plural), total+2
			}
		}
		if total > 1 {
			harms.Add(phrase.And(names), Failing(s.Report, s.Report.Violation()))
		}
	}
	var sentences []string
	for _, harm := range harms.texts {
		sentences = append(sentences, prose.Sentence(harm+" after "+strings.Join(harms.names[harm], "; or ")))
	}
	return strings.Join(sentences, " ")
}

package matrix

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// A cell's check looks behind its defaults, such as two clients and a short job. This file tells the reader of
// a table what those searches have found, and keeps its layout from giving a cell a gap.

// sharedFlags returns the flags that some cell of the table uses, so that the others need not.
func (t *Table) sharedFlags(target *column) (flags []string) {
	hasEveryKind := t.EveryFault || slices.ContainsFunc(t.faults.keywords, leavesKindsToModel)
	for role, kinds := range boundedFaults {
		isListed := func(kind string) bool { return listsFault(t.req.Faults, kind) }
		if hasEveryKind || slices.ContainsFunc(kinds, isListed) {
			flags = append(flags, target.FlagOf(role))
		}
	}
	if hasEveryKind || listsFault(t.req.Faults, "delay") {
		flags = append(flags, subject.WriteTimeoutFlag)
	}
	hasReadingRow := t.req.Baseline && target.Entry == nil
	if hasReadingRow {
		flags = append(flags, target.FlagOf("reads"))
	}
	slices.Sort(flags)
	return flags
}

// lackingFaultsGap returns the gap of a cell whose model lacks some of the faults that the user named.
func lackingFaultsGap(kinds []string) checker.Gap {
	list := strings.Join(kinds, ",")
	return checker.Gap{
		Kind: checker.GapUntested,
		Why:  "the model has no " + phrase.Or(kinds) + " fault",
		Fix:  "check this lock without " + list + " in --faults",
	}
}

// noteDefaults says in which cells a default has hidden the violation, and where the search for one has run out.
func (t *Table) noteDefaults() {
	for _, r := range t.rows {
		t.noteVariations(r)
	}
	t.noteShortfalls()
}

func (t *Table) noteVariations(r *row) {
	var texts []string
	faultsOf := map[string][]string{}
	for _, c := range r.cells {
		if c.result.Report == nil || c.result.Report.Result.Varied == nil {
			continue
		}
		text := report.VariationNote(c.result.Report.Result.Varied)
		c.Why = cmp.Or(c.Why, text)
		if faultsOf[text] == nil {
			texts = append(texts, text)
		}
		faultsOf[text] = append(faultsOf[text], c.Faults)
	}
	for _, text := range texts {
		cells := append([]string{r.CheckName(faultsOf[text][0])}, faultsOf[text][1:]...)
		t.Notes = append(t.Notes, phrase.And(cells)+": "+text+".")
	}
}

// noteShortfalls adds one note for all searches that have run out, and one for each lock that has a run-time
// error in such a search. A cell's own result says how far each got.
func (t *Table) noteShortfalls() {
	var tried []string
	locksOf := map[string][]string{}
	for _, r := range t.rows {
		failure := ""
		for _, c := range r.cells {
			if c.result.Report == nil {
				continue
			}
			for _, shortfall := range c.result.Report.Result.Shortfalls {
				if shortfall.Error != "" {
					failure = cmp.Or(failure, c.result.Name+": checked "+report.ShortfallText(shortfall)+".")
					continue
				}
				if locksOf[shortfall.With] == nil {
					tried = append(tried, shortfall.With)
				}
				locksOf[shortfall.With] = slices.Compact(append(locksOf[shortfall.With], r.Name()))
			}
		}
		if failure != "" {
			t.Notes = append(t.Notes, failure)
		}
	}
	if tried == nil {
		return
	}

	var clauses []string
	for _, what := range tried {
		clauses = append(clauses, what+" for "+someLocks(locksOf[what]))
	}
	t.shortfallNote = "Further cases were checked only in part under some faults: " + strings.Join(clauses, "; ") + "."
	t.Notes = append(t.Notes, t.shortfallNote)
}

// someLocks names a few locks, and counts more.
func someLocks(names []string) string {
	const maxNamed = 5
	if len(names) > maxNamed {
		return strconv.Itoa(len(names)) + " locks"
	}
	return phrase.And(names)
}

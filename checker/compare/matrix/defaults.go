package matrix

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// A cell's own check trusts its defaults, such as two clients and a short job. The searches behind those
// can cost more than the table, so they come last. A library lock skips them once the table has failed.

// tryDefaults finishes the verdict of each cell that promises something. cells are indexed like the batch.
func (t *Table) tryDefaults(ctx context.Context, b *batch.Batch, cells []*cell) error {
	if t.defersDefaults {
		return nil
	}
	mayPass := (t.req.isGate() || t.Selected) && !t.hasFailed()
	mustKeepData := !t.req.isGate() || t.req.Expect == report.NoDataLoss // a table that is no gate fails only if data is lost

	var queries []batch.DefaultsQuery
	for i, c := range cells {
		if c.hasUntriedDefaults() && (mayPass || !c.result.Report.Library) {
			queries = append(queries, batch.DefaultsQuery{Check: i, MustKeepData: mustKeepData})
			c.triedDefaults = true
		}
	}
	if err := b.TryDefaults(ctx, queries); err != nil {
		return err
	}

	for _, c := range cells {
		if c.result.Report != nil && c.result.Report.Result.Varied != nil {
			c.Why = report.VariationNote(c.result.Report.Result.Varied)
			c.inquiry.ForgetProperties() // they were decided with the defaults
		}
	}
	for _, r := range t.rows {
		t.noteDefaults(r)
	}
	return nil
}

// hasFailed reports whether the table fails, whatever its other cells show. With a baseline it never has,
// because that stores them all.
func (t *Table) hasFailed() bool {
	rejectsLoss := !t.req.isGate() || t.req.Expect == report.NoDataLoss || t.req.Expect == words.Safe
	return rejectsLoss && !t.req.Baseline && t.losesData()
}

// losesData reports whether some fault makes a lock lose data with the table's own job.
func (t *Table) losesData() bool {
	loses := func(c *cell) bool { return c.result.Report != nil && c.result.Report.LosesData() }
	return slices.ContainsFunc(t.rows, func(r *row) bool { return slices.ContainsFunc(r.faultCells(), loses) })
}

// hasUntriedDefaults reports whether a default may yet change the outcome of a cell that has run.
func (c *cell) hasUntriedDefaults() bool {
	r := c.result.Report
	return r != nil && r.HasUntriedDefaults && !r.LosesData()
}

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
		Why:  "the model has no " + phrase.Or(kinds) + " fault, so that is not tested",
		Fix:  "check this lock without " + list + " in --faults",
	}
}

// noteDefaults says in which cells of a lock a default has hidden the violation, or the search for one has run out.
func (t *Table) noteDefaults(r *row) {
	var texts []string
	faultsOf := map[string][]string{}
	for _, c := range r.cells {
		for _, text := range c.behindDefaults() {
			if faultsOf[text] == nil {
				texts = append(texts, text)
			}
			faultsOf[text] = append(faultsOf[text], c.Faults)
		}
	}

	for _, text := range texts {
		cells := r.CheckName(faultsOf[text][0])
		if others := faultsOf[text][1:]; len(others) > 0 {
			cells = phrase.And(append([]string{cells}, others...))
		}
		note := cells + ": " + text + "."
		t.Notes = append(t.Notes, note)
		t.defaultsNotes = append(t.defaultsNotes, note)
	}
}

// behindDefaults returns what the reader must know of the searches behind the cell's defaults.
func (c *cell) behindDefaults() (texts []string) {
	if c.result.Report == nil {
		return nil
	}
	res := c.result.Report.Result
	if res.Varied != nil {
		return []string{report.VariationNote(res.Varied)}
	}
	for _, shortfall := range res.Shortfalls {
		texts = append(texts, "checked "+report.ShortfallText(shortfall))
	}
	return texts
}

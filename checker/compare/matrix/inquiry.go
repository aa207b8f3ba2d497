package matrix

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict"
)

// A table decides nothing about a cell's harm. It says how much it wants decided, lends the results of the
// other cells, and runs the checks that [verdict.Pursue] asks for.

// extent returns how much the cells of a column must decide. The whole library has hundreds of UNSAFE
// cells, so there only a gate is worth further searches.
func (t *Table) extent(target *column) verdict.Extent {
	isUsersMurphi := target.goModel == nil && target.Entry == nil
	switch {
	case t.req.Baseline && isUsersMurphi:
		return verdict.EveryProperty
	case t.Selected || t.req.gatesHarm():
		return verdict.WorstHarm
	}
	return verdict.FirstHarm
}

// openInquiries prepares the cells of a row, which must point to their results, for [Table.pursue].
func (t *Table) openInquiries(r *row) {
	demand := verdict.Demand{
		Extent:      t.extent(r.column),
		GatesHarm:   t.req.gatesHarm(),
		Stores:      t.req.Stored == nil,
		TimedTable:  t.req.Timed,
		GivenStates: t.req.MaxStates,
	}
	for _, c := range r.cells {
		c.inquiry = verdict.Cell{
			Demand:  demand,
			Faults:  c.Faults,
			Request: c.request.Request,
			Result:  c.result,
			Target:  r.column.Target,
			Subsets: inquiriesOf(c.subsets),
		}
		if slices.ContainsFunc(c.gaps, gap.isTiming) {
			c.inquiry.Unmodelled = notModelled(texts(c.gaps))
		}
	}
}

func inquiriesOf(cells []*cell) (all []*verdict.Cell) {
	for _, c := range cells {
		all = append(all, &c.inquiry)
	}
	return all
}

// pursue has the cells decided as far as the table wants, with the models and resources of b.
func (t *Table) pursue(ctx context.Context, b *batch.Batch, cells []*cell) error {
	if err := verdict.Pursue(inquiriesOf(cells), runnerFor(ctx, b, cells)); err != nil {
		return err
	}
	for _, c := range cells {
		t.recordInquiry(c)
	}
	return nil
}

// confirmPass keeps a table from passing if a violation that it accepts hides a stuck lock or a run-time error.
// The cells must have been judged.
func (t *Table) confirmPass(ctx context.Context, b *batch.Batch, cells []*cell) error {
	if slices.ContainsFunc(cells, func(c *cell) bool { return c.result.Failed() }) {
		return nil
	}
	if err := verdict.ConfirmPass(inquiriesOf(cells), runnerFor(ctx, b, cells)); err != nil {
		return err
	}

	var undecided []string
	for _, c := range cells {
		found := &c.inquiry
		if found.FailsStep {
			c.result.Pending = report.CorrectRunTimeError
		}
		if found.AlsoStuck != "" {
			c.result.Differences = append(c.result.Differences, report.Difference{
				Severity: report.Error, From: "suite", Kind: "property", Name: found.AlsoStuck, Want: words.Holds, Got: checker.Violated.String(),
			})
			t.Notes = append(t.Notes, c.result.Name+" can also get stuck: lockcheck check "+found.StuckCommand)
		}
		c.result.Untested = cmp.Or(c.result.Untested, c.result.Pending)
		if found.ErrorUndecided {
			undecided = slices.Compact(append(undecided, c.result.Cell.Protocol))
		}
	}
	if undecided != nil {
		scope := "only a partial search for run-time errors in " + phrase.And(undecided)
		t.noteSetting(scope, report.TableSetting{Text: scope, Partly: true})
	}
	return nil
}

// runnerFor returns the function that runs the further checks of some cells.
func runnerFor(ctx context.Context, b *batch.Batch, cells []*cell) func([]verdict.FollowUp) error {
	checkOf := map[*verdict.Cell]suite.Check{}
	for _, c := range cells {
		checkOf[&c.inquiry] = c.request
	}
	return func(wanted []verdict.FollowUp) error {
		var searches followUps
		for _, search := range wanted {
			check := checkOf[search.Cell]
			check.Request = search.Request
			searches.add(check, search.Record)
		}
		return searches.run(ctx, b)
	}
}

// recordInquiry gives a cell and the table's notes what the further searches have found.
func (t *Table) recordInquiry(c *cell) {
	found := &c.inquiry
	c.openHarm = cmp.Or(found.OpenHarm, c.openHarm)
	if found.InheritedFrom != "" {
		c.Why = inheritedFrom(found.InheritedFrom)
	}
	if found.CoversAnyLease {
		c.gaps = slices.DeleteFunc(c.gaps, gap.isTiming)
	}
	if found.Unwatched != "" {
		t.Notes = append(t.Notes, found.Unwatched)
	}
}

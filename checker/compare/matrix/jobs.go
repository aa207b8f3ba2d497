package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// This file has the checks that vary the job's time, and not the faults.

// slowWork returns a cell without faults whose work takes up to twice the lease, or nil.
func (t *Table) slowWork(target *column, params map[string]string) *cell {
	if target.goModel != nil {
		return nil
	}
	work, lease := target.workFlag(), target.FlagOf("lease")
	isWholeUntimedTable := t.Selected && t.EveryFault && !t.req.Timed
	canVaryWork := work != "" && lease != "" && !target.hasGivenJobTime()
	if !isWholeUntimedTable || !canVaryWork {
		return nil
	}
	c := t.cell(target, maps.Clone(params), "none")
	slow := setting{work, "2*" + lease}
	c.request.Request.Timed = true
	c.request.Request.Params[slow.flag] = slow.value
	c.MatrixCell = &report.MatrixCell{Flags: &report.CellFlags{Added: texts([]setting{{"faults", "none"}, timed, slow})}}
	if _, err := t.plan(target, c); err != nil { // the model refuses such work
		return nil
	}
	if b := t.req.Stored; b != nil && !b.HasSlowWork() {
		t.noteMissingRow(report.SlowWork)
		if !t.req.hasExpectation() { // nothing would gate the cell
			return nil
		}
	}
	return c
}

// noteMissingRow says that a baseline is older than one of these cells.
func (t *Table) noteMissingRow(job string) {
	note := "The baseline has no row for " + job + "; --update-baseline adds it."
	if !slices.Contains(t.Notes, note) {
		t.Notes = append(t.Notes, note)
	}
}

// tryLongJobs sets NeedsShortJob. Most locks have a default job of 0s, with which a lease withstands
// any pause that is shorter than itself. That must not rank it above a lock whose job may take long.
func (t *Table) tryLongJobs(ctx context.Context, b *batch.Batch) error {
	var searches followUps
	for _, r := range t.rows {
		if r.JobTime != "0s" || r.column.hasGivenJobTime() {
			continue
		}
		for _, c := range r.faultCells() {
			if !t.outranksAnother(c) {
				continue
			}
			check := c.request
			check.Request.Params = maps.Clone(check.Request.Params)
			check.Request.Params[r.column.workFlag()] = r.column.longJobTime()
			check.Request.MaxStates = cmp.Or(t.req.MaxStates, budget.CellHarm.States)
			searches.add(check, func(long *report.Compared) {
				if long.Verdict() == words.Unsafe {
					r.NeedsShortJob = true
				}
			})
		}
	}
	return searches.run(ctx, b)
}

// longJobTime returns a duration that outlasts the column's lease, if it has one.
func (c *column) longJobTime() string {
	if lease := c.FlagOf("lease"); lease != "" {
		return "2*" + lease
	}
	return "24h"
}

func (c *column) hasGivenJobTime() bool {
	return c.params[c.workFlag()] != "" || c.params["job-time"] != ""
}

// outranksAnother reports whether a cell is SAFE under faults that make another protocol UNSAFE.
func (t *Table) outranksAnother(c *cell) bool {
	isUnsafe := func(r *row) bool {
		other := r.Cell(c.Faults)
		return other != nil && other.Verdict == words.Unsafe
	}
	isSafe := c.Verdict == words.Safe && c.Qualifier.Mark != report.NotApplicable
	return isSafe && slices.ContainsFunc(t.rows, isUnsafe)
}

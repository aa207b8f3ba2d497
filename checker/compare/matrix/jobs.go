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

// This file has the cells that vary the job, and not the faults.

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

// readingWork returns the cell in which a baseline watches a job that reads first, or nil. It is for a
// user's Murphi model, in which an edit can break that job and leave every other cell as it is.
func (t *Table) readingWork(r *row, params map[string]string, sets []faultSet) *cell {
	target := r.column
	isUsersMurphi := !r.GoModel && target.Entry == nil
	canVaryJob := r.ReadingFlags != "" && params["workload"] == ""
	if !t.req.Baseline || !isUsersMurphi || !canVaryJob || len(sets) == 0 {
		return nil
	}

	faults := sets[widest(sets)].flag
	added := []setting{{"faults", faults}, {"workload", "rmw"}}
	params = maps.Clone(params)
	params["workload"] = "rmw"
	if reads, _ := target.param("reads"); slices.Contains(reads.Values, "fenced") && params["reads"] == "" {
		params["reads"] = "fenced"
		added = append(added, setting{"reads", "fenced"})
	}

	// A proof may fail for this job alone, and an undecided cell cannot be stored.
	var omitted []string
	for _, flag := range slices.Sorted(maps.Keys(params)) {
		if target.NeedsProof(flag, params[flag]) {
			omitted = append(omitted, "--"+flag)
			delete(params, flag)
		}
	}

	c := t.cell(target, params, faults)
	c.request.Request.ImpliedFaults = t.EveryFault
	// Any other expectation is about the table's own job, and so is one that an unfenced read would fail.
	mustKeepData := t.req.Expect == report.NoDataLoss && r.Fenced && params["reads"] == "fenced"
	if !mustKeepData {
		c.request.Expect.Text = ""
	}
	if len(t.req.Properties) > 0 {
		c.request.Request.Properties = nil // a selection for that job would leave out lost updates
		omitted = append(omitted, "--property")
	}
	c.MatrixCell = &report.MatrixCell{Flags: &report.CellFlags{Added: texts(added), Omitted: omitted}}
	if _, err := t.plan(target, c); err != nil {
		return nil
	}
	if b := t.req.Stored; b != nil && !b.HasReadingWork() {
		t.noteMissingRow(report.ReadingWork)
		return nil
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

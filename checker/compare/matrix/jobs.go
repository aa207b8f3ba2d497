package matrix

import (
	"maps"
	"slices"

	"lockcheck/checker/report"
)

// This file has the cells that vary the job, and not the faults.

// slowWork returns a cell without faults whose work takes up to twice the lease, or nil.
func (t *Table) slowWork(target *column, params map[string]string) *cell {
	if target.goModel != nil {
		return nil
	}
	work, lease := target.workFlag(), target.FlagOf("lease")
	isWholeUntimedTable := t.Selected && t.EveryFault && !t.req.Timed
	canVaryWork := work != "" && lease != "" && params[work]+params["job-time"] == ""
	if !isWholeUntimedTable || !canVaryWork {
		return nil
	}
	c := t.cell(target, maps.Clone(params), "none")
	c.request.Request.Timed, c.request.Request.Params[work] = true, "2*"+lease
	if _, err := t.plan(target, c); err != nil { // the model refuses such work
		return nil
	}
	if b := t.req.Stored; b != nil && !b.HasSlowWork() {
		t.noteMissingRow(report.SlowWork)
		if t.req.Expect == "" { // nothing would gate the cell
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

	params = maps.Clone(params)
	params["workload"] = "rmw"
	if reads, _ := target.param("reads"); slices.Contains(reads.Values, "fenced") && params["reads"] == "" {
		params["reads"] = "fenced"
	}
	// A proof may fail for this job alone, and an undecided cell cannot be stored.
	maps.DeleteFunc(params, target.NeedsProof)

	c := t.cell(target, params, sets[widest(sets)].flag)
	c.request.Expect.Text = ""         // the user expects that of the table's own job
	c.request.Request.Properties = nil // a selection for that job would leave out lost updates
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

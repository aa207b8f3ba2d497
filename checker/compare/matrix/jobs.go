package matrix

import (
	"maps"
	"slices"

	"lockcheck/checker/report"
)

// This file has the cell that varies the job's time, and not the faults.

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

func (c *column) hasGivenJobTime() bool {
	return c.params[c.workFlag()] != "" || c.params["job-time"] != ""
}

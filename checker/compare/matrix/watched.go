package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// An edit can break a user's Murphi model and leave every cell as it is. This file has the two further
// checks with which a baseline notices that.

// readingWork returns the cell in which a baseline watches a job that reads first, or nil. [Table.checkReadingWork]
// gives it its faults.
func (t *Table) readingWork(r *row, params map[string]string, sets []faultSet) *cell {
	target := r.column
	isUsersMurphi := !r.GoModel && target.Entry == nil
	canVaryJob := r.ReadingFlags != "" && params["workload"] == ""
	storesCells := t.req.Baseline && len(sets) > 0
	if !storesCells || !isUsersMurphi || !canVaryJob {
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

	omitted := target.dropProofs(params)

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
	c.widestFaults = faults
	t.setReadingFaults(r, c, "none") // until the other cells have run
	return c
}

// dropProofs deletes the parameters that ask for a proof, and returns their flags. A proof may fail for a
// further check alone, and an undecided one cannot be stored.
func (c *column) dropProofs(params map[string]string) (flags []string) {
	for _, flag := range slices.Sorted(maps.Keys(params)) {
		if c.NeedsProof(flag, params[flag]) {
			flags = append(flags, "--"+flag)
			delete(params, flag)
		}
	}
	return flags
}

// setReadingFaults changes the faults of a row's cell for a job that reads.
func (t *Table) setReadingFaults(r *row, c *cell, faults string) {
	under := t.cell(r.column, nil, faults).request.Request
	req := &c.request.Request
	req.Faults = under.Faults
	req.Pause = under.Pause
	req.Delay = under.Delay
	req.ClockJump = under.ClockJump
	c.Under = faults
	c.Flags.Added[0] = "--faults " + faults
}

// checkReadingWork runs each cell for a job that reads, once the other cells have shown which faults it
// should have. cells and rowOf are indexed like the batch.
func (t *Table) checkReadingWork(ctx context.Context, b *batch.Batch, cells []*cell, rowOf []*row, stored map[*report.MatrixCell]baseline.Check) error {
	requests := map[int]request.Request{}
	for i, c := range cells {
		if c.Faults != report.ReadingWork {
			continue
		}
		t.setReadingFaults(rowOf[i], c, t.readingFaults(rowOf[i], c, stored[c.MatrixCell]))
		c.inquiry.Request = c.request.Request
		if c.Under != "none" {
			requests[i] = c.request.Request
		}
	}
	return b.Redo(ctx, requests)
}

// readingFaults returns the faults of the cell for a job that reads. They are those that the table's own
// job survives, so that the cell starts SAFE, and a later bug changes it. A stored cell keeps its own.
func (t *Table) readingFaults(r *row, reading *cell, was baseline.Check) string {
	var survived, modelled []string
	survivesAll := false
	for _, c := range r.faultCells() {
		isSafe := c.result.Report != nil && c.result.Report.Result.SearchedVerdict() == checker.Safe
		survivesAll = survivesAll || isSafe && c.flag == reading.widestFaults
		if r.singleFault(c) == "" {
			continue
		}
		modelled = append(modelled, c.Faults)
		mark := c.result.Qualifier().Mark
		if isSafe && mark != report.NotApplicable && mark != report.Untested {
			survived = append(survived, c.Faults)
		}
	}

	switch {
	case was.Name == "" && survivesAll, was.Under == reading.widestFaults:
		return reading.widestFaults
	case was.Name == "":
		return cmp.Or(strings.Join(survived, ","), "none")
	case was.Under == "": // an older release stored it with every fault
		if !survivesAll {
			t.Notes = append(t.Notes, "The baseline has "+r.Name()+" with a job that reads only under faults that break it anyway; --update-baseline narrows those.")
		}
		return reading.widestFaults
	}
	isGone := func(fault string) bool { return !slices.Contains(modelled, fault) }
	return cmp.Or(strings.Join(slices.DeleteFunc(strings.Split(was.Under, ","), isGone), ","), "none")
}

// checkOverlaps sets [report.MatrixRow.Overlap] for each model of the user's that says who acts as holder.
func (t *Table) checkOverlaps(ctx context.Context, b *batch.Batch) error {
	var searches followUps
	for _, r := range t.rows {
		if t.extent(r.column) != verdict.EveryProperty || len(r.cells) == 0 {
			continue
		}
		params := maps.Clone(r.cells[0].request.Request.Params)
		r.column.dropProofs(params)
		check := t.cell(r.column, params, "none").request
		check.Name = r.CheckName(report.Overlap)
		check.Cell = report.CellID{Protocol: r.Name(), Faults: report.Overlap}
		check.Request.Properties = []string{words.MutualExclusion}
		check.Request.Invariants = nil
		check.Request.Quick = false
		check.Request.Strict = false
		check.Request.Unsettled = nil
		check.Request.Gaps = nil
		check.Request.SharedFlags = slices.Sorted(maps.Keys(params)) // the cells use them
		check.WithoutJobTime = true
		if _, err := verdict.Plan(r.column.Target, check.Request); err != nil {
			continue
		}
		searches.add(check, func(result *report.Compared) { t.recordOverlap(r, result) })
	}
	return searches.run(ctx, b)
}

func (t *Table) recordOverlap(r *row, result *report.Compared) {
	if result.BrokenTokens { // the cells show that
		return
	}
	r.Overlap = result
	r.Overlap.Wanted = report.Wanted{Baseline: true}
	if result.Report != nil && result.Report.Result.Violates(words.MutualExclusion) {
		t.Notes = append(t.Notes, "In "+r.Name()+", two clients can act as holder without any fault.")
	}
}

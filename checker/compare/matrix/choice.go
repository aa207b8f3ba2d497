package matrix

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// This file makes the [report.Choice] of a table. It works on copies of the cells, so that the exit status
// and the formats for programs are the same with and without it.

// IsChoice reports whether the table compares named locks for faults of a given size.
func (t *Table) IsChoice() bool {
	return t.Selected && request.HasSizedFault(&t.req.Request) && !t.HasGoModel()
}

// AddChoice sets t.Choice. Call it after [Table.Run]. With offersSettings, it looks for settings
// with which each failing lock passes.
func (t *Table) AddChoice(ctx context.Context, b *batch.Batch, offersSettings bool) error {
	if err := t.addChoice(ctx, b); err != nil {
		return err
	}

	checkOf := func(lock int) request.Request {
		cells := t.rows[lock].faultCells()
		return checkOfCell(cells[len(cells)-1]) // it has the listed faults together
	}
	for i, r := range t.rows {
		if len(r.Cells) == 0 {
			continue
		}
		if err := t.addLease(i, checkOf(i)); err != nil {
			return err
		}
	}
	if !offersSettings {
		return nil
	}
	return t.addOffers(ctx, b, checkOf)
}

// addLease gives a lock of the choice the lease of a request, unless its row has that. A config file may have
// several locks, of which the request is about the one that fails. A requirement may use a lease that no cell does.
func (t *Table) addLease(i int, req request.Request) error {
	lock, target := &t.Choice.Locks[i], t.rows[i].column
	usedByCell := lock.Lease != "" && (lock.Lease != "none" || !req.HasRequirements())
	if usedByCell && !lock.Configured || !target.hasDurations() {
		return nil
	}
	p, err := verdict.Plan(target.Target, asThreshold(req))
	if err != nil {
		return err
	}
	lock.Lease, _ = p.LeaseAndJobTime()
	lock.GivenLease = givesLease(p)
	return nil
}

// addChoice sets t.Choice without any offers.
func (t *Table) addChoice(ctx context.Context, b *batch.Batch) error {
	t.Choice = t.newChoice()
	var queries []batch.LimitQuery
	first := 0 // the index of the row's first check in the batch
	for i, r := range t.rows {
		lock := &t.Choice.Locks[i]
		for n, original := range r.faultCells() {
			if original.result.Report == nil {
				continue
			}
			shown := original.copyTo(&lock.Cells[n])
			if t.hasOneSizedFault(r, original) {
				queries = append(queries, batch.LimitQuery{Check: first + n, Result: shown})
			}
		}
		first += len(r.cells)
	}

	return b.AddLimits(ctx, queries)
}

// newChoice returns the choice with what needs no further search.
func (t *Table) newChoice() *report.Choice {
	choice := &report.Choice{
		Sizes:              map[string]string{},
		JobTime:            t.req.Params[request.JobTimeFlag],
		OtherFaultsCommand: t.otherFaultsCommand(),
	}
	for _, fault := range t.givenSizes() {
		choice.Sizes[fault.Kind] = *fault.Size
	}
	if !slices.Contains(t.faults.keywords, "all") {
		choice.OtherFaults = t.unlistedFaults()
	}
	choice.SinglePause = slices.ContainsFunc(t.faults.kinds, isSinglePause)

	// The choice has its own words for the searches that ran out.
	choice.Notes = slices.DeleteFunc(slices.Clone(t.Notes), func(note string) bool { return note == t.shortfallNote })
	for _, r := range t.rows {
		lock := report.Candidate{MatrixRow: *r.MatrixRow, GivenLease: r.givenLease}
		lock.Cells = slices.Clone(r.Cells)
		choice.Locks = append(choice.Locks, lock)
	}
	return choice
}

// copyTo gives shown a copy of the result of a cell that has a report, and returns that.
func (c *cell) copyTo(shown *report.MatrixCell) *report.Compared {
	copied := new(*c.result.Unabridged())
	copied.Report = new(*copied.Report)
	copied.Report.Omissions = slices.Clip(copied.Report.Omissions)
	shown.Check = copied
	return copied
}

// hasOneSizedFault reports whether a cell has a single kind of fault, whose size the user gave.
func (t *Table) hasOneSizedFault(r *row, c *cell) bool {
	return t.Choice.Sizes[r.singleFault(c)] != "" && !c.anyLength
}

// otherFaultsCommand returns the arguments that compare the same locks under every fault, of any size.
func (t *Table) otherFaultsCommand() string {
	req := request.Request{Params: maps.Clone(t.req.Params), ConfigFiles: t.req.ConfigFiles, Fencing: t.req.Fencing, Properties: t.req.Properties}
	return Request{Protocols: t.req.Protocols, Request: req}.command()
}

// checkOfCell returns the request with which "lockcheck check" would decide a cell.
func checkOfCell(c *cell) request.Request {
	req := c.request.Request
	request.SetCell(&req, false)
	req.HarmStates = 0
	req.MustKeepData = false
	return req
}

// isSafe reports whether a check has run, and is SAFE.
func isSafe(c *report.Compared) bool { return c.Verdict() == checker.Safe.String() }

// isUnsafe reports whether a cell is UNSAFE.
func isUnsafe(c report.MatrixCell) bool { return c.Verdict == words.Unsafe }

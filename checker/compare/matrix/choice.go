package matrix

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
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
	var refills []func()
	first := 0 // the index of the row's first check in the batch
	for i, r := range t.rows {
		lock := &t.Choice.Locks[i]
		for n, original := range r.faultCells() {
			if original.result.Report == nil {
				continue
			}
			shown := original.copyTo(&lock.Cells[n])
			query := batch.LimitQuery{Check: first + n, Result: shown.result, Trusts: r.trustedIn(original), Margin: t.hasOneSizedFault(r, original)}
			queries = append(queries, query)
			refills = append(refills, func() { shown.refill(original, r.severe) })
		}
		first += len(r.cells)
	}

	if err := b.AddLimits(ctx, queries); err != nil {
		return err
	}
	for _, refill := range refills {
		refill()
	}
	return nil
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

	// The choice states the searches behind the defaults itself, because it may run more of them.
	choice.Notes = slices.DeleteFunc(slices.Clone(t.Notes), func(note string) bool { return slices.Contains(t.defaultsNotes, note) })
	for _, r := range t.rows {
		lock := report.Candidate{MatrixRow: *r.MatrixRow, GivenLease: r.givenLease}
		lock.Cells = slices.Clone(r.Cells)
		choice.Locks = append(choice.Locks, lock)
	}
	return choice
}

// copyTo returns a copy of a cell that has a report. The copy shows itself in shown.
func (c *cell) copyTo(shown *report.MatrixCell) *cell {
	copied := *c
	copied.MatrixCell = shown
	copied.result = new(*c.result.Unabridged())
	copied.result.Report = new(*copied.result.Report)
	copied.result.Report.Omissions = slices.Clip(copied.result.Report.Omissions)
	shown.Check = copied.result
	return &copied
}

// refill updates the copy of a cell if a default has hidden something from the original.
func (c *cell) refill(original *cell, severe []string) {
	res := c.result.Report.Result
	if c.result.Verdict() == original.Verdict {
		return
	}
	if res.Varied != nil {
		c.Why = report.VariationNote(res.Varied)
		c.inquiry.ForgetProperties()
	}
	c.fill(severe)
}

// trustedIn returns the defaults that the choice need not try in a cell. A table skips them all once any
// lock has failed, but a reader will choose among the others. A lock that loses data in another
// cell is ruled out, so it only needs a limit that does not rest on a short job.
func (r *row) trustedIn(c *cell) request.Trust {
	losesData := func(c *cell) bool { return c.result.Report != nil && c.result.Report.LosesData() }
	switch {
	case c.triedDefaults || !c.hasUntriedDefaults():
		return request.TrustDefaults
	case slices.ContainsFunc(r.faultCells(), losesData):
		return request.TrustDefaults &^ request.TrustJobTime
	}
	return 0
}

// hasOneSizedFault reports whether a cell has a single kind of fault, whose size the user gave.
func (t *Table) hasOneSizedFault(r *row, c *cell) bool {
	return t.Choice.Sizes[r.singleFault(c)] != "" && !c.anyLength
}

// otherFaultsCommand returns the arguments that compare the same locks under every fault, of any size.
func (t *Table) otherFaultsCommand() string {
	req := request.Request{Params: maps.Clone(t.req.Params), ConfigFiles: t.req.ConfigFiles, Fencing: t.req.Fencing, Properties: t.req.Properties}
	last := len(t.req.Protocols) - 1
	var arguments []string
	for _, name := range t.req.Protocols[:last] {
		arguments = append(arguments, phrase.Shell(name))
	}
	return strings.Join(append(arguments, req.Command(t.req.Protocols[last])), " ")
}

// checkOfCell returns the request with which "lockcheck check" would decide a cell.
func checkOfCell(c *cell) request.Request {
	req := c.request.Request
	request.SetCell(&req, false)
	req.Trusts = 0
	req.HarmStates = 0
	req.MustKeepData = false
	return req
}

// isSafe reports whether a check has run, and is SAFE.
func isSafe(c *report.Compared) bool { return c.Verdict() == checker.Safe.String() }

// isUnsafe reports whether a cell is UNSAFE.
func isUnsafe(c report.MatrixCell) bool { return c.Verdict == words.Unsafe }

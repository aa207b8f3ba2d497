package matrix

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
)

// isGate reports whether the cells are held to an expectation or a baseline, or will become one.
// It knows nothing of --fail-on, which is an option of the batch.
func (r Request) isGate() bool { return r.hasExpectation() || r.Baseline }

// hasExpectation reports whether --expect says what each cell must be.
func (r Request) hasExpectation() bool { return r.Expect != "" && r.Expect != report.AnyResult }

// onlyStores reports whether the cells become a baseline, and are held to nothing in this run.
func (r Request) onlyStores() bool { return r.Baseline && r.Stored == nil && !r.hasExpectation() }

// gatesHarm reports whether the exit status depends on what an UNSAFE cell violates.
func (r Request) gatesHarm() bool { return r.Baseline || r.Expect == report.NoDataLoss }

// gatesLiveness reports whether the exit status depends on whether a lock can get stuck.
func (r Request) gatesLiveness() bool {
	expectsVerdict := r.hasExpectation() && r.Expect != report.NoDataLoss
	return r.Baseline || expectsVerdict
}

// judge compares a cell with what the user expects, once all evidence is in. It first marks a
// result that does not answer the request, so that such a result cannot pass.
func (c *cell) judge() {
	result := c.result
	if len(c.gaps) > 0 {
		why := notModelled(texts(c.gaps))
		result.Uncovered = why
		result.Caveats = slices.Insert(result.Caveats, 0, report.Labelled(report.CaveatUntested, why+"."))
		c.Qualifier = report.Qualifier{Mark: report.Untested, Why: why}.And(c.Qualifier)
	}

	if c.mayNeedLongerFault() {
		result.Report = nil
		result.Restore = nil
		result.Skipped = "a fault that lasts long enough breaks it, and its model has no durations to say how long"
		result.Pending = result.Skipped
	}
	if c.inquiry.HasRunTimeError() {
		result.Pending = report.CorrectRunTimeError
	}

	result.Judge()
}

// mayNeedLongerFault reports whether the cell's outcome rests on a violation that may take a longer
// fault than the user asked about. Under --pause 1s, a model without durations is checked with a
// pause of any length, so its UNSAFE says nothing about one second.
func (c *cell) mayNeedLongerFault() bool {
	if !c.anyLength || c.result.Verdict() != checker.Unsafe.String() {
		return false
	}
	if wanted := c.result.Wanted; wanted.NoDataLoss && !wanted.ByDefault { // other violations do not affect this gate
		return c.result.Report.LosesData()
	}
	return true
}

// gate compares the judged cells with the baseline, and explains each failure in a note. It sets
// t.Gate if the table has an expectation or a stored baseline, or --fail-on rejects a cell.
func (t *Table) gate(comparison *report.Comparison) {
	isRejected := func(c report.Compared) bool { return len(c.Rejected()) > 0 }
	if !t.req.isGate() {
		if t.req.Expect != report.AnyResult && comparison.Tally().Differ == 0 {
			comparison.Checks = append(comparison.Checks, t.uncheckedModels()...)
		}
		t.Failure = failureLine(comparison)
		if !slices.ContainsFunc(comparison.Checks, isRejected) {
			return
		}
	}

	// Count before the baseline adds its own differences.
	var failures []string
	unexpected := comparison.Tally().Differ
	if unexpected > 0 && t.req.hasExpectation() {
		note := fmt.Sprintf("FAILED: --expect %s does not hold in %d of %d cells.", t.req.Expect, unexpected, comparison.Expecting())
		failures = append(failures, note)
	}

	failsAfterUpdate := t.req.Stored != nil && !t.passesAfterUpdate(comparison)
	if t.req.Stored != nil {
		t.req.Stored.CompareTable(&t.Matrix, comparison)
	}
	if t.req.isGate() && comparison.Tally().Differ == 0 {
		comparison.Checks = append(comparison.Checks, t.uncheckedModels()...)
	}
	for i := range comparison.Checks {
		failures = append(failures, failureNotes(&comparison.Checks[i])...)
	}

	t.Failed = failures != nil
	hasOutcome := t.req.isGate() && !t.req.onlyStores()
	if t.Failed || hasOutcome {
		t.Gate = &report.Gate{Comparison: comparison, Notes: failures, Hint: t.gatingTheRest(), FailsAfterUpdate: failsAfterUpdate}
		if t.req.hasExpectation() {
			t.Gate.Expect = t.req.Expect
		}
	} else if hint := t.gatingTheRest(); t.req.onlyStores() && hint != "" { // it cannot be stored
		t.Notes = append(t.Notes, hint)
	}
}

// passesAfterUpdate reports whether the cells can be stored, and would then pass. They must not yet have
// been compared with the old baseline.
func (t *Table) passesAfterUpdate(comparison *report.Comparison) bool {
	tally := comparison.Tally()
	if tally.Differ > 0 || tally.Open > 0 || t.RequireCells() != nil {
		return false
	}
	_, err := baseline.OfTable(&t.Matrix, comparison)
	return err == nil
}

// failureNotes says why a cell does not pass, unless its verdict in the table shows that.
func failureNotes(result *report.Compared) (notes []string) {
	if rejected := result.Rejected(); len(rejected) > 0 {
		notes = append(notes, fmt.Sprintf("FAILED: %s is SAFE with a caveat of --fail-on %s.", result.Name, rejected[0].Kind))
	}

	fromBaseline := slices.IndexFunc(result.Differences, func(d report.Difference) bool { return d.From == "baseline" })
	switch {
	case fromBaseline >= 0:
		notes = append(notes, fmt.Sprintf("FAILED: %s %s.", result.Name, result.Differences[fromBaseline]))
	case result.Failed() && (result.Cell.Faults == report.SlowWork || result.Cell.Faults == report.ReadingWork): // JSON has no such cell
		notes = append(notes, fmt.Sprintf("FAILED: %s: %s.", result.Name, result.Differences[0]))
	case result.Untested != "":
		notes = append(notes, fmt.Sprintf("INCOMPLETE: %s: %s.", result.Name, result.Untested))
	}
	return notes
}

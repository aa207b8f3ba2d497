package baseline

import (
	"fmt"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A lock that is taken from a healthy holder loses no data if storage is fenced, so no cell changes. A
// baseline therefore also stores whether two clients of a user's model can act as holder without any fault.

// overlapOf returns what a baseline records of a [report.MatrixRow.Overlap]. It has no verdict if that is undecided.
func overlapOf(check *report.Compared) Check {
	stored := Check{Name: strings.TrimPrefix(check.Name, "./")}
	if check.Report == nil {
		return stored
	}
	switch check.Report.Result.Decision(words.MutualExclusion) {
	case checker.Holds:
		stored.Verdict = words.Safe
		stored.Cell = outcome{}.text(words.Safe)
	case checker.Violated:
		stored.Verdict = words.Unsafe
		stored.Cell = outcome{harm: words.MutualExclusion}.text(words.Unsafe)
	}
	return stored
}

// storedOverlaps returns [overlapOf] for each row that has one. It fails if one is undecided.
func storedOverlaps(m *report.Matrix) (all []Check, err error) {
	for _, row := range m.Rows {
		if row.Overlap == nil {
			continue
		}
		stored := overlapOf(row.Overlap)
		if stored.Verdict == "" {
			return nil, fmt.Errorf("the check %q was not decided", stored.Name)
		}
		all = append(all, stored)
	}
	return all, nil
}

// compareOverlap adds a check to c unless it is as stored. If was is zero, it only says how to store it.
func compareOverlap(m *report.Matrix, c *report.Comparison, check *report.Compared, was Check) {
	now := overlapOf(check)
	failed := *check
	switch {
	case was.Name == "":
		m.Notes = append(m.Notes, "The baseline does not say whether "+check.Cell.Protocol+" can have two holders without a fault; --update-baseline adds that.")
		return
	case now.Cell == was.Cell:
		return
	case now.Verdict == "":
		failed.Untested = "it is undecided whether two clients can act as holder"
	default:
		change := changedCell(words.MutualExclusion, was.Cell, now.Cell)
		change.Cell = report.CellChange{WasHarm: was.decode(nil).outcome.harm, NowHarm: now.decode(nil).outcome.harm}
		failed.Differences = []report.Difference{change}
	}
	c.Checks = append(c.Checks, failed)
}

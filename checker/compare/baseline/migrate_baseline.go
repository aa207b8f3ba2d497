package baseline

import (
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// This file reads the baselines of earlier releases, so that an upgrade alone fails no gate.

// HasSlowWork reports whether the baseline has the row [report.SlowWork], which older releases left out.
func (b *Baseline) HasSlowWork() bool { return b.hasRow(report.SlowWork) }

// HasReadingWork is the same for [report.ReadingWork].
func (b *Baseline) HasReadingWork() bool { return b.hasRow(report.ReadingWork) }

func (b *Baseline) hasRow(faults string) bool {
	return slices.ContainsFunc(b.Checks, func(c Check) bool { return c.id().Faults == faults })
}

// withoutOldMarks removes the marks from a stored outcome that only an older release would give to this cell.
func withoutOldMarks(c *report.MatrixCell, stored outcome, check *report.Compared) outcome {
	stored.vacuous = stored.vacuous && isVacuous(c, check)

	// The mark "partial" also stood for the faults of other columns, and for a Go step that never fires.
	own := ownMark(c, check)
	byOtherColumns := c.Faults == "all" && (own == "" || c.Qualifier.Mark == report.Partial)
	byIdleStep := own == "" && check.Report.IdleSteps != nil
	if stored.mark == report.Partial && (byOtherColumns || byIdleStep) {
		stored.mark = own
	}
	return stored
}

// storesLesserHarm reports whether an older release stored the same result, but named the violation
// that a flag causes where the cell now names the lost data.
func (r *record) storesLesserHarm(today *report.Report) bool {
	violation := today.Violation()
	if violation == nil || violation.CausedBy == "" {
		return false
	}
	promisesNothing := r.names(upholds) == nil
	return promisesNothing && r.outcome == outcome{verdict: words.Unsafe, harm: violation.Name}
}

// hasRealInvariants reports whether each invariant that a stored check upholds is known to have been able to fail.
// Release 0.9.0 lists no constants. It is the first to record hazards, and marks a constant as vacuous.
func (c Check) hasRealInvariants(stored outcome) bool {
	return c.Constant != nil || c.Reaches != "" && !stored.vacuous
}

// addUnlistedConstants completes was, the record of c, if c is from a suite of release 0.9.0, which
// left out the invariants that no rule can violate.
func (c Check) addUnlistedConstants(was, now *record) {
	if c.Constant == nil && was.realInvariants {
		was.add(upholds, now.names(isConstant)...)
	}
}

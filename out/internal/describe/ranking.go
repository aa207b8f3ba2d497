package describe

import (
	"slices"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// A headline ranks locks. This file finds where a rank comes from the check, and not from the lock.

// exemptionsBehindRank returns the conditions under which a lock is spared a fault that breaks another one.
// It leaves the version of a server to the cell's note.
func exemptionsBehindRank(m *report.Matrix, row *report.MatrixRow) (clauses []string) {
	for i := range row.Cells {
		c := &row.Cells[i]
		breaksOther := func(other report.MatrixRow) bool { return hasVerdict(&other, c.Faults, words.Unsafe) }
		if c.Qualifier.Mark != report.NotApplicable || !slices.ContainsFunc(m.Rows, breaksOther) {
			continue
		}
		for _, condition := range CellConditions(row, c) {
			if condition.ExemptsFault && !condition.NamesVersion {
				clauses = appendNew(clauses, condition.Text)
			}
		}
	}
	return clauses
}

func hasVerdict(row *report.MatrixRow, faults, verdict string) bool {
	c := row.Cell(faults)
	return c != nil && c.Verdict == verdict
}

// exampleLeases names each lock that may look worse than another only for a lease that the user did not give.
func exampleLeases(m *report.Matrix) string {
	if !m.Selected {
		return ""
	}
	var sentences []string
	for _, row := range m.Rows {
		if shortfall := leaseShortfall(m, &row); shortfall != "" {
			sentences = append(sentences, "For "+lockName(&row)+", the lease of "+row.Lease+" is only an example, and "+shortfall+".")
		}
	}
	if sentences == nil {
		return ""
	}
	return prose.OneLine(joined(sentences...)) + " Give yours with --ttl."
}

// leaseShortfall says what an example lease is too short for, if its lock is UNSAFE where another is SAFE.
// Otherwise it returns "".
func leaseShortfall(m *report.Matrix, row *report.MatrixRow) string {
	for _, c := range row.Cells {
		if c.Verdict != words.Unsafe || c.Check == nil || c.Check.Report == nil || c.Check.Report.ExampleLease == "" {
			continue
		}
		for _, other := range m.Rows {
			if !hasVerdict(&other, c.Faults, words.Safe) || other.Cell(c.Faults).Qualifier.Mark == report.NotApplicable {
				continue
			}
			if job := c.Check.Report.Job; job != nil && job.Outlasts != "" && isShorter(row.Lease, job.Time) {
				return "shorter than the job"
			}
			if isShorter(row.Lease, other.Lease) {
				return "shorter than that of " + lockName(&other)
			}
		}
	}
	return ""
}

// isShorter compares two durations. It is false if either is none, such as "any".
func isShorter(a, b string) bool {
	first, errFirst := time.ParseDuration(a)
	second, errSecond := time.ParseDuration(b)
	return errFirst == nil && errSecond == nil && first < second
}

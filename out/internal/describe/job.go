package describe

import (
	"slices"
	"strings"

	"lockcheck/checker/report"
)

// jobOf names the job of a table's row, or returns "" if it is unknown.
func jobOf(row *report.MatrixRow) string {
	writes := "one write"
	if row.Writes != "1" {
		writes = row.Writes + " writes"
	}
	return map[string]string{"write": writes, "rmw": "a read and " + writes, "two-resources": writes + " to each of two resources"}[row.Workload]
}

// scopeOf returns the end of a claim about a row: its job, and then its conditions.
func scopeOf(row *report.MatrixRow, conditions []string) (text string) {
	if job := jobOf(row); job != "" {
		if text = ", for a job of " + job; row.Workload != "rmw" {
			text += " and no read"
		}
	}
	if conditions != nil {
		text += "," + provided(conditions)
	}
	return text
}

// Job says which job a table is about, and gives the flags for one that reads first. It returns ""
// if no protocol's job is known.
func Job(m *report.Matrix) string {
	var jobs Shared
	flags := ""
	for _, row := range m.Rows {
		jobs.Add(row.Name(), jobOf(&row))
		flags = max(flags, row.ReadingFlags) // those of a fenced lock include the others
	}
	if !m.Selected || jobs.texts == nil {
		return ""
	}
	clauses := slices.Clone(jobs.texts)
	for i, job := range clauses {
		if names := jobs.names[job]; len(names) < len(m.Rows) {
			clauses[i] += " for " + someNames(names)
		}
	}
	text := "The job is " + strings.Join(clauses, "; ") + "."
	if flags != "" {
		text += " If yours reads first, add " + flags + "."
	}
	return text
}

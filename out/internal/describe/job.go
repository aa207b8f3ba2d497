package describe

import (
	"strings"

	"lockcheck/checker/report"
)

// jobOf names the job that a protocol was checked with, or returns "" if it is unknown.
func jobOf(row *report.MatrixRow) string {
	writes := "one write"
	if row.Writes != "1" {
		writes = row.Writes + " writes"
	}

	switch row.Workload {
	case "write":
		return writes
	case "rmw":
		return "a read and " + writes
	case "two-resources":
		return writes + " to each of two resources"
	}
	return ""
}

// scopeOf returns the end of a claim about a protocol, which limits the claim to what was checked:
// ", for a job of one write and no read, if your code does what the model does".
func scopeOf(row *report.MatrixRow, conditions []string) (text string) {
	if job := jobOf(row); job != "" {
		text = ", for a job of " + job
		if row.Workload != "rmw" {
			text += " and no read"
		}
	}
	if conditions != nil {
		text += "," + provided(conditions)
	}
	return text
}

// Job says which job a table of selected protocols is about, and gives the flags for a job that
// reads first. It returns "" if no protocol's job is known.
func Job(m *report.Matrix) string {
	var jobs Shared
	readingFlags := ""
	for _, row := range m.Rows {
		jobs.Add(row.Name(), jobOf(&row))
		// A fenced lock's flags extend those of the others, so the greatest string serves all.
		readingFlags = max(readingFlags, row.ReadingFlags)
	}
	if !m.Selected || jobs.texts == nil {
		return ""
	}

	var clauses []string
	for _, job := range jobs.texts {
		if protocols := jobs.names[job]; len(protocols) < len(m.Rows) {
			job += " for " + someNames(protocols)
		}
		clauses = append(clauses, job)
	}

	text := "The job is " + strings.Join(clauses, "; ") + "."
	if readingFlags != "" {
		text += " If yours reads first, add " + readingFlags + "."
	}
	return text
}

// jobCondition returns the condition "the job writes without reading" if a claim about a protocol
// needs it: reads may be unsafe, and the workload is unknown, so that [scopeOf] cannot name the job.
func jobCondition(row *report.MatrixRow) []string {
	if row.Workload != "" || !readsInDoubt(row) {
		return nil
	}
	return []string{blindJob}
}

// readsInDoubt reports whether a job that reads first may fare worse than the row's job.
func readsInDoubt(row *report.MatrixRow) bool {
	return row.Reading != nil && row.Reading.Outcome != report.Harmless
}

// provided turns conditions into the end of a sentence: " if A, and B". It returns "" for none.
func provided(conditions []string) string {
	if conditions == nil {
		return ""
	}
	return " if " + strings.Join(conditions, ", and ")
}

// forReadingJob says what a job that reads first needs beyond the flags that [Job] gives, or returns "".
func forReadingJob(row *report.MatrixRow) string {
	switch job := row.Reading; {
	case !readsInDoubt(row):
		return ""
	case job.Outcome != report.Breaks:
		return "A job that reads first is untested."
	case job.Flags == "":
		return "A job that reads first can lose an update."
	case row.ReadingFlags == "--workload rmw "+job.Flags: // [Job] gives all that it needs
		return ""
	default:
		return "A job that reads first also needs " + job.Flags + "."
	}
}

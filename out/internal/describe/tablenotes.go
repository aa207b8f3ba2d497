package describe

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// libraryNotes returns the small print of the whole library's table.
func libraryNotes(m *report.Matrix) (notes []string) {
	isStarred := func(c report.MatrixCell) bool {
		return c.Qualifier.Mark != "" && c.Qualifier.Mark != report.NotApplicable
	}
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return slices.ContainsFunc(row.Cells, isStarred) }) {
		notes = append(notes, "ok*: SAFE under a restriction, or without some of the faults; compare the protocols by name for details.")
	}

	const maxReasons = 3
	if reasons := exemptions(m); len(reasons) > maxReasons {
		notes = append(notes, "n/a: the lock has no such fault. lockcheck show NAME says why, and what a SAFE assumes.")
	} else {
		notes = append(append(notes, reasons...), "SAFE holds within a model's size and assumptions, which lockcheck check lists.")
	}

	notes = append(notes, "ok: SAFE. A number: UNSAFE, after that many steps. ?: INCOMPLETE. A dot: not checked.")
	faults := MatrixFaults(m.Rows)
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return len(row.Cells) < len(faults) }) {
		notes = append(notes, "A dash: the protocol does not model that fault; combinations leave it out.")
	}
	if settings := checkedPhrase(m); settings != "" {
		notes = append(notes, "Checked "+settings+".")
	}
	return append(notes, scopeNotes(m)...)
}

// verdictLimits returns the notes that keep a reader from taking an UNSAFE or a SAFE for more than it is.
func verdictLimits(f form, m *report.Matrix) (notes []string) {
	anyLength := "A pause, delay or loss of messages may last any time, so it can outlast a lease or session. To check yours, run a second table with --job-time, and --pause or --delay."
	onlyStorage := "Fencing protects only storage. Even in a SAFE cell, two clients may both act as holder" + happensTwice + "."
	if f == brief {
		anyLength = "A pause, delay or loss may outlast any lease. To check yours, use --pause or --delay with --job-time."
		onlyStorage = "Fencing protects only storage" + happensTwice + "."
	}

	if slices.ContainsFunc(m.Rows, breaksUnderUnboundedFault) {
		notes = append(notes, anyLength)
	}
	isFenced := func(row report.MatrixRow) bool { return row.Fenced }
	if slices.ContainsFunc(m.Rows, isFenced) && len(m.Properties) == 0 {
		notes = append(notes, onlyStorage)
	}
	return notes
}

// unsoughtStuckLocks names the locks that have a SAFE cell without a search for a stuck lock, as a phrase that
// follows "Checked". It may be empty.
func unsoughtStuckLocks(m *report.Matrix) string {
	var locks Shared // by the flags that make the search
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			if c.Verdict == words.Safe && c.Check != nil && c.Check.Report != nil {
				locks.Add(row.Protocol, stuckLockFlags(c.Check.Report))
			}
		}
	}

	var clauses []string
	for _, flags := range locks.texts {
		clauses = append(clauses, "not whether "+phrase.Or(locks.names[flags])+" can get stuck ("+flags+")")
	}
	return clauseList(clauses...)
}

// stuckLockFlags returns the flags with which a check would look for a stuck lock, or "" if it needs none.
func stuckLockFlags(r *report.Report) string {
	for _, s := range r.Skipped {
		if s.Name == words.Recoverable {
			return s.Flags
		}
	}
	return ""
}

// jobsOfAnyLength names the locks whose job may take longer than the user has said, as a phrase that follows
// "Checked". It may be empty. The brief form omits a lock that is SAFE all the same.
func jobsOfAnyLength(f form, m *report.Matrix) string {
	isSafe := func(c report.MatrixCell) bool { return c.Verdict == words.Safe }
	var locks []string
	for _, row := range m.Rows {
		isMoot := f == brief && every(row.Cells, isSafe)
		if row.IgnoresJobTime && !isMoot {
			locks = append(locks, row.Name())
		}
	}
	if locks == nil {
		return ""
	}
	return phrase.And(locks) + " with a job of any length"
}

// breaksUnderUnboundedFault reports whether a library lock loses data under a pause or delay of any length.
func breaksUnderUnboundedFault(row report.MatrixRow) bool {
	isUntimed := row.Backend != "" && row.Lease == ""
	return isUntimed && slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool {
		return c.Worst == checker.Violated && slices.Contains([]string{"pause", "freeze", "delay"}, c.Faults)
	})
}

// scopeNotes says what a table has checked and what it has not, other than its sizes and settings.
func scopeNotes(m *report.Matrix) (notes []string) {
	unchecked := 0
	for _, row := range m.Rows {
		unchecked += len(filter(row.Cells, func(c report.MatrixCell) bool { return c.Verdict == "" }))
		if row.Timed != nil {
			ignored := "This table ignores the durations of " + row.Name() + "."
			notes = append(notes, joined(ignored, withOwnDurations(row.Timed), MarginText(row.Timed), timedWarning(row.Timed)))
		}
	}
	for _, note := range m.Notes {
		if _, isSetting := m.CheckedWith[note]; !isSetting && !slices.Contains(m.Restated, note) {
			notes = append(notes, note)
		}
	}
	if m.Stopped != "" {
		notes = append(notes, fmt.Sprintf("PARTIAL: %s; %s not checked.", m.Stopped, prose.Plural(unchecked, "cell")))
	}
	return notes
}

// checkedPhrase lists the sizes and settings of a table, as a phrase that follows "Checked". It may be empty.
func checkedPhrase(m *report.Matrix) string {
	var forAll, forSome []string
	for _, note := range m.Notes {
		switch setting, isSetting := m.CheckedWith[note]; {
		case !isSetting:
		case setting.Partly:
			forSome = append(forSome, setting.Text)
		default:
			forAll = append(forAll, setting.Text)
		}
	}
	for _, name := range m.Properties {
		forAll = append(forAll, "--property "+phrase.Shell(name))
	}
	clauses := append(nonEmpty(phrase.And(forAll)), forSome...)
	if len(clauses) == 0 {
		return ""
	}
	return "with " + strings.Join(clauses, ", and with ")
}

// exemptions gives the reason for each n/a that has no note.
func exemptions(m *report.Matrix) (sentences []string) {
	type reason struct{ faults, why string }
	var reasons []reason
	names := map[reason][]string{}
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			if c.Qualifier.Mark != report.NotApplicable || m.Selected && notesOf(long, &row, &c) != nil {
				continue
			}
			r := reason{c.Faults, c.Qualifier.Why}
			if names[r] == nil {
				reasons = append(reasons, r)
			}
			names[r] = append(names[r], row.Name())
		}
	}
	for _, r := range reasons {
		sentences = append(sentences, fmt.Sprintf("%s is n/a for %s: %s.", r.faults, commaList(names[r]), r.why))
	}
	return sentences
}

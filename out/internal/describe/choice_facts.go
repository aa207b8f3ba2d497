package describe

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// choiceFacts returns what follows the cells of a choice. Each statement stands once, for all the locks that share it.
func choiceFacts(f form, m *report.Matrix) Facts {
	evidence := *m
	evidence.Rows = nil
	for i := range m.Choice.Locks {
		evidence.Rows = append(evidence.Rows, withAllResults(&m.Choice.Locks[i]))
	}
	remarks := remarksOf(&evidence)
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			if c.Check != nil && c.Check.Report != nil && c.Check.Report.Result.Varied != nil {
				remarks.others.Add(row.Name(), c.Why)
			}
		}
	}

	return Facts{}.
		With("Settings", offerNotes(m.Choice)...).
		With("Undecided", undecidedLocks(m)...).
		With("Warning", slices.Concat(remarks.warnings.Sentences(), readingSentences(m))...).
		With("Assumes", choiceAssumptions(f, &evidence)...).
		withUntested(remarks.gaps.Sentences()...).
		With("Note", slices.Concat(verdictLimits(f, m), remarks.others.Sentences(), scopeNotes(m))...).
		With("Checked", clauseList(choiceScope(m, &evidence), jobsOfAnyLength(f, m), unsoughtStuckLocks(m))).
		With("Left out", prose.OneLine(f.leftOut(uncheckedFaults(m)))).
		WithCommands("See all", otherFaultsCommand(m)).
		WithCommands("See why", choiceSeeWhy(m))
}

// withAllResults returns a lock's row with further cells for its requirements and for the settings that it is offered.
func withAllResults(lock *report.Candidate) report.MatrixRow {
	row := lock.MatrixRow
	row.Cells = slices.Clone(row.Cells)
	row.Caveats = maps.Clone(row.Caveats)
	add := func(c *report.MatrixCell) {
		row.Cells = append(row.Cells, *c)
		caveats := slices.Clone(c.Check.Caveats)
		for i := range caveats { // without its advice, which check gives, a problem is the same for several locks
			caveats[i].Brief = cmp.Or(caveats[i].Brief, caveats[i].Problem)
		}
		row.Caveats[c.Faults] = caveats
	}

	if lock.Check != nil { // only that check knows whether a requirement uses a setting
		isUnused := func(c report.Caveat) bool {
			return c.About == report.AboutUnusedFlag || c.About == report.AboutUntimedDuration
		}
		for faults, caveats := range row.Caveats {
			row.Caveats[faults] = slices.DeleteFunc(slices.Clone(caveats), isUnused)
		}
	}
	for _, q := range lock.Requirements() {
		add(requirementResult(lock, q.Flag))
	}
	if lock.Offer != nil && lock.Offer.Check != nil {
		add(&report.MatrixCell{Faults: "other settings", Verdict: words.Safe, Check: lock.Offer.Check})
	}
	return row
}

// offerNotes says what the offered settings rest on, and why a failing lock has none.
func offerNotes(choice *report.Choice) []string {
	var notes Shared
	for _, lock := range choice.Locks {
		offer := lock.Offer
		if offer == nil {
			continue
		}
		notes.Add(lock.Name(), joined(prose.Uncapitalize(prose.Sentence(offer.Obstacle)), offer.Advice))
		if offer.Settings == nil {
			continue
		}

		text := "checked," + withHeadroom()
		takeover := (&report.Candidate{Check: offer.Check}).Requirement(failoverFlag)
		switch {
		case offer.LacksHeadroom:
			text = fmt.Sprintf("checked, but with less than %d%% to spare", report.HeadroomPercent)
		case takeover != nil && !hasRoomForTakeover(takeover.Availability, takeover.Value):
			text += " except in the takeover"
		}
		if offer.Uncovered != "" {
			text += "; " + offer.Uncovered
		}
		if offer.ModelOnly {
			text += "; no test runs a real client"
		}
		notes.Add(lock.Name(), text)
		for _, option := range offer.Settings {
			if option.Note != "" {
				notes.Add(lock.Name(), option.Name+": "+option.Note)
			}
		}
	}
	return notes.Sentences()
}

// undecidedLocks says why a check has no verdict, unless a cell or a note does.
func undecidedLocks(m *report.Matrix) []string {
	var reasons Shared
	for _, lock := range m.Choice.Locks {
		check := lock.Check
		switch {
		case check == nil:
		case check.Report == nil:
			reasons.Add(lock.Name(), check.Skipped)
		case check.Pending != "" && check.Report.Result.Gaps == nil:
			reasons.Add(lock.Name(), check.Pending)
		case check.Report.Result.Gaps != nil:
			for _, gap := range check.Report.Result.Gaps {
				if gap.Bound == "" || gap.Bound == "0s" { // a cell has the bound on the job
					reasons.Add(lock.Name(), gap.String())
				}
			}
		case check.Report.Result.Limit != nil:
			reasons.Add(lock.Name(), report.LimitText(check.Report.Result.Limit))
		default:
			reasons.Add(lock.Name(), check.Uncovered)
		}
	}
	return reasons.Sentences()
}

// choiceScope lists the sizes and flags that no row shows, as a phrase that follows "Checked".
func choiceScope(m, evidence *report.Matrix) string {
	unshown := *m
	unshown.Notes = filter(m.Notes, func(note string) bool { return !m.CheckedWith[note].InChoice })

	var partly []string
	for _, row := range evidence.Rows {
		hasShortfall := func(c report.MatrixCell) bool {
			return c.Check != nil && c.Check.Report != nil && c.Check.Report.Result.Shortfalls != nil
		}
		if slices.ContainsFunc(row.Cells, hasShortfall) {
			partly = append(partly, row.Name())
		}
	}
	if partly == nil {
		return checkedPhrase(&unshown)
	}
	return clauseList(checkedPhrase(&unshown), "larger cases only in part for "+phrase.And(partly))
}

// uncheckedFaults names the first faults that a choice has no row for, and counts the others.
func uncheckedFaults(m *report.Matrix) (items []string) {
	choice := m.Choice
	if choice.SinglePause && choice.OtherFaults != nil {
		items = append(items, "a second pause")
	}

	const named = 2
	kinds := slices.SortedStableFunc(slices.Values(choice.OtherFaults), words.CompareProminence)
	if len(kinds) > named+1 {
		kinds = append(kinds[:named:named], fmt.Sprint(len(kinds)-named, " other faults"))
	}
	return append(items, kinds...)
}

func otherFaultsCommand(m *report.Matrix) string {
	if uncheckedFaults(m) == nil {
		return ""
	}
	return "lockcheck compare " + m.Choice.OtherFaultsCommand
}

// choiceSeeWhy returns the command for one failure that no offer explains, or "".
func choiceSeeWhy(m *report.Matrix) string {
	unexplained := *m
	unexplained.Rows = nil
	missed := ""
	for _, lock := range m.Choice.Locks {
		if !lock.Fails() || lock.Offer != nil {
			continue
		}
		unexplained.Rows = append(unexplained.Rows, lock.MatrixRow)
		if lock.Check != nil {
			missed = cmp.Or(missed, CheckCommand(lock.Check.Report, lock.Check.Command))
		}
	}
	return cmp.Or(seeWhy(&unexplained), missed)
}

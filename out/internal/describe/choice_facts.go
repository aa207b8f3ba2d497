package describe

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// choiceFacts returns what follows the cells of a choice. Each statement stands once, for all the locks that share it.
func choiceFacts(m *report.Matrix) Facts {
	evidence := *m
	evidence.Rows = nil
	for i := range m.Choice.Locks {
		evidence.Rows = append(evidence.Rows, withAllResults(&m.Choice.Locks[i]))
	}
	remarks := remarksOf(&evidence)
	addJobNotes(&remarks.others, m)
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
		With("Assumes", choiceAssumptions(&evidence)...).
		withUntested(append(remarks.gaps.Sentences(), unsoughtStuckLocks(m))...).
		With("Note", slices.Concat(verdictLimits(m), remarks.others.Sentences(), scopeNotes(m))...).
		With("Checked", choiceScope(m, &evidence)).
		With("Left out", notCheckedText(m)).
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

// choiceAssumptions lists the conditions of every safe cell and limit, grouped by the locks that share them.
func choiceAssumptions(m *report.Matrix) []string {
	var shared Shared
	locks := 0               // that have any
	var environment []string // such as "no latency (--travel)", which is about no lock in particular
	oneLatency := assumeOneLatency(m)
	for i := range m.Rows {
		clauses := assumptionsOf(&m.Rows[i])
		for _, clause := range clauses {
			if strings.HasSuffix(clause, " (--drift)") || isAboutLatency(clause) && oneLatency {
				environment = appendNew(environment, clause)
			} else {
				shared.Add(m.Rows[i].Name(), clause)
			}
		}
		locks += min(len(clauses), 1)
	}

	namesOf := func(clause string) string { return strings.Join(shared.names[clause], ", ") }
	groups := groupBy(shared.texts, namesOf)
	slices.SortStableFunc(groups, func(a, b []string) int { return len(shared.names[b[0]]) - len(shared.names[a[0]]) })

	var texts []string
	if slices.ContainsFunc(m.Choice.Locks, func(lock report.Candidate) bool { return len(lock.Cells) > 0 }) {
		texts = append(texts, jobAssumption(m))
	}
	if len(groups) > 0 && len(shared.names[groups[0][0]]) == locks {
		environment = append(environment, groups[0]...)
		groups = groups[1:]
	}
	texts = append(texts, strings.Join(environment, "; "))
	for _, group := range groups {
		texts = append(texts, namesOf(group[0])+": "+strings.Join(group, "; "))
	}
	return texts
}

func isAboutLatency(clause string) bool { return strings.HasSuffix(clause, " (--travel)") }

// assumeOneLatency reports whether no two locks assume different latencies, as DynamoDB and Redis do.
func assumeOneLatency(m *report.Matrix) bool {
	var latencies []string
	for i := range m.Rows {
		for _, clause := range filter(assumptionsOf(&m.Rows[i]), isAboutLatency) {
			latencies = appendNew(latencies, clause)
		}
	}
	return len(latencies) <= 1
}

// openingOfRequirement matches what a condition need not repeat in a list of assumptions.
var openingOfRequirement = regexp.MustCompile(`^The result for --\S+ assumes that `)

// assumptionsOf returns the conditions of a lock's cells as clauses. It omits the lease, which has a row.
func assumptionsOf(row *report.MatrixRow) (clauses []string) {
	for i := range row.Cells {
		c := &row.Cells[i]
		conditions := CellConditions(row, c)
		if conditions == nil && c.Check != nil && c.Check.Report != nil && c.Check.Report.HasSafeLimit() {
			conditions = c.Check.Conditions()
		}
		for _, condition := range conditions {
			switch {
			case condition.ListsDefaults:
				isNoLease := func(item string) bool { return !strings.HasPrefix(item, "a lease of ") }
				clauses = appendNew(clauses, filter(strings.Split(condition.Text, ", "), isNoLease)...)
			case !slices.Contains(row.Caveats[c.Faults].Warnings().Texts(), condition.Sentences):
				clauses = appendNew(clauses, prose.Uncapitalize(openingOfRequirement.ReplaceAllString(condition.Text, "")))
			}
		}
		if isDeclaredExemption(row, c) {
			clauses = appendNew(clauses, c.Qualifier.Why)
		}
		for _, omission := range cellOmissions(c) {
			if !slices.Contains(commonOmissions(row), omission) {
				clauses = appendNew(clauses, omission)
			}
		}
	}
	return clauses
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
	return strings.Join(nonEmpty(checkedPhrase(&unshown), "larger cases only in part for "+phrase.And(partly)), "; ")
}

// notCheckedText names the faults that a choice has no row for, or returns "".
func notCheckedText(m *report.Matrix) string {
	choice := m.Choice
	var items []string
	if choice.SinglePause && choice.OtherFaults != nil {
		items = append(items, "a second pause")
	}

	const named = 2
	kinds := slices.SortedStableFunc(slices.Values(choice.OtherFaults), words.CompareProminence)
	if len(kinds) > named+1 {
		kinds = append(kinds[:named:named], fmt.Sprint(len(kinds)-named, " other faults"))
	}
	if items = append(items, kinds...); items == nil {
		return ""
	}
	return prose.OneLine("not checked: " + phrase.And(items))
}

func otherFaultsCommand(m *report.Matrix) string {
	if notCheckedText(m) == "" {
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

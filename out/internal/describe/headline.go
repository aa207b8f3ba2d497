package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// Conclusion says in a line or two which of the named protocols to choose. It returns "" for the whole library.
func Conclusion(m *report.Matrix) string {
	switch all := summaries(m); {
	case !m.Selected:
		return ""
	case all == nil:
		return prose.OneLine(underSomeFaults(m))
	case len(all) == 1:
		return all[0].String()
	case all[0].rank == rankGood:
		return prose.OneLine(bestLocks(all))
	default:
		return prose.OneLine(noGoodLock(all))
	}
}

// bestLocks names the protocols that no fault breaks, with all their conditions.
func bestLocks(all []summary) string {
	var names, needs []string
	first, only, faults := all[0].row, true, "every fault here"
	job := first
	for _, s := range all {
		sameClaim := promise(s.row, 1) == promise(first, 1) && fewFaults(s.row) == fewFaults(first)
		if s.rank != rankGood || !sameClaim {
			only = only && slices.ContainsFunc(s.row.Cells, breaks)
			continue
		}
		names = append(names, s.row.Name())
		if s.row.Workload == "write" { // the weakest claim
			job = s.row
		}
		for _, condition := range conditions(s.row) {
			needs = appendNew(needs, condition)
		}
		if s.row.Cell("all").Qualifier.Mark == report.Partial {
			faults = "every modelled fault"
		}
	}
	text := someNames(names) + " " + promise(first, len(names)) + " under " + cmp.Or(fewFaults(first), faults)
	if only && fewFaults(first) == "" && len(names) < len(all) {
		text = "Only " + text
	}
	return text + scopeOf(job, needs) + "."
}

// fewFaults names the faults of a model that has so few that "every fault" would mislead.
// It returns "" for any other model.
func fewFaults(row *report.MatrixRow) string {
	hasEveryRow := row.Cell("all").Qualifier.Mark != report.Partial
	if row.Backend != "" && hasEveryRow { // a library lock that "every fault here" describes
		return ""
	}

	const few = 3
	var kinds []string
	for _, c := range row.Cells {
		isSingleFault := c.Faults != "none" && c.Faults != "all"
		if isSingleFault && c.Qualifier.Mark != report.NotApplicable {
			kinds = append(kinds, c.Faults)
		}
	}
	if len(kinds) == 0 || len(kinds) > few {
		return ""
	}
	return faultList(row, kinds) + " (no other fault is modelled)"
}

// promise says what n protocols like that of a row do if their most severe property holds.
func promise(row *report.MatrixRow, n int) string {
	switch {
	case row.Worst == "":
		return prose.Verb(n, "is", "are") + " SAFE"
	case words.LosesData(row.Worst):
		return prose.Verb(n, "keeps", "keep") + " data safe"
	}
	return prose.Verb(n, "satisfies ", "satisfy ") + row.Worst
}

// noGoodLock names the protocol that a repair makes good. If there is none, it tells the protocols
// apart by a client pause, because every deployment has those.
func noGoodLock(all []summary) string {
	text := "No lock here is safe under every fault."
	var survivors, needs, repaired []string
	var first *report.MatrixRow // of the repaired
	broken, flags := 0, ""
	for _, s := range all {
		if !slices.ContainsFunc(s.row.Cells, breaks) {
			text = "No lock here is known to be safe under every fault."
		}
		if fix := completeFix(s.row); fix != "" && (first == nil || fix == flags && promise(s.row, 1) == promise(first, 1)) {
			first, flags, repaired = cmp.Or(first, s.row), fix, append(repaired, s.row.Name())
		}
		if c := s.row.Cell("pause"); survivesPause(s.row) && s.rank < rankUnusable {
			survivors = append(survivors, s.row.Name())
			for _, condition := range jobCondition(s.row) {
				needs = appendNew(needs, condition)
			}
		} else if c != nil && breaks(*c) && s.row.Timed == nil { // its own durations might save it
			broken++
		}
	}
	withstand := someNames(survivors) + prose.Verb(len(survivors), " withstands", " withstand") + " a client pause" + provided(needs) + "."
	switch {
	case repaired != nil:
		return text + " With " + flags + ", " + someNames(repaired) + " " + promise(first, len(repaired)) + " under each single modelled fault" + scopeOf(first, nil) + "."
	case broken == len(all):
		return text + " A client pause breaks each of them."
	case survivors == nil:
		return text
	case broken > 0 && broken+len(survivors) == len(all):
		return text + " Only " + withstand
	}
	return text + " " + withstand
}

// completeFix returns the flags of the advised repair if that leaves no single fault to break the lock, or else "".
func completeFix(row *report.MatrixRow) string {
	e := row.Advice
	if e == nil || e.Fix == nil || !e.Fix.Fencing || e.Size != "" || !slices.ContainsFunc(row.Cells, breaks) {
		return ""
	}
	open := func(f report.FaultEffect) bool { return f.Outcome == report.Breaks || f.Outcome == report.NotDecided }
	if fix := e.Fix; len(fix.Faults) == 0 || slices.ContainsFunc(fix.Faults, open) || fix.Unverified {
		return ""
	}
	return e.Fix.Flags
}

func survivesPause(row *report.MatrixRow) bool {
	return plainSafe(row.Cell("pause"))
}

// breaks reports whether a cell violates the most severe property.
func breaks(c report.MatrixCell) bool { return c.Worst == checker.Violated }

// cellHarm says what can happen in an UNSAFE cell, after "can".
func cellHarm(row *report.MatrixRow, c *report.MatrixCell) string {
	return rowWording(row, cmp.Or(c.Harm, c.Property)).Harm
}

// underSomeFaults sorts the protocols by their worst cell.
func underSomeFaults(m *report.Matrix) string {
	const safe, open = "SAFE", "not fully checked"
	outcomes, names, faults := []string{safe}, map[string][]string{}, MatrixFaults(m.Rows)
	harms := map[string]bool{} // the outcomes that have a verb of their own
	for _, row := range m.Rows {
		outcome := safe
		worst := slices.IndexFunc(row.Cells, breaks)
		if worst < 0 {
			worst = slices.IndexFunc(row.Cells, func(c report.MatrixCell) bool { return c.Verdict == "unsafe" })
		}
		switch {
		case worst >= 0:
			outcome = "can " + cellHarm(&row, &row.Cells[worst])
			if words.LosesData(row.Worst) && !slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool { return c.Worst != checker.Holds }) {
				outcome += ", but not " + rowWording(&row, row.Worst).Harm
			}
			harms[outcome] = true
		case len(row.Cells) < len(faults) || slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool { return !plainSafe(&c) && c.Qualifier.Mark != report.NotApplicable }):
			outcome = open
		case !slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool { return plainSafe(&c) }):
			outcome = "not affected"
		}
		outcomes, names[outcome] = appendNew(outcomes, outcome), append(names[outcome], row.Name())
	}
	var clauses []string
	for _, outcome := range outcomes {
		if n := len(names[outcome]); n > 0 && harms[outcome] {
			clauses = append(clauses, someNames(names[outcome])+" "+outcome)
		} else if n > 0 {
			clauses = append(clauses, someNames(names[outcome])+prose.Verb(n, " is ", " are ")+outcome)
		}
	}
	if len(faults) == 0 {
		return ""
	}
	return "In these checks, " + strings.Join(clauses, "; ") + "."
}

// someNames lists the first few names, and counts the rest.
func someNames(names []string) string {
	const few = 4
	if len(names) > few+1 {
		names = append(names[:few:few], fmt.Sprint(len(names)-few, " more"))
	}
	return phrase.And(names)
}

package describe

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// A fit says whether a lock of a choice meets the user's requirements.
type fit int

const (
	fits             fit = iota
	fitsWithSettings     // other settings have passed their check
	cannotFit            // a search has ruled all settings out
	failsAsItIs          // nothing is known of other settings
	fitUnknown           // it has not failed, but something is unchecked
)

func fitOf(m *report.Matrix, lock *report.Candidate) fit {
	switch offer := lock.Offer; {
	case offer != nil && offer.Settings != nil:
		return fitsWithSettings
	case offer != nil && offer.Impossible:
		return cannotFit
	case lock.Fails():
		return failsAsItIs
	case isFullyChecked(m, lock):
		return fits
	}
	return fitUnknown
}

// isFullyChecked reports whether a lock that has not failed is SAFE in every row.
func isFullyChecked(m *report.Matrix, lock *report.Candidate) bool {
	if lock.Check != nil && (lock.Check.Verdict() != words.Safe || lock.Check.Uncovered != "") {
		return false
	}
	hidesHarm := func(c report.Caveat) bool { return c.About == report.AboutConstantInvariant && words.LosesData(c.Step) }
	return every(MatrixFaults(m.Rows), func(faults string) bool {
		c := lock.Cell(faults)
		if c == nil || c.Verdict != words.Safe || slices.ContainsFunc(lock.Caveats[faults], hidesHarm) {
			return false
		}
		mark := c.Qualifier.Mark
		return mark == "" || mark == report.NotApplicable || mark == report.Restricted
	})
}

// choiceHeadline says which locks meet the requirements, which only need other settings, and which cannot.
func choiceHeadline(m *report.Matrix) string {
	locks := m.Choice.Locks
	byFit := map[fit][]report.Candidate{}
	for i := range locks {
		f := fitOf(m, &locks[i])
		byFit[f] = append(byFit[f], locks[i])
	}

	goal := "your requirements"
	if leavesDataUnchecked(m) {
		goal += " for " + phrase.And(m.Properties) + " alone"
	}
	passing, fixable := byFit[fits], byFit[fitsWithSettings]
	var text string
	switch {
	case len(locks) > 1 && len(passing) == len(locks):
		text = allOf(len(locks)) + " meet " + goal + "."
	case len(locks) > 1 && len(passing)+len(fixable) == len(locks) && !slices.ContainsFunc(fixable, hasUncoveredOffer):
		text = allOf(len(locks)) + " can meet " + goal + ", but " + needOtherSettings(fixable) + "."
	default:
		text = strings.Join(fitClauses(byFit, goal), "; ") + "."
	}

	sentences := []string{text, ourLeases(m.Choice, byFit[failsAsItIs]), choiceOfJob(m)}
	for _, lock := range locks {
		if lock.Ambiguity != "" {
			sentences = append(sentences, "For "+lock.Name()+", "+lock.Ambiguity)
		}
	}
	return prose.OneLine(joined(sentences...))
}

// fitClauses has a clause for each group of locks, the best first.
func fitClauses(byFit map[fit][]report.Candidate, goal string) (clauses []string) {
	add := func(locks []report.Candidate, singular, plural string) {
		if locks != nil {
			clauses = append(clauses, namesOfLocks(locks)+" "+prose.Verb(len(locks), singular, plural))
		}
	}
	add(byFit[fits], "meets "+goal, "meet "+goal)
	if clauses != nil {
		goal = "them"
	}
	if fixable := byFit[fitsWithSettings]; fixable != nil {
		clauses = append(clauses, needOtherSettings(fixable))
		if partly := filter(fixable, hasUncoveredOffer); len(partly) > 0 {
			add(partly, "is not fully checked with those", "are not fully checked with those")
		}
	}
	impossible := "cannot meet " + goal + " with any lease"
	add(byFit[cannotFit], impossible, impossible)
	for _, group := range groupBy(byFit[failsAsItIs], failureOf) {
		add(group, "can "+failureOf(group[0]), "can "+failureOf(group[0]))
	}
	for _, group := range groupBy(byFit[fitUnknown], needsShortJob) {
		if needsShortJob(group[0]) {
			add(group, "depends on the job's length", "depend on the job's length")
		} else {
			add(group, "is not fully checked", "are not fully checked")
		}
	}
	return clauses
}

// hasUncoveredOffer reports whether a lock's offered settings were checked for only a part of the question.
func hasUncoveredOffer(lock report.Candidate) bool { return lock.Offer.Uncovered != "" }

func needsShortJob(lock report.Candidate) bool {
	return slices.ContainsFunc(lock.Cells, func(c report.MatrixCell) bool { return jobBound(&c) != "" })
}

// failureOf says how a lock fails, after "can".
func failureOf(lock report.Candidate) string {
	harms := nonEmpty(outcomeOf(&lock.MatrixRow, len(lock.Cells)).harm)
	for flag, harm := range map[string]string{outageFlag: "lose the lock in the outage", failoverFlag: "take over too late"} {
		if c := requirementResult(&lock, flag); c != nil && c.Verdict == words.Unsafe {
			harms = append(harms, harm)
		}
	}
	if len(harms) == 0 {
		return "fail"
	}
	slices.Sort(harms)
	return phrase.And(harms)
}

// needOtherSettings says that the settings of some locks fall short. The row for the lease says whose they are.
func needOtherSettings(locks []report.Candidate) string {
	return namesOfLocks(locks) + prose.Verb(len(locks), " needs", " need") + " other settings"
}

// ourLeases says which failing locks might pass with the user's lease, which is unknown, or returns "".
func ourLeases(choice *report.Choice, failing []report.Candidate) string {
	failsBySize := func(c report.MatrixCell) bool {
		kind, _, _ := strings.Cut(c.Faults, "=")
		return c.Verdict == words.Unsafe && (kind == "none" || choice.Sizes[kind] != "" && !strings.Contains(c.Faults, ","))
	}
	isMissed := func(q report.Requirement) bool { return q.Verdict == checker.Unsafe }
	ours := filter(failing, func(lock report.Candidate) bool {
		return hasOurLease(lock) && (slices.ContainsFunc(lock.Cells, failsBySize) || slices.ContainsFunc(lock.Requirements(), isMissed))
	})
	if len(ours) == 0 {
		return ""
	}
	return "For " + namesOfLocks(ours) + ", the lease is only assumed. Give yours with --ttl."
}

// choiceOfJob says that the cells rest on jobs whose length the user did not give, or returns "".
func choiceOfJob(m *report.Matrix) string {
	restsOnDefault := func(c report.MatrixCell) bool {
		return c.Check != nil && c.Check.Report != nil && DefaultJob(c.Check.Report) != "" || jobBound(&c) != ""
	}
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return slices.ContainsFunc(row.Cells, restsOnDefault) }) {
		return "This is for each lock's default job. Give yours with --job-time."
	}
	return ""
}

func namesOfLocks(locks []report.Candidate) string {
	var names []string
	for _, lock := range locks {
		names = append(names, lockName(&lock.MatrixRow))
	}
	return someNames(names)
}

// allOf stands for all of several locks at the start of a sentence.
func allOf(n int) string {
	if word := map[int]string{2: "Both", 3: "All three", 4: "All four", 5: "All five"}[n]; word != "" {
		return word
	}
	return "All " + report.Number(int64(n))
}

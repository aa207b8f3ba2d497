package describe

import (
	"cmp"
	"slices"
	"strconv"

	"lockcheck/checker/report"
)

// This file words the findings of a result that has more than one. See [report.Report.Flaws].

// A Finding is one of several races that a result shows, with what is said before and after its steps.
type Finding struct {
	Name      string // "Finding 2"
	Harm      string // a clause
	Sentences []string
	Fix       string // sentences, or empty
	Verify    string // a command, or empty
	Draw      string // a command, or empty

	Report *report.Report // has the run to show
}

// FindingOf describes the flaw that has an index in [report.Report.Flaws].
func FindingOf(index int, flaw report.Flaw) Finding {
	f := Finding{Name: "Finding " + strconv.Itoa(index+1), Harm: flawHarm(flaw)}
	if index == 0 { // the answer itself is about it
		return f
	}

	r := flaw.Report.WithFaultlessRun()
	f.Report = r
	f.Sentences = flawSentences(flaw)
	f.Draw = drawCommand(r)
	switch e := r.Exposure; {
	case e == nil:
	case e.Fix == nil:
		f.Fix = noFix(r, r.Violation().Name, askedFaults(r))
	case e.Fix.Misses.Flags() != nil || hiddenHarm(r) != "":
		f.Fix = joined(fixText(e.Fix, true), fixRequirements(e.Fix), hiddenHarm(r))
	case !e.Fix.Unverified:
		f.Fix = joined(fixText(e.Fix, false), fixRequirements(e.Fix), fixSize(e), undecidedFix(e.Fix))
		if e.Fix.FailsAssertion {
			f.Fix += " Verify fails until you have repaired finding 1 too."
		}
		f.Verify = CheckCommand(r, cmp.Or(e.Fix.FullSizeCommand, e.Fix.Command))
	}
	return f
}

// Facts returns what follows the steps.
func (f Finding) Facts() Facts {
	return Facts{}.With("Fix", f.Fix).WithCommands("Verify", f.Verify).WithCommands("Draw", f.Draw)
}

// furtherAnswers continues the [Answer] with a clause for each further finding.
func furtherAnswers(r *report.Report) (clauses []string) {
	for _, flaw := range r.FurtherFlaws {
		harm := Failing(flaw.Report, flaw.Report.Violation())
		switch {
		case flaw.Repair == nil:
			clauses = append(clauses, "and, in another run, "+harm)
		case flaw.Claim.Property == r.Violation().Name:
			clauses = append(clauses, "and, even with "+repairName(flaw)+", another race does the same")
		default:
			clauses = append(clauses, "and, even with "+repairName(flaw)+", "+harm)
		}
	}
	return clauses
}

func repairName(flaw report.Flaw) string {
	if flaw.Repair.OnlyFencing {
		return "fencing"
	}
	return flaw.Repair.Flags
}

// flawHarm says what goes wrong in a finding, as a clause.
func flawHarm(flaw report.Flaw) string {
	harm := Failing(flaw.Report, flaw.Report.Violation())
	if flaw.Repair == nil {
		return harm
	}
	return "even with " + repairName(flaw) + ", " + harm
}

// flawSentences returns what is said between the heading of a further finding and its steps.
func flawSentences(flaw report.Flaw) []string {
	r := flaw.Report.WithFaultlessRun()
	size := ""
	if flaw.Size != "" {
		size = "It was searched only with " + flaw.Size + "."
	}
	aboutOthers := aboutMostSevere(r, r.Violation())
	circumstances := filter(circumstancesOf(r), func(text string) bool { return text != aboutOthers })
	return nonEmpty(slices.Concat([]string{joined(leadCause(r), size)}, circumstances, spelledNotes(r))...)
}

// drawCommand returns the command that draws the counterexample of a report, or "" if it has no command line.
func drawCommand(r *report.Report) string {
	switch {
	case r.Command == "":
		return ""
	case r.Next > 0: // graph draws only the first counterexample
		return Command(r) + " --report svg=trace.svg"
	}
	return "lockcheck graph " + Spell(r, r.Command) + " -o trace.svg"
}

// unrepairedFlaw says that the fix of a report leaves its second finding, or returns "".
func unrepairedFlaw(r *report.Report) string {
	if len(r.FurtherFlaws) == 0 || r.FurtherFlaws[0].Repair == nil {
		return ""
	}
	fix := r.Exposure.Fix
	verifiesAll := r.Command != "" && !fix.Unverified && hiddenHarm(r) == "" && fix.Leaves == "" && !fix.RestUndecided && fix.Selects == nil
	if verifiesAll {
		return "This does not repair finding 2, so Verify still fails."
	}
	return "This does not repair finding 2."
}

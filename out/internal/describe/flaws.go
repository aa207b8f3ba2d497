package describe

import (
	"cmp"
	"slices"
	"strconv"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// This file words the findings of a result that has more than one. See [report.Report.Flaws].

// DrawLabel is the label of the command that draws a run.
const DrawLabel = "Draw"

// FurtherAnswers continues the [Answer] with a clause for each further finding.
func FurtherAnswers(r *report.Report) (clauses []string) {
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

// furtherSentences names each further finding, for a format whose headline is set apart.
func furtherSentences(r *report.Report) (sentences []string) {
	for i, flaw := range r.FurtherFlaws {
		sentences = append(sentences, prose.Sentence(FlawName(i+1)+": "+FlawHarm(flaw)))
	}
	return sentences
}

// Lead returns the sentences that follow the headline of an UNSAFE, where its findings have no headings.
func Lead(r *report.Report) []string {
	return nonEmpty(append([]string{LeadCause(r), FaultlessHarm(r)}, furtherSentences(r)...)...)
}

func repairName(flaw report.Flaw) string {
	if flaw.Repair.OnlyFencing {
		return "fencing"
	}
	return flaw.Repair.Flags
}

// FlawName returns the name by which a result refers to the finding with an index.
func FlawName(index int) string { return "Finding " + strconv.Itoa(index+1) }

// FlawHarm says what goes wrong in a finding, as a clause.
func FlawHarm(flaw report.Flaw) string {
	harm := Failing(flaw.Report, flaw.Report.Violation())
	if flaw.Repair == nil {
		return harm
	}
	return "even with " + repairName(flaw) + ", " + harm
}

// FlawSentences returns what is said between the heading of a further finding and its steps.
func FlawSentences(flaw report.Flaw) []string {
	r := flaw.Report.WithFaultlessRun()
	size := ""
	if flaw.Size != "" {
		size = "It was searched only with " + flaw.Size + "."
	}
	aboutOthers := mostSevere(r, r.Violation())
	circumstances := filter(Circumstances(r), func(text string) bool { return text != aboutOthers })
	return nonEmpty(slices.Concat([]string{joined(LeadCause(r), size)}, circumstances, Notes(r))...)
}

// FlawFacts returns what follows the steps of a further finding: its fix, and the command that draws it.
func FlawFacts(flaw report.Flaw) Facts {
	r := flaw.Report.WithFaultlessRun()
	var facts Facts
	switch e := r.Exposure; {
	case e == nil:
	case e.Fix == nil:
		facts = facts.With("Fix", noFix(r, r.Violation().Name, askedFaults(r)))
	case !e.Fix.Unverified:
		text := joined(fixText(e.Fix, false), fixSize(e))
		if e.Fix.FailsAssertion {
			text += " Verify fails until you have repaired finding 1 too."
		}
		facts = facts.With("Fix", text)
		facts = facts.With(VerifyLabel, CheckCommand(r, cmp.Or(e.Fix.FullSizeCommand, e.Fix.Command)))
	}
	return facts.With(DrawLabel, DrawCommand(r))
}

// DrawCommand returns the command that draws the counterexample of a report, or "" if it has no command line.
func DrawCommand(r *report.Report) string {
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
	verifiesAll := r.Command != "" && !fix.Unverified && fix.Leaves == "" && !fix.RestUndecided && fix.Selects == nil
	if verifiesAll {
		return "This does not repair finding 2, so Verify still fails."
	}
	return "This does not repair finding 2."
}

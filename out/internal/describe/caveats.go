package describe

import (
	"cmp"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// Caveats returns the caveats of a result as sentences. If the check could not have failed, the
// first says so.
func Caveats(r *report.Report) []string {
	if r.Vacuous == "" {
		return r.Caveats
	}
	return append([]string{"This is vacuous: " + r.Vacuous + "."}, r.Caveats...)
}

// Conditions sorts the caveats of a brief result under a few labels, the most serious first.
func Conditions(r *report.Report) Facts {
	caveats := r.CaveatList
	if caveats == nil { // a caller of the Go API may have filled in only the sentences
		for _, text := range Caveats(r) {
			caveats = append(caveats, report.Caveat{Text: text})
		}
	}

	byLabel := map[string][]string{}
	for _, caveat := range caveats {
		if redundantInBrief(r, caveat.Kind) {
			continue
		}
		label := caveatLabel(caveat.Kind)
		text := cmp.Or(caveat.Brief, caveat.Text)
		continuesLabel := label != "Note" && !strings.Contains(text, ". ")
		if continuesLabel {
			text = strings.TrimSuffix(text, ".")
		}
		byLabel[label] = append(byLabel[label], text)
	}

	var facts Facts
	for _, label := range []string{"Vacuous", "Untested", "Assumes", "Ignored", "Note"} {
		facts = facts.With(label, byLabel[label]...)
	}
	return facts
}

// ConditionsBelowAnswer is [Conditions] for a result that opens with its [Answer], which may say
// already why a SAFE is vacuous.
func ConditionsBelowAnswer(r *report.Report) Facts {
	facts := Conditions(r)
	warningNamesTheCall := r.Vacuous == report.Unjudged
	if !answerExplainsVacuity(r) || warningNamesTheCall {
		return facts
	}
	return filter(facts, func(f Fact) bool { return f.Label != "Vacuous" })
}

// CaveatDetails returns the caveats that [Conditions] omits, rephrases or gives another label.
func CaveatDetails(r *report.Report) (sentences []string) {
	for _, c := range r.CaveatList {
		rephrased := !strings.Contains(c.Text, c.Brief)
		if redundantInBrief(r, c.Kind) || rephrased || c.Kind == report.CaveatRestricted {
			sentences = append(sentences, c.Text)
		}
	}
	return sentences
}

// answerExplainsVacuity reports whether [Answer] ends in "but vacuous:" and the report's own reason.
func answerExplainsVacuity(r *report.Report) bool {
	hasShortReason := r.Vacuous == report.NoWrite || r.Vacuous == report.OneClient || r.Vacuous == report.Unjudged
	return hasShortReason && !onlyAvailability(r)
}

// redundantInBrief reports whether a kind of caveat adds nothing to a brief result.
func redundantInBrief(r *report.Report, kind report.CaveatKind) bool {
	switch kind {
	case report.CaveatIgnored: // the advice does use the durations
		return r.Bounded != nil || enoughOf(r) != nil
	case report.CaveatRestricted:
		return answerNamesRestriction(r)
	case report.CaveatSliced: // it is about the state counts, which only the long result has
		return true
	}
	return false
}

// answerNamesRestriction reports whether [Answer] ends in "with a restriction: ...".
func answerNamesRestriction(r *report.Report) bool {
	if r.Result == nil || r.Result.Verdict != checker.Safe {
		return false
	}
	if r.Vacuous != "" || onlyAvailability(r) { // the answer says that instead
		return false
	}
	return r.Qualifier.Mark == report.Restricted
}

// caveatLabel returns the label under which a brief result lists a kind of caveat.
func caveatLabel(kind report.CaveatKind) string {
	switch kind {
	case report.CaveatAssumed, report.CaveatPrecondition, report.CaveatRestricted, report.CaveatConfig:
		return "Assumes"
	case report.CaveatUntested:
		return "Untested"
	case report.CaveatVacuous:
		return "Vacuous"
	case report.CaveatIgnored:
		return "Ignored"
	}
	return "Note"
}

// Unchecked names what a timed SAFE or a proof cannot decide, or returns "".
func Unchecked(r *report.Report) string {
	if r.Result.Verdict != checker.Safe {
		return ""
	}
	return skipped(r)
}

// skipped names the first unchecked property that other flags would check, or returns "".
func skipped(r *report.Report) string {
	for _, s := range r.Skipped {
		if s.Flags != "" {
			return "whether " + wording(r, s.Name).Fails + "; that needs " + s.Flags
		}
	}
	return ""
}

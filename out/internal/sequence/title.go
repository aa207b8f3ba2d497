package sequence

import (
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// Title returns the heading of the picture of q, and the sentences below it. That of an
// example run says from what the lock is safe, because the run alone suggests "always".
func Title(r *report.Report, q *checker.PropertyResult, s *scene.Scene) (title string, notes []string) {
	if q.Kind == report.Example {
		title, notes = Verdict(r)
		return title, append(notes, prose.Capitalize(s.Title)+": "+s.Summary())
	}
	// Only a continued scene has the steps that follow the violation.
	notes = []string{strings.TrimSuffix(s.Summary(), " "+scene.ContinuedText(s.Trace))}
	if s.Outcome == scene.Violation && r.Meanings[q.Name].Broken == "" || q.Trace.Loop != nil {
		notes = append(notes, describe.Reason(q))
	}
	return r.Model.Name + ": " + s.Title, append(notes, r.CaveatList.Warnings().Texts()...)
}

// WrapTitle breaks a title into lines of similar length.
func WrapTitle(title string) []string {
	lines := prose.WrapAtMost(title, TitleColumns, TitleLines)
	for columns := TitleColumns - 1; len(lines) > 1; columns-- {
		narrower := prose.Wrap(title, columns)
		if len(narrower) > len(lines) || strings.Join(narrower, " ") != title {
			break
		}
		lines = narrower
	}
	return lines
}

// Verdict returns the answer of a report as a heading, and what a SAFE does not cover.
func Verdict(r *report.Report) (title string, notes []string) {
	answer, separator := describe.Answer(r), ": "
	if r.Result.Verdict == checker.Safe || describe.MissesRequirement(r) {
		separator = " "
	}
	if r.Result.Verdict == checker.Safe {
		notes = uncovered(r)
		for _, f := range describe.Conditions(r) {
			warns := f.Label == "Vacuous" && len(r.CaveatList.Of(report.CaveatVacuous).Warnings()) > 0
			if f.Label != "Assumes" && f.Label != "Untested" && !warns {
				continue
			}
			for _, text := range f.Texts {
				notes = append(notes, prose.Sentence(f.Label+": "+text))
			}
		}
	}
	return r.Model.Name + " is " + describe.Verdict(r) + separator + answer, notes
}

// uncovered says which faults a SAFE must not be taken to cover.
func uncovered(r *report.Report) []string {
	heading, risks := describe.Exposed(r, 0)
	switch {
	case risks != nil:
		var texts []string
		for _, risk := range risks {
			texts = append(texts, risk.Text)
		}
		return []string{"Outside this check, " + strings.Join(texts, "; ") + "."}
	case heading != "":
		return []string{heading}
	case len(r.Config.FaultsOff) > 0:
		return []string{"This says nothing about other faults."}
	}
	return nil
}

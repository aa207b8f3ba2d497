package markdown

import (
	"io"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
)

// Tolerances writes what a lock survives as a table of two columns.
func Tolerances(w io.Writer, t *report.Tolerances) error {
	facts := append(describe.Tolerances(t), describe.Recommendation(t)...)
	if t.Limit != nil {
		facts = facts.With("INCOMPLETE", report.LimitText(t.Limit))
	}
	text := Escape(strings.Join(slices.DeleteFunc([]string{
		prose.Sentence(describe.TolerancesAnswer(t)), prose.Sentence(describe.TolerancesExcept(t)),
	}, func(s string) bool { return s == "" }), " ")) + "\n\n"
	text += tableRow([]string{Escape(t.Request.Model.Name), Escape(t.Request.Model.Title)}) + "|---|---|\n"
	for _, f := range facts {
		text += tableRow([]string{f.Label, Escape(strings.Join(f.Texts, "; "))})
	}
	_, err := io.WriteString(w, text)
	return err
}

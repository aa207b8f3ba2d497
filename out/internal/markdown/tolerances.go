package markdown

import (
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// Tolerances writes what a lock survives as a table of two columns.
func Tolerances(w io.Writer, t *report.Tolerances) error {
	facts := append(describe.Tolerances(t), describe.Recommendation(t.Recommendation)...)
	if t.Limit != nil {
		facts = facts.With("INCOMPLETE", report.LimitText(t.Limit))
	}
	text := tableRow([]string{Escape(t.Request.Model.Name), Escape(t.Request.Model.Title)}) + "|---|---|\n"
	for _, f := range facts {
		text += tableRow([]string{f.Label, Escape(strings.Join(f.Texts, "; "))})
	}
	_, err := io.WriteString(w, text)
	return err
}

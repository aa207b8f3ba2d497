package markdown

import (
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
)

// Tolerances writes what a lock survives, and then the figures as a table of two columns.
func Tolerances(w io.Writer, t *report.Tolerances) error {
	a := describe.ThresholdOf(t)
	m := &document{}
	m.paragraph("### " + a.Verdict + ": " + Escape(prose.Clip(a.Clause)))
	for _, warning := range a.Warnings {
		m.paragraphs(prose.Sentence(warning))
	}
	for _, part := range a.Parts {
		m.part(part)
	}

	m.folded("Details", func() {
		m.b.WriteString(tableRow([]string{Escape(t.Request.Model.Name), Escape(t.Request.Model.Title)}) + "|---|---|\n")
		for _, f := range a.Figures {
			m.b.WriteString(tableRow([]string{f.Label, Escape(strings.Join(f.Texts, "; "))}))
		}
	})
	_, err := io.WriteString(w, m.b.String())
	return err
}

func (m *document) part(part describe.Part) {
	for _, list := range part.Lists {
		var items []string
		for _, item := range list.Items {
			items = append(items, Escape(item))
		}
		m.list(Escape(list.Heading), items)
	}
	m.paragraphs(part.Sentences...)
	m.facts(part.Facts)
}

package markdown

import (
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// Matrix writes a matrix as one table.
func Matrix(w io.Writer, m *report.Matrix) error {
	var b strings.Builder
	grid := describe.GridOf(m)
	header, align := []string{grid.Corner}, "---:|"
	described := describe.Grouped(m)
	if described {
		header = append(header, "what happens")
	}
	for _, name := range grid.Columns {
		header = append(header, Escape(name))
	}
	if m.Selected {
		align = "---|"
	}
	b.WriteString(tableRow(header) + "|---|" + strings.Repeat(align, len(header)-1) + "\n")
	for _, row := range grid.Rows {
		if row.Group != "" {
			b.WriteString("| **" + row.Group + "** |" + strings.Repeat(" |", len(header)-1) + "\n")
		}
		cells := []string{Code(row.Heading)}
		if described {
			cells = append(cells, Escape(describe.FaultMeaning(row.Heading)))
		}
		for _, c := range row.Cells {
			text := strings.ReplaceAll(describe.Cell(m, c), "*", `\*`)
			if c != nil && c.Verdict == "unsafe" && !(described && describe.Lesser(c)) {
				text = "**" + text + "**"
				if m.Selected && !described {
					text += " " + Escape(c.Property)
				}
			}
			cells = append(cells, text)
		}
		b.WriteString(tableRow(cells))
	}
	conclusion := describe.Conclusion(m)
	if conclusion != nil {
		b.WriteString("\n")
	}
	for _, text := range conclusion {
		b.WriteString("- " + Escape(text) + "\n")
	}
	// A failed expectation or a stopped run must not be folded away.
	folded := described && m.Stopped == "" && !m.Failed
	if folded {
		b.WriteString("\n<details><summary>What lesser and n/a mean, and what each SAFE assumes</summary>\n")
	}
	for _, note := range describe.MatrixNotes(m, false) {
		b.WriteString("\n" + Escape(note) + "\n")
	}
	if folded {
		b.WriteString("\n</details>\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func tableRow(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

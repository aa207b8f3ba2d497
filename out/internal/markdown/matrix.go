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
	for _, name := range grid.Columns {
		header = append(header, Escape(name))
	}
	if m.Selected {
		align = "---|"
	}
	b.WriteString(tableRow(header) + "|---|" + strings.Repeat(align, len(grid.Columns)) + "\n")
	for _, row := range grid.Rows {
		if row.Group != "" {
			b.WriteString("| **" + row.Group + "** |" + strings.Repeat(" |", len(row.Cells)) + "\n")
		}
		cells := []string{Code(row.Heading)}
		for _, c := range row.Cells {
			text := strings.ReplaceAll(describe.Cell(m, c), "*", `\*`)
			if c != nil && c.Verdict == "unsafe" {
				if text = "**" + text + "**"; m.Selected {
					text += " " + Escape(c.Property)
				}
			}
			cells = append(cells, text)
		}
		b.WriteString(tableRow(cells))
	}
	for _, note := range describe.MatrixNotes(m, false) {
		b.WriteString("\n" + Escape(note) + "\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func tableRow(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

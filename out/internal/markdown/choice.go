package markdown

import (
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
)

// writeChoice writes the cells of a choice among locks. gate may be nil.
func writeChoice(b *strings.Builder, m *report.Matrix, grid *describe.ChoiceGrid, gate *finding.Gate) {
	header := []string{""}
	for _, name := range grid.Columns {
		header = append(header, Escape(name))
	}
	b.WriteString(tableRow(header) + "|" + strings.Repeat("---|", len(header)) + "\n")

	for _, row := range grid.Rows {
		cells := []string{Escape(row.Label)}
		for column, c := range row.Cells {
			text := Escape(c.Text)
			switch {
			case c.IsFlags:
				text = Code(c.Text)
			case c.Result != nil:
				text = finding.LevelOfCell(c.Result).Marked(text)
			}
			if c.Result != nil && gate.Fails(m, m.Rows[column].Cell(c.Result.Faults)) {
				text += failsTheGate
			}
			cells = append(cells, text)
		}
		b.WriteString(tableRow(cells))
	}
}

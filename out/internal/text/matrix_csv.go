package text

import (
	"cmp"
	"encoding/csv"
	"io"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
	"strconv"
	"strings"
)

// MatrixCSV writes one record for each cell.
func MatrixCSV(w io.Writer, m *report.Matrix) error {
	records := [][]string{{"protocol", "guard", "faults", "verdict", "steps", "property", "command"}}
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			steps := ""
			if c.Verdict == words.Unsafe {
				steps = strconv.Itoa(c.Steps)
			} else if notes := cellNotes(row, c); notes != "" { // a new column would break readers
				c.Property = "(" + notes + ")"
			}
			records = append(records, []string{noFormula(row.Protocol), row.Guard, c.Faults, cmp.Or(c.Verdict, "not checked"), steps, noFormula(c.Property), noFormula(c.Command)})
		}
	}
	return csv.NewWriter(w).WriteAll(records)
}

// cellNotes returns what qualifies a SAFE cell.
func cellNotes(row report.MatrixRow, c report.MatrixCell) string {
	warnings := strings.Join(row.Caveats[c.Faults].Warnings().Texts(), " ")
	if c.Qualifier.Mark == "" {
		return warnings
	}
	return strings.TrimSuffix(c.Qualifier.String()+". "+warnings, ". ")
}

// noFormula keeps a spreadsheet from evaluating a user's name.
func noFormula(text string) string {
	if text = prose.OneLine(text); strings.IndexAny(text, "=+-@") == 0 {
		return "'" + text
	}
	return text
}

package html

import (
	_ "embed"
	"html/template"
	"io"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
)

//go:embed matrix.html
var matrixText string

//go:embed matrix.js
var matrixScript string

var matrixTemplate = parseOnce(matrixText)

// symbols differ in shape as well as in colour, and need no emoji font.
var symbols = map[finding.Level]string{finding.Good: "✓", finding.Bad: "✗", finding.Caution: "!", finding.Unknown: "?", finding.Neutral: "○"}

// A cellTrace is the counterexample that a cell opens.
type cellTrace struct {
	picture
	ID, Cell, Command string
}

// cellTraces draws the counterexample of each UNSAFE cell, and returns the ids by cell. The whole
// library has too many for one page.
func cellTraces(m *report.Matrix, table *describe.Table) (all []cellTrace, ids map[*report.MatrixCell]string) {
	ids = map[*report.MatrixCell]string{}
	add := func(name string, c *report.MatrixCell) {
		if c == nil || c.Check == nil || c.Verdict != words.Unsafe {
			return
		}
		for _, f := range finding.Of(c.Check.Unabridged()) {
			if q := f.Counterexample(); q != nil && q.Name == c.Property {
				ids[c] = "trace-" + strconv.Itoa(len(all)+1)
				all = append(all, cellTrace{pictureOf(f.Check, q, ids[c]+"-lanes"), ids[c], name, describe.CellArguments(c)})
				return
			}
		}
	}

	switch {
	case table.Choice != nil:
		for _, row := range table.Choice.Rows {
			for column, c := range row.Cells {
				add(table.Choice.Columns[column]+": "+row.Label, c.Result)
			}
		}
	case m.Selected:
		for _, row := range m.Rows {
			for _, c := range row.AllCells() {
				add(finding.Failure{Protocol: row.Name(), Faults: []string{c.Faults}}.Cells(), c)
			}
		}
	}
	return all, ids
}

// suiteFindings returns what the checks of a choice's requirements add to its table, in sentences.
func suiteFindings(m *report.Matrix) (sentences []string) {
	suite := finding.SuiteBeside(m)
	if suite == nil {
		return nil
	}
	for i := range suite.Checks {
		if check := &suite.Checks[i]; finding.Status(check) != finding.AsExpected {
			for _, text := range sectionOf(check, "").Findings {
				sentences = append(sentences, check.Name+": "+text)
			}
		}
	}
	return append(sentences, finding.Totals(suite))
}

// Matrix writes a matrix as a page with one table, after the outcome of its gate and its conclusion.
func Matrix(w io.Writer, m *report.Matrix) error {
	gate := finding.GateOf(m)
	table := describe.TableOf(m)
	traces, ids := cellTraces(m, table)
	data := map[string]any{
		"Symbols": symbols, "Traces": traces, "IDs": ids, "Shared": sharedSVG(), "Arguments": describe.CellArguments,
		"Gate": gate, "Fails": gate.Fails, "Level": finding.LevelOfCell,
		"FlagPerLine": func(flags string) string { return strings.ReplaceAll(flags, " --", "\n--") },
		"FailsIn":     func(column int, c *report.MatrixCell) bool { return gate.Fails(m, m.Rows[column].Cell(c.Faults)) },
		"Matrix":      m, "Table": table, "Findings": suiteFindings(m), "Script": template.JS(matrixScript),
	}
	if gate != nil && gate.Failures != nil && gate.Failures[0].Example.Property != nil {
		f := gate.Failures[0].Example.Unabridged()
		data["Picture"], data["Command"] = pictureOf(f.Check, f.Property, "lanes"), describe.Spell(f.Check.Report, f.Check.Command)
	}
	page, err := execute(matrixTemplate(), data)
	if err == nil {
		_, err = io.WriteString(w, page)
	}
	return err
}

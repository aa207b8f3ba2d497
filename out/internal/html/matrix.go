package html

import (
	_ "embed"
	"io"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
)

//go:embed matrix.html
var matrixText string

var matrixTemplate = parseOnce(matrixText)

// Matrix writes a matrix as a page with one table, after the outcome of its gate and its conclusion.
func Matrix(w io.Writer, m *report.Matrix) error {
	gate := finding.GateOf(m)
	data := map[string]any{
		"Gate": gate, "Fails": gate.Fails, "Level": finding.LevelOfCell, "Conclusion": describe.Conclusion(m),
		"Matrix": m, "Grid": describe.GridOf(m, false), "Advice": describe.Assessments(m, false), "Notes": describe.MatrixNotes(m, false), "Cell": describe.Cell,
	}
	if gate != nil && gate.Failures != nil && gate.Failures[0].Example.Property != nil {
		f := gate.Failures[0].Example.Unabridged()
		data["Shared"], data["Picture"], data["Command"] = sharedSVG(), pictureOf(f.Check, f.Property, "lanes"), f.Check.Command
	}
	page, err := execute(matrixTemplate(), data)
	if err == nil {
		_, err = io.WriteString(w, page)
	}
	return err
}

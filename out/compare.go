package out

import (
	"io"

	"lockcheck/checker/report"
	"lockcheck/out/internal/github"
	"lockcheck/out/internal/html"
	"lockcheck/out/internal/jsonout"
	"lockcheck/out/internal/junit"
	"lockcheck/out/internal/markdown"
	"lockcheck/out/internal/sarif"
	"lockcheck/out/internal/text"
)

// EventStream writes the [Events] of a comparison while it runs.
type EventStream = jsonout.EventStream

// NewEventStream returns a stream that writes to w. Call Start, then Check for
// each check in order, then End.
func NewEventStream(w io.Writer) *EventStream { return jsonout.NewEventStream(w) }

// Events writes a comparison as JSON lines.
func Events(w io.Writer, c *report.Comparison) error { return jsonout.Events(w, c) }

// ComparisonText writes a table of the checks and a line for each difference.
func ComparisonText(w io.Writer, c *report.Comparison, opt TextOptions) error {
	return text.Comparison(w, c, opt)
}

// ComparisonVerdict writes only the verdict of each check, and how many are as expected.
func ComparisonVerdict(w io.Writer, c *report.Comparison) error { return text.ComparisonVerdict(w, c) }

// GateText says whether a new suite passes and, if not, why and what would.
// origins say how its config files were read, and doubts has the line of each doubt about them.
func GateText(w io.Writer, c *report.Comparison, origins, doubts []string, opt TextOptions) error {
	return text.Gate(w, c, origins, doubts, opt)
}

// ComparisonJSON writes a comparison with the full result of each check.
func ComparisonJSON(w io.Writer, c *report.Comparison) error { return jsonout.Comparison(w, c) }

// ComparisonHTML writes a comparison as a self-contained page of at most 8 MiB.
func ComparisonHTML(w io.Writer, c *report.Comparison) error { return html.Comparison(w, c, 8<<20) }

// Summary writes a comparison as Markdown, within the 1 MiB of a GitHub job summary.
func Summary(w io.Writer, c *report.Comparison) error {
	_, err := io.WriteString(w, markdown.Summary(c, markdown.MaxSize))
	return err
}

// JUnit writes a test suite for each check and a test case for each property.
func JUnit(w io.Writer, c *report.Comparison) error { return junit.Write(w, c) }

// SARIF writes each difference as a SARIF 2.1.0 result, with its counterexample.
func SARIF(w io.Writer, c *report.Comparison) error { return sarif.Write(w, c) }

// Annotations writes up to ten findings as workflow commands of GitHub Actions.
func Annotations(w io.Writer, c *report.Comparison) error { return github.Annotations(w, c) }

// ErrorAnnotation writes an error in an input file as a workflow command of GitHub Actions.
func ErrorAnnotation(w io.Writer, at report.Place, message string) error {
	return github.Error(w, at, message)
}

// MatrixText writes a matrix for a terminal.
func MatrixText(w io.Writer, m *report.Matrix, opt TextOptions) error {
	return text.Matrix(w, m, opt)
}

// MatrixVerdict writes only the outcome of a matrix and its headline.
func MatrixVerdict(w io.Writer, m *report.Matrix) error { return text.MatrixVerdict(w, m) }

// MatrixMarkdown writes a matrix as a Markdown table.
func MatrixMarkdown(w io.Writer, m *report.Matrix) error { return markdown.Matrix(w, m) }

// MatrixJSON writes a matrix as JSON.
func MatrixJSON(w io.Writer, m *report.Matrix) error { return jsonout.Matrix(w, m) }

// MatrixHTML writes a matrix as a self-contained page.
func MatrixHTML(w io.Writer, m *report.Matrix) error { return html.Matrix(w, m) }

// MatrixCSV writes one record for each cell of a matrix.
func MatrixCSV(w io.Writer, m *report.Matrix) error { return text.MatrixCSV(w, m) }

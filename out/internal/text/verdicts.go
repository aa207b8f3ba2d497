package text

import (
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/term"
)

// This file writes the few lines that a user sees of a table which goes to a file.

// MatrixVerdict writes the outcome of a matrix and its headline.
func MatrixVerdict(w io.Writer, m *report.Matrix) error {
	t := &matrixPrinter{printer: newPrinter(term.TextOptions{}), m: m, table: describe.TableOf(m)}
	t.failure()
	if g := finding.GateOf(m); g != nil {
		t.gateTitle(g)
	}
	t.headline()
	if suite := finding.SuiteBeside(m); suite != nil {
		t.paragraphs(finding.Totals(suite))
	}
	return t.flush(w)
}

// ComparisonVerdict writes the verdict of each check, and how many are as expected.
func ComparisonVerdict(w io.Writer, c *report.Comparison) error {
	var verdicts []string
	for i := range c.Checks {
		if verdict := c.Checks[i].Verdict(); verdict != "" {
			verdicts = append(verdicts, c.Checks[i].Name+" is "+strings.ToUpper(verdict)+".")
		}
	}
	p := newPrinter(term.TextOptions{})
	p.paragraphs(strings.Join(append(verdicts, finding.Totals(c)), " "))
	return p.flush(w)
}

// Package github renders a comparison as workflow commands of GitHub Actions.
package github

import (
	"fmt"
	"io"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
)

// maxAnnotations is how many annotations of one level GitHub shows for a step.
const maxAnnotations = 10

// Annotations writes the most urgent findings, and a notice that counts the rest.
func Annotations(w io.Writer, c *report.Comparison) error {
	var b strings.Builder
	findings := finding.Distinct(finding.ByUrgency(c))
	total := len(findings)
	for _, f := range findings[:min(total, maxAnnotations)] {
		level := "warning"
		if f.Failed() || f.Invalid() {
			level = "error"
		}
		b.WriteString(command(level, finding.InRepository(c, f.At()), "lockcheck: "+f.Check.Name, message(c, f)))
	}
	annotate := func(line string) {
		total++
		if total <= maxAnnotations {
			b.WriteString(line)
		}
	}
	for _, text := range finding.TableWarnings(c.Matrix) {
		annotate(command("warning", report.Place{}, "lockcheck", text))
	}
	for i := range c.Checks {
		for _, n := range finding.Involved(&c.Checks[i], c.RepositoryPath) {
			annotate(command("warning", finding.InRepository(c, n.At), "lockcheck: "+c.Checks[i].Name, n.Text))
		}
	}
	if text := finding.Surplus(c); text != "" {
		annotate(command("warning", finding.InRepository(c, report.Place{File: c.Baseline}), "lockcheck", text))
	}
	for _, n := range finding.Notices(c) {
		annotate(command("notice", finding.InRepository(c, n.At), "lockcheck: "+n.Checks, strings.Join(n.Texts, "\n")))
	}
	if more := total - maxAnnotations; more > 0 {
		b.WriteString(command("notice", report.Place{}, "lockcheck", report.Number(int64(more))+" more: see the summary of the job"))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// Error writes an error that stopped the run before any check.
func Error(w io.Writer, at report.Place, message string) error {
	_, err := io.WriteString(w, command("error", at, "lockcheck", message))
	return err
}

// message gives each edit of the deployed settings a line of its own.
func message(c *report.Comparison, f finding.Finding) string {
	cause := f.Cause(c.RepositoryPath)
	if cause == "" {
		return f.Sentence()
	}
	return strings.Join(append([]string{cause}, finding.Diagnosed(f.Check, c.RepositoryPath).Advice().Lines("- ")...), "\n")
}

var (
	escapeMessage  = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace
	escapeProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C").Replace
)

func command(level string, at report.Place, title, message string) string {
	position := ""
	if at.File != "" {
		position = "file=" + escapeProperty(at.File) + ","
		if at.Line > 0 {
			position += fmt.Sprintf("line=%d,", at.Line)
		}
		if at.Line > 0 && at.Column > 0 {
			position += fmt.Sprintf("col=%d,", at.Column)
		}
	}
	return prose.Printable(fmt.Sprintf("::%s %stitle=%s::%s\n", level, position, escapeProperty(title), escapeMessage(message)))
}

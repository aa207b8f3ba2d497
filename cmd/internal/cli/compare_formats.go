package cli

import (
	"io"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out"
)

// compared is the result of compare. A matrix is also a suite, with one check
// per cell.
type compared struct {
	suite  *report.Comparison
	matrix *report.Matrix // nil for a suite file
}

// The formats for a suite file, the whole library, and named protocols.
var (
	suiteFormats = slices.Concat([]form[compared]{
		orTable(form[compared]{"text", func(w io.Writer, c compared, opt out.TextOptions) error { return out.ComparisonText(w, c.suite, opt) }}),
		suiteFormat("json", out.ComparisonJSON),
		orTable(suiteFormat("md", out.Summary)),
		orTable(suiteFormat("html", out.ComparisonHTML)),
	}, ciFormats)
	libraryFormats = []form[compared]{
		{"text", func(w io.Writer, c compared, opt out.TextOptions) error { return out.MatrixText(w, c.matrix, opt) }},
		matrixFormat("md", out.MatrixMarkdown),
		matrixFormat("json", out.MatrixJSON),
		matrixFormat("html", out.MatrixHTML),
		matrixFormat("csv", out.MatrixCSV),
	}
	selectionFormats = slices.Concat(libraryFormats, ciFormats)

	ciFormats = []form[compared]{
		suiteFormat("junit", out.JUnit),
		suiteFormat("sarif", out.SARIF),
		suiteFormat(eventsFormat, out.Events),
		suiteFormat("github", annotate),
	}
)

// orTable returns a format of suites that writes the table instead, if the result has one.
func orTable(ofSuite form[compared]) form[compared] {
	return form[compared]{ofSuite.name, func(w io.Writer, c compared, opt out.TextOptions) error {
		if c.matrix == nil {
			return ofSuite.write(w, c, opt)
		}
		return inForm(libraryFormats, ofSuite.name, c, opt)(w)
	}}
}

func suiteFormat(name string, write func(io.Writer, *report.Comparison) error) form[compared] {
	return form[compared]{name, func(w io.Writer, c compared, _ out.TextOptions) error { return write(w, c.suite) }}
}

func matrixFormat(name string, write func(io.Writer, *report.Matrix) error) form[compared] {
	return form[compared]{name, func(w io.Writer, c compared, _ out.TextOptions) error { return write(w, c.matrix) }}
}

// forPeople reports whether no program reads the output, and expects the counts and
// lengths of every cell's own search.
func (o *compareOptions) forPeople() bool {
	return allFormats(o.format, o.reports, func(name string) bool {
		return name == "text" || name == "md" || name == "html"
	})
}

// showsTable reports whether some output is for people.
func (o *compareOptions) showsTable() bool {
	format := o.format
	if format == "text" && o.quiet && o.output == "" {
		format = ""
	}
	return !allFormats(format, o.reports, func(name string) bool { return name != "text" && name != "md" && name != "html" })
}

// showsDiagnosis reports whether some output has a place for the deployed line that is at fault.
func (a *app) showsDiagnosis(o *compareOptions) bool {
	lacks := func(name string) bool { return name == eventsFormat }
	format := o.format
	if format == "text" && o.quiet && o.output == "" {
		format = eventsFormat
	}
	return !allFormats(format, o.reports, lacks) || a.env.inGitHubActions() && !o.quiet
}

// allFormats reports whether ok holds for --format and the format of each --report.
func allFormats(format string, reports []string, ok func(name string) bool) bool {
	return ok(format) && !slices.ContainsFunc(reports, func(r string) bool {
		name, _, _ := strings.Cut(r, "=")
		return !ok(name)
	})
}

// Package junit renders a comparison as JUnit XML, in the dialect of Apache Ant.
package junit

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// MaxSteps is how many steps a failure lists. A longer trace shows its end.
const MaxSteps = 200

// Write writes a test suite for each check, with a test case for each property.
// An error is a failure, an undecided property is skipped, and warnings are the
// suite's output. A check that is unexpectedly undecided has a further case with an
// error, because readers take skipped cases for a success.
func Write(w io.Writer, c *report.Comparison) error {
	if _, err := io.WriteString(w, xml.Header+"<testsuites>\n"); err != nil {
		return err
	}
	enc := xml.NewEncoder(w)
	enc.Indent("  ", "  ")
	warnings := finding.TableWarnings(c.Matrix)
	for i := range c.Checks {
		suite := suiteOf(c, i)
		for _, warning := range warnings { // the format has no output for the whole run
			suite.Out.Text += "warning: " + prose.Printable(warning) + "\n"
		}
		if err := enc.Encode(suite); err != nil {
			return err
		}
	}
	_, err := io.WriteString(w, "\n</testsuites>\n")
	return err
}

type (
	// Suite is the element for one check.
	Suite struct {
		XMLName    xml.Name   `xml:"testsuite"`
		Name       string     `xml:"name,attr"`
		Package    string     `xml:"package,attr"`
		ID         int        `xml:"id,attr"`
		Timestamp  string     `xml:"timestamp,attr"`
		Hostname   string     `xml:"hostname,attr"`
		Tests      int        `xml:"tests,attr"`
		Failures   int        `xml:"failures,attr"`
		Errors     int        `xml:"errors,attr"`
		Skipped    int        `xml:"skipped,attr"`
		Time       string     `xml:"time,attr"`
		Properties []property `xml:"properties>property"`
		Cases      []testCase `xml:"testcase"`
		Out        output     `xml:"system-out"`
		Err        output     `xml:"system-err"`
	}
	property struct {
		Name  string `xml:"name,attr"`
		Value string `xml:"value,attr"`
	}
	testCase struct {
		Name    string   `xml:"name,attr"`
		Class   string   `xml:"classname,attr"`
		Time    string   `xml:"time,attr"`
		Failure *failure `xml:"failure"`
		Error   *failure `xml:"error"`
		Skipped *skipped `xml:"skipped"`
		Out     *output  `xml:"system-out"`
	}
	failure struct {
		Message string `xml:"message,attr"`
		Type    string `xml:"type,attr"`
		Text    string `xml:",cdata"`
	}
	skipped struct {
		Message string `xml:"message,attr"`
	}
	output struct {
		Text string `xml:",cdata"`
	}
)

func suiteOf(c *report.Comparison, i int) Suite {
	check := &c.Checks[i]
	s := Suite{
		Name: cmp.Or(prose.OneLine(check.Name), "check "+strconv.Itoa(i+1)), Package: cmp.Or(prose.OneLine(c.Suite), "lockcheck"), ID: i,
		Timestamp: cmp.Or(c.Started, time.Now()).UTC().Format("2006-01-02T15:04:05"), Hostname: "localhost",
		Time: fmt.Sprintf("%.3f", check.Seconds), Properties: propertiesOf(c, check),
	}
	// One search decides all properties. Only the first case carries its time,
	// because readers add up the times of cases.
	seconds, findings := s.Time, finding.Of(check)
	for _, f := range findings {
		t := testCase{Name: cmp.Or(prose.OneLine(f.Name()), "property"), Class: s.Package + "." + s.Name, Time: seconds}
		if f.Failed() {
			t.Failure = failureOf(f.Unabridged())
			s.Failures++
		} else if f.Invalid() {
			t.Failure = &failure{Message: message(f), Type: "settings", Text: diagnosis(f)}
			s.Failures++
		} else if reason := f.Undecided(); reason != "" {
			t.Skipped = &skipped{prose.Printable(reason)}
			s.Skipped++
		} else if c.Baseline != "" && f.Counterexample() != nil && matchesBaseline(check) {
			t.Out = &output{"UNSAFE, as in the baseline: " + prose.Printable(f.Sentence())}
		}
		s.Cases, seconds = append(s.Cases, t), "0.000"
	}
	if open := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Open() != "" }); open >= 0 && s.Failures == 0 {
		reason := &failure{Message: "not decided: " + prose.Printable(findings[open].Open()), Type: "incomplete"}
		s.Cases = append(s.Cases, testCase{Name: "the check is decided", Class: s.Package + "." + s.Name, Time: seconds, Error: reason})
		s.Errors++
	}
	s.Tests = len(s.Cases)
	if q := check.Qualifier(); q.Mark != "" {
		s.Out.Text = prose.Printable(q.String()) + "\n"
	}
	for _, caveat := range finding.Caveats(check) {
		s.Out.Text += prose.Printable(caveat) + "\n"
	}
	for _, d := range check.Differences {
		if d.Severity == report.Warning {
			s.Out.Text += "warning: " + prose.Printable(d.String()) + "\n"
		}
	}
	return s
}

// matchesBaseline reports whether the baseline has the check, with the same verdict and violations.
func matchesBaseline(check *report.Compared) bool {
	return !slices.ContainsFunc(check.Differences, func(d report.Difference) bool {
		return d.From == "baseline" && (d.Severity == report.Error || d.Kind == "missing")
	})
}

func propertiesOf(c *report.Comparison, check *report.Compared) []property {
	var all []property
	add := func(name string, value any) { all = append(all, property{name, prose.Printable(fmt.Sprint(value))}) }
	add("tool", c.Tool)
	if check.Command != "" {
		add("command", "lockcheck check "+check.Command)
	}
	if r := check.Report; r != nil {
		add("verdict", r.Result.Verdict)
		add("model", r.Model.File+" "+r.Model.SHA256)
		add("states", r.Result.States)
		add("transitions", r.Result.Transitions)
		add("depth", r.Result.Depth)
	}
	return all
}

func failureOf(f finding.Finding) *failure {
	var b strings.Builder
	if f.Problems() != nil {
		b.WriteString(diagnosis(f) + "\n" + f.Sentence() + "\n")
	}
	if p := f.Counterexample(); p != nil {
		if meaning := f.Check.Report.Meanings[p.Name].Broken; meaning != "" {
			b.WriteString(prose.Sentence(meaning) + "\n")
		}
		b.WriteString("\n" + listSteps(p.Trace) + "\n")
	}
	if f.Check.Command != "" {
		b.WriteString("\nAgain: lockcheck check " + f.Check.Command + "\n")
	}
	first := slices.IndexFunc(f.Differences, func(d report.Difference) bool { return d.Severity == report.Error })
	return &failure{message(f), prose.Printable(f.Differences[first].Kind), prose.Printable(b.String())}
}

// message begins with the deployed line if one is at fault, since the format has no place for it.
func message(f finding.Finding) string {
	text := f.Message(nil)
	if at := f.At(); at != f.Check.At {
		text = finding.Diagnosed(f.Check, nil).Line(at) + ": " + text
	}
	return prose.Printable(text)
}

// diagnosis repeats the message in the body of a failure, because GitLab shows only that.
func diagnosis(f finding.Finding) string {
	return prose.Printable(strings.Join(finding.Diagnosed(f.Check, nil).Located("- "), "\n")) + "\n"
}

func listSteps(t *checker.Trace) string {
	if len(t.Steps) == 0 {
		return "The start state violates it."
	}
	var lines []string
	from, times := max(0, len(t.Steps)-MaxSteps), scene.Times(t, scene.Nanoseconds)
	if from > 0 {
		lines = append(lines, fmt.Sprintf("(%s omitted)", prose.Plural(from, "earlier step")))
	}
	for i := from; i < len(t.Steps); i++ {
		line := fmt.Sprintf("%d. %s", i+1, finding.StepLine(&t.Steps[i]))
		if times != nil {
			line += ", at " + times[i]
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n") + " <-- VIOLATION"
}

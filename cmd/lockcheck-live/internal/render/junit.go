package render

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"lockcheck/cmd/lockcheck-live/internal/explore"
)

const tool = "lockcheck-live"

type (
	junitSuite struct {
		XMLName    xml.Name    `xml:"testsuite"`
		Package    string      `xml:"package,attr"`
		Name       string      `xml:"name,attr"`
		ID         int         `xml:"id,attr"`
		Timestamp  string      `xml:"timestamp,attr"`
		Hostname   string      `xml:"hostname,attr"`
		Tests      int         `xml:"tests,attr"`
		Failures   int         `xml:"failures,attr"`
		Errors     int         `xml:"errors,attr"`
		Skipped    int         `xml:"skipped,attr"`
		Time       string      `xml:"time,attr"`
		Properties struct{}    `xml:"properties"`
		Cases      []junitCase `xml:"testcase"`
		Out        string      `xml:"system-out"`
		Err        string      `xml:"system-err"`
	}
	junitCase struct {
		Name    string       `xml:"name,attr"`
		Class   string       `xml:"classname,attr"`
		Time    string       `xml:"time,attr"`
		Failure *junitDetail `xml:"failure"`
		Error   *junitDetail `xml:"error"`
		Skipped *junitDetail `xml:"skipped"`
	}
	junitDetail struct {
		Message string `xml:"message,attr"`
		Type    string `xml:"type,attr,omitempty"`
		Text    string `xml:",chardata"`
	}
)

// JUnit writes a test case for each property. An undecided one is an error, so that a
// viewer does not show an INCOMPLETE test as green.
func JUnit(w io.Writer, r *Report) error {
	seconds := fmt.Sprintf("%.3f", r.Elapsed.Seconds())
	suite := junitSuite{
		Package: tool, Name: shellLine(r.Options.Command), Timestamp: r.Started.UTC().Format("2006-01-02T15:04:05"), Hostname: "localhost",
		Tests: len(r.Findings), Time: seconds, Out: strings.Join(append([]string{r.headline(), r.scope()}, r.caveats()...), "\n"),
	}
	for _, f := range r.Findings {
		c := junitCase{Name: string(f.Property), Class: tool + "." + suite.Name, Time: seconds}
		switch f.Status {
		case explore.Violated:
			c.Failure = &junitDetail{f.Violation.Summary, "violated", r.counterexample(f, nil)}
			suite.Failures++
		case explore.Undecided:
			c.Error = &junitDetail{Message: f.Reason, Type: "incomplete"}
			if f.Violation != nil {
				c.Error.Text = r.counterexample(f, nil)
			}
			suite.Errors++
		case explore.Allowed, explore.NotChecked:
			c.Skipped = &junitDetail{Message: r.status(f)}
			suite.Skipped++
		}
		suite.Cases, seconds = append(suite.Cases, c), "0.000" // readers add up the times of cases
	}
	text, err := xml.MarshalIndent(suite, "  ", "  ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s<testsuites>\n%s\n</testsuites>\n", xml.Header, text)
	}
	return err
}

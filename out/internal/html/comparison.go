package html

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/svg"
	"lockcheck/out/internal/timeline"
)

//go:embed comparison.html
var comparisonText string

var comparisonTemplate = parseOnce(comparisonText)

// comparisonPage is the data of comparison.html.
type comparisonPage struct {
	Title, Suite, Tool string
	Warnings           []string
	Shared             template.HTML
	Sections           []section
}

// A section is one check.
type section struct {
	ID, Name, Verdict, Violated, States, Status, Command string

	Failed   bool
	Findings []string
	Pictures []picture
}

type picture struct {
	Title, LeftOut string
	Open           bool
	Lanes          template.HTML
}

// Comparison writes a table of the checks, their findings, and as many of their
// counterexamples as fit in maxBytes.
func Comparison(w io.Writer, c *report.Comparison, maxBytes int) error {
	p := &comparisonPage{
		Title: finding.Title(c), Suite: c.Suite, Tool: c.Tool,
		Shared: sharedSVG(),
	}
	if surplus := finding.Surplus(c); surplus != "" {
		p.Warnings = []string{prose.Sentence(surplus)}
	}
	for i := range c.Checks {
		p.Sections = append(p.Sections, sectionOf(&c.Checks[i], "check-"+strconv.Itoa(i+1)))
	}
	text, err := execute(comparisonTemplate(), p)
	if err != nil {
		return err
	}
	const warningBytes = 200
	room := maxBytes - len(text) - warningBytes
	if room < 0 {
		return tooLarge(prose.Plural(len(c.Checks), "check"), maxBytes)
	}
	if omitted := p.addPictures(c, room); omitted > 0 {
		p.Warnings = append(p.Warnings, prose.Plural(omitted, "picture")+" left out to limit the size of the page.")
	}
	if text, err = execute(comparisonTemplate(), p); err == nil {
		_, err = io.WriteString(w, text)
	}
	return err
}

// sharedSVG returns the definitions that the pictures of a page refer to.
func sharedSVG() template.HTML {
	return template.HTML(`<svg class="lanes" width="0" height="0" aria-hidden="true">` + svg.Shared() + "</svg>")
}

func sectionOf(k *report.Compared, id string) section {
	s := section{
		ID: id, Name: prose.Clip(k.Name), Verdict: strings.ToUpper(k.Verdict()),
		Status: finding.Status(k), Command: prose.Clip(k.Command), Failed: k.Failed(),
	}
	if k.Diagnosis != nil {
		s.Findings = finding.Diagnosed(k, nil).Located("")
	}
	for _, f := range finding.Unexpected(k) {
		if !f.Invalid() {
			s.Findings = append(s.Findings, prose.Clip(f.Sentence()))
		}
	}
	for _, text := range finding.Caveats(k) {
		s.Findings = append(s.Findings, prose.Clip(text))
	}
	if k.Report != nil {
		var violated []string
		for _, q := range k.Report.Result.Properties {
			if q.Decision == checker.Violated {
				violated = append(violated, q.Name)
			}
		}
		s.States, s.Violated = report.Number(k.Report.Result.States), prose.Clip(strings.Join(violated, ", "))
	}
	return s
}

// addPictures draws counterexamples, unexpected ones first, until they would
// take more than room bytes. It returns how many it omitted.
func (p *comparisonPage) addPictures(c *report.Comparison, room int) (omitted int) {
	const markupBytes, maxEscape = 400, 6
	for _, expected := range []bool{false, true} {
		for i := range p.Sections {
			s, k := &p.Sections[i], &c.Checks[i]
			if (s.Status == finding.AsExpected) != expected || k.Report == nil {
				continue
			}
			for j, q := range k.Report.Result.Properties {
				if q.Decision != checker.Violated || q.Trace == nil {
					continue
				}
				if room >= 0 {
					k = k.Unabridged()
					pic := pictureOf(k, &k.Report.Result.Properties[j], fmt.Sprintf("lanes-%d-%d", i+1, j+1))
					if room -= len(pic.Lanes) + len(pic.Title)*maxEscape + markupBytes; room >= 0 {
						s.Pictures = append(s.Pictures, pic)
						continue
					}
				}
				omitted++
			}
		}
	}
	return omitted
}

func pictureOf(k *report.Compared, q *checker.PropertyResult, id string) picture {
	q = k.Report.Paced(q)
	s := scene.Tail(k.Report, q, MaxSteps)
	p := picture{
		Title: prose.Clip(q.Name) + " is violated after " + prose.Plural(len(q.Trace.Steps), "step"), Open: k.Failed(),
		Lanes: template.HTML(svg.Draw(k.Report.Model.Name, s, svg.Options{ID: id})),
	}
	if chart := timeline.Of(k.Report, q, false); chart != nil && s.Offset == 0 {
		p.Lanes = template.HTML(svg.Timeline(chart, id+"-time")) + p.Lanes
	}
	if s.Offset > 0 {
		p.LeftOut = fmt.Sprintf("The first %s are left out here.", prose.Plural(s.Offset, "step"))
	}
	return p
}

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
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/svg"
)

//go:embed comparison.html
var comparisonText string

var comparisonTemplate = parseOnce(comparisonText)

// Comparison is the content of the page of a suite.
type Comparison struct {
	Title, Suite, Tool string
	Warnings           []string
	Checks             []Check
}

// Check is one check of a suite.
type Check struct {
	Name, Verdict, Status, Command string
	Failed                         bool
	Expected                       bool // its pictures are the first to be omitted
	Findings                       []string
	Report                         *report.Report // nil if the check did not run
}

// comparisonPage is the data of comparison.html.
type comparisonPage struct {
	Comparison
	Shared   template.HTML
	Sections []section
}

type section struct {
	Check
	ID, Violated, States string
	Pictures             []picture
}

type picture struct {
	Title, LeftOut string
	Open           bool
	Lanes          template.HTML
}

// Write writes a table of the checks, their findings, and as many of their
// counterexamples as fit in maxBytes.
func (c Comparison) Write(w io.Writer, maxBytes int) error {
	p := &comparisonPage{Comparison: c, Shared: template.HTML(`<svg class="lanes" width="0" height="0" aria-hidden="true">` + svg.Shared() + "</svg>")}
	for i, k := range c.Checks {
		s := section{Check: k, ID: "check-" + strconv.Itoa(i+1)}
		if k.Report != nil {
			var violated []string
			for _, q := range k.Report.Result.Properties {
				if q.Decision == checker.Violated {
					violated = append(violated, q.Name)
				}
			}
			s.States, s.Violated = report.Number(k.Report.Result.States), prose.Clip(strings.Join(violated, ", "))
		}
		p.Sections = append(p.Sections, s)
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
	if omitted := p.addPictures(room); omitted > 0 {
		p.Warnings = append(p.Warnings, prose.Plural(omitted, "picture")+" left out to limit the size of the page.")
	}
	if text, err = execute(comparisonTemplate(), p); err == nil {
		_, err = io.WriteString(w, text)
	}
	return err
}

// addPictures draws counterexamples, unexpected ones first, until they would
// take more than room bytes. It returns how many it omitted.
func (p *comparisonPage) addPictures(room int) (omitted int) {
	const markupBytes, maxEscape = 400, 6
	for _, expected := range []bool{false, true} {
		for i := range p.Sections {
			s := &p.Sections[i]
			if s.Expected != expected || s.Report == nil {
				continue
			}
			for j, q := range s.Report.Result.Properties {
				if q.Decision != checker.Violated || q.Trace == nil {
					continue
				}
				if room >= 0 {
					pic := s.draw(&q, fmt.Sprintf("lanes-%d-%d", i+1, j+1))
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

func (k *Check) draw(q *checker.PropertyResult, id string) picture {
	s := scene.Tail(k.Report, q, MaxSteps)
	p := picture{
		Title: prose.Clip(q.Name) + " is violated after " + prose.Plural(q.Depth, "step"), Open: k.Failed,
		Lanes: template.HTML(svg.Draw(k.Report.Model.Name, s, svg.Options{ID: id})),
	}
	if s.Offset > 0 {
		p.LeftOut = fmt.Sprintf("The first %s are left out here.", prose.Plural(s.Offset, "step"))
	}
	return p
}

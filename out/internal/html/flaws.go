package html

import (
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// A Flaw is a finding after the first, for a page.
type Flaw struct {
	Name      string     `json:"-"` // "finding 2"
	Heading   string     `json:"heading"`
	Sentences []string   `json:"sentences"`
	Steps     []FlawStep `json:"steps"`
	Draw      string     `json:"draw"`   // a command, or empty
	Fix       string     `json:"fix"`    // sentences, or empty
	Verify    string     `json:"verify"` // a command, or empty
}

// A FlawStep is a step of its run.
type FlawStep struct {
	Number  int    `json:"number"`
	Time    string `json:"time"` // empty in an untimed run
	Text    string `json:"text"`
	Fault   string `json:"fault"`   // its kind, or empty
	Outcome string `json:"outcome"` // such as VIOLATION, LOOP for the first step that repeats, or empty
}

// FurtherFlaws returns the findings of a report after the first, each with at most maxSteps steps.
func FurtherFlaws(r *report.Report, maxSteps int) []Flaw {
	all := []Flaw{}
	for i, found := range r.FurtherFlaws {
		shown := found.Report.WithFaultlessRun()
		facts := describe.FlawFacts(found)
		flaw := Flaw{
			Name:      strings.ToLower(describe.FlawName(i + 1)),
			Heading:   describe.FlawName(i+1) + ": " + describe.FlawHarm(found),
			Sentences: append([]string{}, describe.FlawSentences(found)...),
			Steps:     []FlawStep{},
			Draw:      facts.Text(describe.DrawLabel),
			Fix:       facts.Text("Fix"),
			Verify:    facts.Text(describe.VerifyLabel),
		}
		s := scene.Continued(shown, scene.Shown(shown))
		for _, step := range s.Outline(maxSteps) {
			item := FlawStep{Number: step.Index, Time: step.Time, Text: prose.Clip(s.Caption(step) + step.Aside()), Fault: step.Fault}
			if startsLoop := s.Trace.Loop != nil && step.Index == *s.Trace.Loop+1; startsLoop {
				item.Outcome = "LOOP"
			}
			if step.Final {
				item.Outcome = step.Outcome
			}
			flaw.Steps = append(flaw.Steps, item)
		}
		all = append(all, flaw)
	}
	return all
}

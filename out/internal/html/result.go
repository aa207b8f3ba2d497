package html

import (
	"cmp"
	"fmt"
	"html/template"
	"io"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/svg"
	"lockcheck/out/internal/timeline"
)

// Result writes the page of a check, on which one can step through the trace.
// That is the trace of q, or the report's own if q is nil. The page shows fewer steps
// if that is needed to stay within maxBytes.
func Result(w io.Writer, r *report.Report, q *checker.PropertyResult, maxBytes int) error {
	for steps := MaxSteps; ; steps /= 2 {
		text, err := execute(resultTemplate(), newPage(r, cmp.Or(q, scene.Shown(r)), steps))
		switch {
		case err != nil:
			return err
		case len(text) <= maxBytes:
			_, err = io.WriteString(w, text)
			return err
		case steps == 0:
			return tooLarge(r.Model.Name, maxBytes)
		}
	}
}

// page is the data of result.html.
type page struct {
	verdict
	Model                report.Model
	Tool, About, Command string
	Properties           []property
	Flaws                []Flaw

	Traced                  bool // whether the remaining fields are set
	Heading, Story, LeftOut string
	Remark                  string
	Lanes, Timeline         template.HTML
	Broken                  string // why the property is false, in one line
	Why, Remedies           describe.Facts
	Chains                  [][]scene.Point
	Repaired                *schedule
	Beliefs                 [][2]string
	Data                    *view
	Last                    int
}

type verdict struct {
	Verdict, Class  string
	Answer          string
	Opening         []string
	Advice          describe.Facts
	Claim, Warnings []string
	Facts           describe.Facts
}

type property struct{ Name, Class, Decision, Says string }

// schedule is the counterexample under a repair, from where it diverges.
type schedule struct {
	Heading, Same string
	Steps         []scheduleStep
}

type scheduleStep struct {
	Number int
	Text   string
}

func verdictOf(r *report.Report) verdict {
	facts := append(describe.FullRequest(r).With("Assumes", r.Assumptions...), describe.Method(r)...)
	if r.Walks == nil && r.Origin == "" && r.Violation() == nil {
		facts = slices.Concat(facts, describe.Skipped(r), describe.Coverage(r, true))
	}
	opening, advice := describe.Opening(r)
	return verdict{
		Verdict: describe.Verdict(r), Class: r.Result.Verdict.String(), Answer: prose.Capitalize(describe.Answer(r)), Opening: opening, Advice: advice,
		Claim: describe.Claim(r), Warnings: describe.Caveats(r),
		Facts: facts.With("Note", describe.Notes(r)...),
	}
}

func newPage(r *report.Report, shown *checker.PropertyResult, maxSteps int) *page {
	about := describe.ModelName(report.Model{Name: describe.Subject(r), Title: r.Model.Title})
	p := &page{verdict: verdictOf(r), Model: r.Model, Tool: r.Tool, About: about, Command: describe.Command(r)}
	for _, q := range r.Result.Properties {
		p.Properties = append(p.Properties, property{q.Name, q.Decision.String(), describe.Decision(r, q), describe.Meaning(r, q)})
	}
	p.Flaws = FurtherFlaws(r, maxSteps)
	if shown != nil {
		p.addTrace(r, shown, maxSteps)
	}
	return p
}

func (p *page) addTrace(r *report.Report, q *checker.PropertyResult, maxSteps int) {
	s := scene.Tail(r, q, maxSteps)
	p.Traced, p.Heading, p.Last = true, "The run", len(q.Trace.Steps)
	p.Data, p.Chains, p.Beliefs = viewOf(r, s), s.Chains(), scene.BeliefRows(q.Trace, q.Name)
	if s.Offset > 0 {
		p.LeftOut = fmt.Sprintf("The run has %s; the first %s are left out here.", prose.Plural(p.Last, "step"), report.Number(int64(s.Offset)))
	}
	switch {
	case q.Kind == report.Cover: // the report's verdict is only about the negated cover
		p.verdict = verdict{Verdict: "REACHED", Answer: prose.Capitalize(s.Title), Facts: describe.FullRequest(r)}
		p.Properties, p.Command = nil, ""
	case q.Kind == report.Example:
		p.Heading, p.Remark = "An example run", s.Summary()
	case q.Decision == checker.Violated:
		p.Heading, p.Story = "How it happens", scene.New(r, q).InShort()
		p.Why, p.Remedies = describe.Why(r, q, true), describe.Remedies(r, q.Name)
		if reason := describe.Reason(q); reason != "" {
			p.Broken = "Here " + q.Name + " is violated: " + reason + "."
		}
	}
	if c := r.Counterfactual; c != nil && s.Offset <= c.Divergence() && c.Divergence() < len(c.Steps) {
		p.Repaired = scheduleOf(r, c)
	}
	p.Lanes = template.HTML(svg.Draw(r.Model.Name, s, svg.Options{Embedded: true}))
	if chart := timeline.Of(r, q, false); chart != nil && s.Offset == 0 {
		p.Timeline = template.HTML(svg.Timeline(chart, "timeline"))
	}
}

func scheduleOf(r *report.Report, c *report.Counterfactual) *schedule {
	from := c.Divergence()
	o := &schedule{Heading: describe.Spell(r, describe.CounterfactualTitle(c))}
	if from > 0 {
		o.Same = describe.SameSteps(1, from)
	}
	for i, a := range c.Steps[from:] {
		text := "impossible: " + a.Reason
		if a.Step != nil {
			text = a.Step.Say
		}
		o.Steps = append(o.Steps, scheduleStep{from + i + 1, text})
	}
	return o
}

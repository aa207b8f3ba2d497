package engine

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/out"
)

// played is the run of a script, judged.
type played struct {
	report       *report.Report
	view         *view
	violations   []Violation
	intro, story string
}

// run plays a script.
func (e *Engine) run(r *RunRequest) (*Run, error) {
	p, err := e.perform(&r.Setup, &r.Script)
	if err != nil {
		return nil, err
	}
	run, err := told(p.report, p.view, p.violations, p.story)
	if err == nil {
		run.Intro = p.intro
	}
	return run, err
}

// perform plays a script. The run ends with the step that breaks the gravest
// property that it breaks: what a picture says of a violation, it says of the last
// step. A herd ends no run: one wants to see it come again.
func (e *Engine) perform(setup *Setup, s *Script) (*played, error) {
	what, err := scriptOf(*s)
	if err != nil {
		return nil, err
	}
	t, err := setup.target()
	if err != nil {
		return nil, err
	}
	if !hasView(t.Entry) {
		return nil, refuse("script", "%s has no scripted run", t.Name)
	}
	req := &CheckRequest{Setup: *setup, Timing: "bounded"}
	req.Setup.Params, req.Setup.Faults = forScript(t, setup.Params, *s)
	p, err := e.plan(req)
	if err != nil {
		return nil, err
	}
	judge := p.NewJudge()
	v, err := play(p.Model, p.Settings, p.Ranks, judge, what)
	if err != nil {
		return nil, &refusal{"script", err}
	}
	row, intro, story := -1, v.intro(*s), v.story(*s)
	violations := v.violations(judge)
	var rows []int
	for _, x := range violations {
		if x.Property != "no-herd" {
			rows = append(rows, judge.Row(x.Property))
		}
	}
	if rows != nil {
		row = p.MostSevere(judge, rows)
		end := violations[slices.IndexFunc(violations, func(x Violation) bool { return judge.Row(x.Property) == row })].Step
		run, err := upTo(p, v.run, end)
		if err != nil {
			return nil, err
		}
		cut := judge.Tell(run, v.trace.Times[:end])
		judge.Judge(row, run, cut)
		name, _ := judge.Claim(row)
		violations = slices.DeleteFunc(violations, func(x Violation) bool { return x.Step > end })
		v = newView(p.Model, p.Settings, run, cut)
		v.ends = name + " is violated: the run is shown up to here."
	}
	r := p.TraceReport(judge, v.trace, row, report.Simulated)
	r.Command = req.arguments()
	return &played{r, v, violations, intro, story}, nil
}

// upTo is a run up to one of its steps.
func upTo(p *verify.Plan, run *naive.Run, n int) (*naive.Run, error) {
	start, err := naive.StartStep(p.Model, run.StartNumber(), p.Ranks)
	if err != nil {
		return nil, err
	}
	return naive.Replay(p.Model, start, run.Taken()[:n], p.Ranks)
}

// told tells a run for the page; story is "" for that of its turning points.
func told(report *report.Report, v *view, violations []Violation, story string) (*Run, error) {
	shown, err := out.Show(report)
	if err != nil {
		return nil, err
	}
	if story == "" {
		story = shown.Story
	}
	r := &Run{
		Command: "lockcheck check " + report.Command, Story: story, View: shown.View, SVG: shown.SVG,
		Alt:     strings.TrimSpace(story + " " + v.summary(violations)),
		Moments: v.moments(), Writes: v.writes, Violations: violations, Ends: v.ends,
	}
	if r.Writes == nil {
		r.Writes = []Write{}
	}
	if r.Violations == nil {
		r.Violations = []Violation{}
	}
	return r, nil
}

// counterexample describes the trace of a report's most severe violation.
func counterexample(p *verify.Plan, r *report.Report) (*Run, error) {
	q := r.Violation()
	meaning, n := r.Meanings[q.Name], len(q.Trace.Steps)
	v, why := &view{trace: q.Trace}, cmp.Or(meaning.Broken, conjunct(q.Trace))
	if hasView(p.Target.Entry) {
		var err error
		if v, err = viewOfTrace(p.Model, p.Settings, p.Ranks, q.Trace); err != nil {
			return nil, err
		}
		why = v.why(q.Name, n, q.Trace)
	}
	v.ends = q.Name + " is violated."
	return told(r, v, []Violation{{Property: q.Name, Step: n, Says: meaning.Says, Why: why}}, "")
}

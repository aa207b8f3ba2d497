package engine

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/cmd/internal/replay"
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
		run.Intro, run.Jump = p.intro, p.view.harmlessJump(r.Script)
		run.Jump.markClocks(run.Moments)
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
	if t.Err() == nil && !scriptable(t.Peek()) {
		return nil, refuse("script", "%s has no scripted run: it needs a lease duration and a rule with the role acquire", t.Name)
	}
	req := &CheckRequest{Setup: *setup, Timing: "bounded"}
	req.Setup.Params, req.Setup.Faults = forScript(t, setup.Params, *s)
	p, err := e.plan(req)
	if err != nil {
		return nil, err
	}
	v, err := play(p, what)
	if err != nil {
		return nil, &refusal{"script", err}
	}
	intro, story, found := v.intro(*s), v.story(*s), v.run.Violations(0)
	var violated *replay.Property
	if i := slices.IndexFunc(found, func(x replay.Violation) bool { return len(v.woken(x.Step)) < 2 }); i >= 0 {
		violated = &found[i].Property
		v.trace.Instances, v.trace.Times = v.trace.Instances[:found[i].Step], v.trace.Times[:found[i].Step]
		run, err := replay.OfTrace(p, v.trace)
		if err != nil {
			return nil, err
		}
		v = newView(run, violated.Name+" is violated: the run is shown up to here.")
	}
	r, err := v.run.Report(violated, report.Simulated)
	if err != nil {
		return nil, err
	}
	r.Command = req.arguments()
	return &played{r, v, v.violations(found), intro, story}, nil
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
	moments := v.moments(violations)
	reason, waits := v.shortPause(shown.Bars, moments)
	return &Run{
		Command: "lockcheck check " + report.Command, Story: story, View: shown.View, SVG: shown.SVG, Bars: shown.Bars,
		Alt:     strings.TrimSpace(story + " " + v.summary(violations)),
		Moments: moments, Writes: v.writes, Violations: violations, Ends: v.ends,
		Reason: reason, Waits: waits,
	}, nil
}

// counterexample describes the trace of a report's most severe violation.
func counterexample(p *plan.Plan, r *report.Report) (*Run, error) {
	q := r.Paced(r.Violation())
	run, err := replay.OfTrace(p, q.Trace)
	if err != nil {
		return nil, err
	}
	v := newView(run, q.Name+" is violated.")
	if v.trace.HideTokens && !q.Trace.HideTokens { // the property is about tokens
		v.trace.HideTokens = false
		v.readWrites()
	}
	found := replay.Violation{Property: replay.Property{Name: q.Name}, Step: len(q.Trace.Steps), Why: q.Trace.Why}
	return told(r, v, v.violations([]replay.Violation{found}), "")
}

// example describes the run that illustrates a SAFE report, as a picture does. It returns nil if there is none.
func example(ctx context.Context, p *plan.Plan, r *report.Report) (*Run, error) {
	q, err := advice.Example(ctx, p, r)
	if q == nil {
		return nil, err
	}
	run, err := replay.OfTrace(p, q.Trace)
	if err != nil {
		return nil, err
	}
	shown, err := run.Report(nil, report.Simulated)
	if err != nil {
		return nil, err
	}
	shown.Command = r.Command
	return told(shown, newView(run, "The lock withstands this run."), []Violation{}, "")
}

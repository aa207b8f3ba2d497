package engine

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/out"
)

// check runs an exhaustive check.
func (e *Engine) check(ctx context.Context, req *CheckRequest, progress func(any)) (*Check, error) {
	p, r, err := e.report(ctx, req, progress)
	if err != nil {
		return nil, err
	}
	var text bytes.Buffer
	if err := out.Text(&text, r, out.TextOptions{}); err != nil {
		return nil, err
	}
	c := &Check{
		Verdict: r.Result.Verdict.String(), Says: strings.Join(out.Said(r), " "), Margin: out.MarginText(r), Text: text.String(),
		Command: "lockcheck check " + r.Command, Remedies: []Remedy{}, Meanings: map[string]string{}, Caveats: caveats(r),
		Answer: pageAnswer(p, r),
	}
	if c.Result, err = compact(func(w io.Writer) error { return out.JSON(w, r) }); err != nil {
		return nil, err
	}
	for _, q := range r.Result.Properties {
		c.Meanings[q.Name] = r.Meanings[q.Name].Says
	}
	if q := r.Violation(); q != nil {
		for _, m := range r.Remedies {
			if m.Params == nil { // nobody can deploy "--faults none"
				continue
			}
			remedy := remedyOf(m, q.Name)
			if req.Setup.Source != "" {
				remedy.Edits = e.editsFor(req, m.Params)
			}
			c.Remedies = append(c.Remedies, remedy)
		}
		if req.Setup.Source != "" {
			c.Failures = locateFailures(p, r, req.Setup.Source)
		}
		c.Shortest = showsShortest(r, q)
		c.Run, err = counterexample(p, r)
	} else if req.Example {
		c.Example, err = example(ctx, p, r)
	}
	return c, err
}

// showsShortest reports whether the run that is shown for a violation is a shortest one.
func showsShortest(r *report.Report, q *checker.PropertyResult) bool {
	isLengthened := len(r.Paced(q).Trace.Steps) > len(q.Trace.Steps)
	return q.IsShortest() && !isLengthened
}

// report runs a check as the command line does.
func (e *Engine) report(ctx context.Context, req *CheckRequest, progress func(any)) (*plan.Plan, *report.Report, error) {
	p, err := e.plan(req)
	if err != nil {
		return nil, nil, err
	}
	p.Request.Progress = throttled(progress)
	final, err := verdict.Check(ctx, p, verdict.Question{})
	if err != nil {
		return nil, nil, err
	}
	r := final.Report()
	if req.Explain {
		err = advice.Complete(ctx, p, r, advice.Details{Repairs: true, FixBesideSafe: req.fixBesideSafe})
	} else {
		err = advice.AddCause(ctx, p, r) // or the sentence on screen would change when the advice arrives
	}
	return verdict.PlanOf(p, r), r, err
}

// caveats lists what a verdict does not cover.
func caveats(r *report.Report) []string {
	all := append([]string{}, r.Caveats...)
	var skipped []string
	for _, s := range r.Skipped {
		skipped = append(skipped, s.Name)
	}
	if skipped != nil {
		all = append(all, "Not checked: "+strings.Join(skipped, ", "))
	}
	return all
}

// remedyOf tells what a change would do.
func remedyOf(m report.Remedy, property string) Remedy {
	r := Remedy{Flags: m.Flags, Title: m.Title, Params: m.Params}
	if m.Params == nil {
		r.Faults, r.Params = "none", map[string]string{}
	}
	stops, says := out.RemedyText(m, property)
	r.Helps, r.Says = stops == out.StopsIt, says
	return r
}

// faults finds the smallest sets of faults that break a protocol.
func (e *Engine) faults(ctx context.Context, r *FaultsRequest, progress func(any)) (json.RawMessage, error) {
	req := &CheckRequest{Setup: r.Setup}
	p, err := e.plan(req)
	if err != nil {
		return nil, err
	}
	p.Request.Progress = throttled(progress)
	found, err := advice.Explain(ctx, p)
	if err != nil {
		return nil, err
	}
	req.Setup.Faults = ""
	for _, set := range found.Sets.Minimal {
		set.Report.Command = req.arguments() + set.Report.Command
	}
	return compact(func(w io.Writer) error { return out.ExplainJSON(w, found) })
}

// compact is a document without the space that is for people.
func compact(write func(io.Writer) error) (json.RawMessage, error) {
	var text, small bytes.Buffer
	if err := write(&text); err != nil {
		return nil, err
	}
	err := json.Compact(&small, text.Bytes())
	return small.Bytes(), err
}

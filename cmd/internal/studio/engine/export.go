package engine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// exports are the forms of an export.
var exports = map[string]struct {
	ending, media string
	write         func(io.Writer, *report.Report) error
	run           bool // it shows a run, so there must be one
}{
	"svg":       {".svg", "image/svg+xml", ofRun(out.SVG), true},
	"html":      {".html", "text/html", out.HTML, false},
	"json":      {".json", "application/json", out.JSON, false},
	"itf":       {".itf.json", "application/json", out.ITF, true},
	"dot":       {".dot", "text/vnd.graphviz", ofRun(out.DotTrace), true},
	"dot-lanes": {".dot", "text/vnd.graphviz", ofRun(out.DotLanes), true},
	"mermaid":   {".mmd", "text/vnd.mermaid", ofRun(out.Mermaid), true},
	"md":        {".md", "text/markdown", out.Markdown, false},
}

// ofRun draws the run that a report shows.
func ofRun(write func(io.Writer, *report.Report, *checker.PropertyResult) error) func(io.Writer, *report.Report) error {
	return func(w io.Writer, r *report.Report) error { return write(w, r, nil) }
}

// export writes a file.
func (e *Engine) export(ctx context.Context, r *ExportRequest) (*File, error) {
	if r.Format == "suite" {
		return e.suite(ctx, r)
	}
	x, known := exports[r.Format]
	if !known {
		return nil, refuse("format", "unknown format %q; use %s or suite", short(r.Format), strings.Join(slices.Sorted(maps.Keys(exports)), ", "))
	}
	// Brief, as on the page, or the search could go on to another counterexample.
	req := &CheckRequest{Setup: r.Setup, Timing: r.Timing, Properties: r.Properties, Brief: true, Explain: true, fixBesideSafe: r.Format == "json"}
	p, result, err := e.report(ctx, req, func(any) {})
	if err != nil {
		return nil, err
	}

	switch {
	case r.Run != nil:
		schedule, err := e.perform(&r.Run.Setup, &r.Run.Script)
		if err != nil {
			return nil, err
		}
		chooseSchedule(result, schedule.report)
		if x.run && schedule.report.Violation() != nil { // its title names the violation, so its durations must be the schedule's
			result = schedule.report
		}
	case r.Example || x.run && result.Result.Verdict == checker.Safe:
		if result.Chosen, err = advice.Example(ctx, p, result); err != nil {
			return nil, err
		}
	default:
		result.Chosen = result.Paced(result.Violation())
	}
	if x.run && result.Chosen == nil && result.Violation() == nil {
		return nil, errors.New("this result has no counterexample or other run to draw; save it as HTML or Markdown")
	}

	var text bytes.Buffer
	if err := x.write(&text, result); err != nil {
		return nil, err
	}
	return &File{Name: result.Model.Name + x.ending, Type: x.media, Text: text.String()}, nil
}

// chooseSchedule makes the result of a check show a scripted run, and say how the two relate.
func chooseSchedule(result, schedule *report.Report) {
	result.Timers = schedule.Timers
	result.Counterfactual, result.Tie = nil, "" // they are about the counterexample
	result.Chosen = schedule.Violation()

	remark := "The run below is one schedule with exact durations."
	switch {
	case result.Chosen == nil:
		result.Chosen = &checker.PropertyResult{Name: "one schedule with exact durations", Kind: report.Example, Trace: schedule.Run}
		return
	case result.Result.Verdict == checker.Safe:
		remark += " It violates " + result.Chosen.Name + ", because this check leaves out its fault or that property."
	case result.Result.Verdict == checker.Incomplete:
		remark += " It violates " + result.Chosen.Name + ", although this check found no violation."
	default:
		remark += " The search found its own counterexample, which the command below prints."
	}
	result.Caveats = append(result.Caveats, remark)
}

// suite writes a suite that holds the check and expects what it finds.
func (e *Engine) suite(ctx context.Context, r *ExportRequest) (*File, error) {
	req := &CheckRequest{Setup: r.Setup, Timing: r.Timing, Properties: r.Properties, Brief: true}
	p, report, err := e.report(ctx, req, func(any) {})
	if err != nil {
		return nil, err
	}
	settings := r.Setup.Params

	name := strings.TrimSuffix(p.Target.Name, ".murphi")
	var b strings.Builder
	fmt.Fprintf(&b, "# Checked by `lockcheck compare %s.yaml`.\nversion: 1\nchecks:\n", name)
	fmt.Fprintf(&b, "  - name: %s\n    protocol: %s\n", name, p.Target.Name)
	durations := map[string]bool{request.JobTimeFlag: true}
	for _, d := range p.Settings.Durations {
		durations[d.Flag] = true
	}
	for _, part := range []struct {
		key  string
		when bool
	}{{"params", false}, {"durations", true}} {
		var lines []string
		for _, flag := range slices.Sorted(maps.Keys(settings)) {
			if durations[flag] == part.when {
				lines = append(lines, "      "+flag+": "+strconv.Quote(settings[flag])+"\n")
			}
		}
		if lines != nil {
			b.WriteString("    " + part.key + ":\n" + strings.Join(lines, ""))
		}
	}
	if r.Setup.Faults != "" {
		b.WriteString("    faults: " + strconv.Quote(r.Setup.Faults) + "\n")
	}
	if len(r.Properties) > 0 {
		b.WriteString("    properties:\n")
		for _, property := range r.Properties {
			b.WriteString("      - " + strconv.Quote(property) + "\n")
		}
	}
	if r.Timing == "bounded" || r.Timing == "any" && p.Target.TimedByDefault() {
		b.WriteString("    timing: " + r.Timing + "\n")
	}
	fmt.Fprintf(&b, "    expect: %s\n", report.Result.Verdict)
	return &File{Name: name + ".yaml", Type: "application/yaml", Text: b.String()}, nil
}

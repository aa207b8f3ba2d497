package engine

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"unicode/utf16"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// inspect parses and type-checks a setup without searching.
func (e *Engine) inspect(r *CheckRequest) (*Inspection, error) {
	p, err := e.plan(r)
	if invalid, ok := errors.AsType[*request.ModelError](err); ok {
		return &Inspection{Diagnostics: locate(invalid, r.Setup.Source), Inactive: []string{}}, nil
	}
	if err != nil {
		return nil, err
	}
	result := &Inspection{Diagnostics: locate(p.Warnings, r.Setup.Source), Inactive: []string{}}
	if p.Target.Entry == nil {
		result.Protocol = new(protocolOf(p.Target.Peek(), &specs.Entry{Name: sourceName}))
		return result, nil
	}

	result.Inactive = append(result.Inactive, slices.Concat(p.UnusedFlags(), p.Target.Entry.Omit)...)
	if length := p.JobTime(); length != nil {
		result.JobTime = murphi.TimeSpan.Text(length)
	} else if e.ignoresJobTime(*r) {
		result.Inactive = append(result.Inactive, request.JobTimeFlag)
	}
	result.Implied = map[string]string{}
	for _, feature := range p.ImpliedFeatures() {
		result.Implied[feature.Flag] = feature.Value
	}
	return result, nil
}

// ignoresJobTime reports whether a job time would have no effect on a check. Only a plan with one can tell.
func (e *Engine) ignoresJobTime(r CheckRequest) bool {
	params := map[string]string{request.JobTimeFlag: "1s"}
	maps.Copy(params, r.Setup.Params)
	r.Setup.Params = params
	p, err := e.plan(&r)
	return err != nil || slices.Contains(p.UnusedFlags(), request.JobTimeFlag)
}

// locate places diagnostics in the editor's text. One from an included part goes to
// the line that includes it.
func locate(found *request.ModelError, text string) []Diagnostic {
	all := []Diagnostic{}
	if found == nil {
		return all
	}
	// Errors come first: the page's list has room for a few lines, and only an error stops the check.
	bySeverity := func(a, b syntax.Diagnostic) int { return cmp.Compare(a.Severity, b.Severity) }
	for _, d := range slices.SortedStableFunc(slices.Values(found.Diagnostics), bySeverity) {
		message, start := d.Message, d.Span.Start
		if d.Hint != "" {
			message += " (" + d.Hint + ")"
		}
		from, to := offset(text, start), offset(text, d.Span.End)
		if start.File != sourceName && start.File != "" {
			message = fmt.Sprintf("%s:%d: %s", start.File, start.Line, message)
			from, to = 0, 0
			if i := strings.Index(text, `"`+start.File+`"`); i >= 0 {
				from, to = i, i+len(start.File)+2
			}
		}
		all = append(all, Diagnostic{
			From: utf16Len(text[:from]), To: utf16Len(text[:max(from, to)]), Line: 1 + strings.Count(text[:from], "\n"),
			Severity: d.Severity.String(), Message: message,
		})
	}
	return all
}

// locateFailures places the run-time errors and false assertions of a report in the editor's text. One in an
// included part goes to the rule whose step has failed, if that is in the text.
func locateFailures(p *plan.Plan, r *report.Report, text string) []Diagnostic {
	var found request.ModelError
	for _, q := range r.Result.Properties {
		if q.Trace == nil || q.Trace.Why.Failure == nil {
			continue
		}
		failure, steps := q.Trace.Why.Failure, q.Trace.Steps
		d := syntax.Diagnostic{Severity: syntax.Error, Span: failure.At, Message: failure.Detail}
		failsInAStep := len(steps) > 0 && steps[len(steps)-1].Failure != nil
		if at := failure.At.Start; at.File != sourceName && failsInAStep {
			rule := p.Model.Rules[q.Trace.Instances[len(steps)-1].Rule]
			if rule.Start.File == sourceName {
				d.Span, d.Message = rule.Span, fmt.Sprintf("%s:%d: %s", at.File, at.Line, d.Message)
			}
		}
		found.Diagnostics = append(found.Diagnostics, d)
	}
	return locate(&found, text)
}

// offset converts a position to a byte offset within text.
func offset(text string, at syntax.Pos) int {
	rest := text
	for range at.Line - 1 {
		_, rest, _ = strings.Cut(rest, "\n")
	}
	return min(len(text), len(text)-len(rest)+max(at.Col-1, 0))
}

func utf16Len(s string) int { return len(utf16.Encode([]rune(s))) }

// source returns the text of a library spec.
func source(r *SourceRequest) (*File, error) {
	name := r.Spec + ".murphi"
	text, err := fs.ReadFile(specs.Files(), name)
	if short, ok := strings.CutPrefix(name, "textbook-"); ok {
		text, err = fs.ReadFile(specs.ShortModels(), "textbook/"+short)
	}
	if err != nil {
		return nil, refuse("spec", "unknown spec %q", short(r.Spec))
	}
	return &File{Name: name, Type: "text/plain", Text: string(text)}, nil
}

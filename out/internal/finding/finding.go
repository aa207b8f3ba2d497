// Package finding splits a comparison into the entries that CI reports list,
// one for each check and property, and describes them in words.
package finding

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// A Finding is the outcome for one property of a check, or for the whole check.
type Finding struct {
	Check       *report.Compared
	Property    *checker.PropertyResult // nil for the whole check
	Differences []report.Difference
}

// Of returns a finding for each property of a check. One for the whole check
// comes first if something differs or is undecided that no property accounts for.
func Of(c *report.Compared) (all []Finding) {
	var others []report.Difference
	for _, d := range c.Differences {
		if d.Kind == "pin" { // each has a place of its own
			all = append(all, Finding{Check: c, Differences: []report.Difference{d}})
		} else {
			others = append(others, d)
		}
	}
	return append(all, ofResult(c, others)...)
}

func ofResult(c *report.Compared, differences []report.Difference) []Finding {
	if c.Report == nil {
		return []Finding{{Check: c, Differences: differences}}
	}
	var all []Finding
	undecided := false
	for i, p := range c.Report.Result.Properties {
		all = append(all, Finding{Check: c, Property: &c.Report.Result.Properties[i]})
		undecided = undecided || p.Decision == checker.Undecided
	}
	whole := Finding{Check: c}
	for _, d := range differences {
		attributed := false
		for i := range all {
			if causes(all[i].Property, d) {
				all[i].Differences, attributed = append(all[i].Differences, d), true
			}
		}
		if !attributed {
			whole.Differences = append(whole.Differences, d)
		}
	}
	if len(whole.Differences) > 0 || c.Open() && !undecided {
		all = slices.Insert(all, 0, whole)
	}
	return all
}

// causes reports whether a property accounts for a difference.
func causes(p *checker.PropertyResult, d report.Difference) bool {
	if d.Name == "" {
		return d.Kind == "verdict" && d.Got == checker.Unsafe.String() && p.Decision == checker.Violated
	}
	return d.Kind != "rules" && d.Name == p.Name
}

// Unexpected returns the findings of a check that need attention. Properties
// that are undecided for the same reason count once.
func Unexpected(c *report.Compared) []Finding {
	var all []Finding
	reported := ""
	for _, f := range Of(c) {
		if len(f.Differences) > 0 {
			all = append(all, f)
		} else if reason := f.Open(); reason != "" && reason != reported {
			all, reported = append(all, f), reason
		}
	}
	return all
}

// ByUrgency returns all unexpected findings: errors, then undecided ones, then
// warnings.
func ByUrgency(c *report.Comparison) []Finding {
	var errs, open, warnings []Finding
	for i := range c.Checks {
		for _, f := range Unexpected(&c.Checks[i]) {
			switch {
			case f.Failed() || f.Invalid():
				errs = append(errs, f)
			case f.Open() != "":
				open = append(open, f)
			default:
				warnings = append(warnings, f)
			}
		}
	}
	return slices.Concat(errs, open, warnings)
}

// Unabridged returns f with the full report, whose traces have steps.
func (f Finding) Unabridged() Finding {
	before := f.Check
	if f.Check = before.Unabridged(); f.Check != before {
		for i := range before.Report.Result.Properties {
			if f.Property == &before.Report.Result.Properties[i] {
				f.Property = &f.Check.Report.Result.Properties[i]
			}
		}
	}
	return f
}

// Failed reports whether any difference is an error.
func (f Finding) Failed() bool {
	return slices.ContainsFunc(f.Differences, func(d report.Difference) bool { return d.Severity == report.Error })
}

// Undecided says why there is no result, or returns "".
func (f Finding) Undecided() string {
	switch r := f.Check.Report; {
	case r == nil:
		return cmp.Or(f.Check.Skipped, "the check did not run")
	case f.Property != nil && f.Property.Decision != checker.Undecided:
	case f.Check.Untested != "":
		return f.Check.Untested
	case len(f.Check.Rejected()) > 0:
		var texts []string
		for _, c := range f.Check.Rejected() {
			texts = append(texts, c.String())
		}
		return "fail-on " + strings.TrimSuffix(strings.Join(texts, " "), ".")
	case r.Result.Limit != nil:
		return report.LimitText(r.Result.Limit)
	case f.Property != nil:
		return "the search ended before this property was decided"
	}
	return ""
}

// Open is like Undecided, but returns "" if the suite expects no more.
func (f Finding) Open() string {
	if !f.Check.Open() {
		return ""
	}
	return f.Undecided()
}

// Name returns the property's name, or "whole check".
func (f Finding) Name() string {
	if f.IsPin() {
		return f.Differences[0].Name
	}
	if f.Property == nil {
		return "whole check"
	}
	return f.Property.Name
}

// Counterexample returns the property whose trace illustrates f, or nil.
func (f Finding) Counterexample() *checker.PropertyResult {
	switch p := f.Property; {
	case p != nil && p.Decision == checker.Violated && p.Trace != nil:
		return p
	case p == nil && f.Check.Report != nil && slices.ContainsFunc(f.Differences, func(d report.Difference) bool { return d.Kind == "trace" }):
		return f.Check.Report.Violation()
	}
	return nil
}

// Sentence says what was found and what was expected. It is not capitalized,
// because it may begin with a name.
func (f Finding) Sentence() string {
	if f.IsPin() {
		return PinText(f.Differences[0]) + ". " + strings.Join(Accept(f.Check), "\n")
	}
	var parts []string
	if p := f.Property; p != nil && p.Decision == checker.Violated {
		full := f.Unabridged()
		how := p.Name + ", after " + prose.Plural(p.Depth, "step")
		if p.Trace != nil {
			how += ", " + scene.FaultCount(full.Property.Trace)
		}
		if varied := f.Check.Report.Result.Varied; varied != nil && !varied.Stuck {
			how += ", and with " + varied.Flags
		}
		parts = []string{describe.Failing(full.Check.Report, full.Property) + " (" + how + ")"}
	}
	for _, d := range f.Differences {
		if len(parts) > 0 && d.From == "suite" && f.Check.Wanted.ByDefault {
			parts = append(parts, howToOnlyReport(f.Check))
		} else if len(parts) > 0 && d.From == "suite" && f.Check.Wanted.NoDataLoss {
			parts = append(parts, "expected "+report.NoDataLoss)
		} else if len(parts) > 0 && (d.Kind == "verdict" || d.Kind == "property") {
			parts = append(parts, expectation(f.Check, d))
		} else {
			parts = append(parts, d.String())
		}
	}
	if reason := f.Open(); reason != "" {
		parts = append(parts, "not decided: "+reason)
	}
	return strings.TrimSpace(strings.Join(parts, "; ") + ". " + f.Missed())
}

// Missed gives the lock's own figure for a missed outage or failover time. It returns "" for any
// other finding.
func (f Finding) Missed() string {
	if f.Property == nil || f.Property.Decision != checker.Violated {
		return ""
	}
	for _, q := range f.Check.Report.Requirements {
		if q.Property == f.Property.Name {
			return q.String()
		}
	}
	return ""
}

// howToOnlyReport says what lets a check pass that fails without an expectation.
func howToOnlyReport(c *report.Compared) string {
	if isCell := c.Cell != (report.CellID{}); isCell {
		return "to only report that, add --expect any"
	}
	return "to only report that, add `expect: any`"
}

func expectation(c *report.Compared, d report.Difference) string {
	isCell := c.Cell != report.CellID{}
	if d.From == "suite" && isCell {
		return "--expect " + d.Want + " does not hold"
	}

	if d.Kind == "verdict" {
		d.Want = strings.ToUpper(d.Want)
	}
	switch {
	case d.From == "baseline":
		return "in the baseline " + d.Want
	case d.Want == checker.Holds.String():
		return "the suite expects that it holds"
	case c.At.Line == 0: // a requirement on the command line
		return "expected " + d.Want
	}
	return "the suite expects " + d.Want
}

// StepLine describes a step on one line: "C1 Acquire(A): A acquires the lock".
func StepLine(s *checker.Step) string {
	text := s.Line + " " + scene.Call(s)
	if s.Fault != "" {
		text = "fault " + s.Fault + ": " + scene.Call(s)
	}
	if sentence := scene.Narration(s); sentence != "" {
		text += ": " + prose.Clip(sentence)
	}
	return prose.OneLine(text)
}

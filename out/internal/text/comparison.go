package text

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/term"
)

// Comparison writes a table of the checks, then each difference on a line that
// begins with its position in the suite.
func Comparison(w io.Writer, c *report.Comparison, opt term.TextOptions) error {
	text := checkTable(c, opt.Colour) + "\n"
	if lines := caveatLines(c); lines != nil {
		text += strings.Join(lines, "\n") + "\n\n"
	}
	if lines := differenceLines(c, opt.Colour); lines != "" {
		text += lines + "\n"
	}
	_, err := io.WriteString(w, term.Sanitize(text+finding.Totals(c)+"\n", opt.Colour))
	return err
}

// caveatLines gives each caveat once, after the checks that have it.
func caveatLines(c *report.Comparison) (lines []string) {
	var caveats describe.Shared
	for i := range c.Checks {
		for _, text := range finding.Caveats(&c.Checks[i]) {
			caveats.Add(c.Checks[i].Name, text)
		}
	}
	for _, text := range caveats.Sentences() {
		lines = append(lines, prose.Wrap(text, term.Width)...)
	}
	return lines
}

func styleOfVerdict(verdict string) term.Style {
	switch verdict {
	case words.Safe:
		return term.Good
	case words.Unsafe:
		return term.Bad
	}
	return term.Caution
}

func checkTable(c *report.Comparison, colour bool) string {
	const maxName = 34 // a longer name gets a line of its own
	marks := map[string]string{finding.Differs: "!", finding.NotChecked: "?", finding.NotDecided: "?", finding.Changed: "~"}
	width := len("check")
	for i := range c.Checks {
		width = max(width, min(prose.Columns(c.Checks[i].Name), maxName))
	}
	var b strings.Builder
	fmt.Fprintf(&b, "  %-*s  expected    found       %10s  %5s\n", width, "check", "states", "steps")
	for i := range c.Checks {
		k := &c.Checks[i]
		name, states, steps := prose.Pad(k.Name, width), "", ""
		if prose.Columns(name) > width {
			name += "\n" + prose.Pad("", 2+width)
		}
		if k.Report != nil {
			states = report.Number(k.Report.Result.States)
			if p := k.Report.Violation(); p != nil {
				steps = strconv.Itoa(p.Depth)
			}
		}
		verdict := k.Verdict()
		if changed := finding.VerdictWithChanges(k); changed != "" {
			verdict, states = changed, ""
		}
		found := cmp.Or(strings.ToUpper(verdict), finding.NotChecked)
		found = term.Paint(found, styleOfVerdict(verdict), colour) + prose.Pad("", 12-len(found))
		expected := cmp.Or(strings.ToUpper(k.Wanted.Verdict), "any")
		if k.IsJudgedByVerdict() {
			expected = "SAFE"
		} else if k.Wanted.NoDataLoss {
			expected = "data kept"
		}
		line := fmt.Sprintf("%1s %s  %-10s  %s%10s  %5s", marks[finding.Status(k)], name, expected, found, states, steps)
		b.WriteString(strings.TrimRight(line, " ") + "\n")
		b.WriteString(indented(finding.Scope(k)))
	}
	return b.String()
}

func differenceLines(c *report.Comparison, colour bool) string {
	var b strings.Builder
	line := func(at report.Place, level, check, text string) {
		style := term.Caution
		if level == report.Error.String() {
			style = term.Bad
		}
		if at.File != "" { // a check that flags made has no place
			fmt.Fprintf(&b, "%s: ", at)
		}
		fmt.Fprintf(&b, "%s: %s\n", term.Paint(level, style, colour), strings.ReplaceAll(check+": "+text, "\n", " "))
	}
	for i := range c.Checks {
		k := &c.Checks[i]
		if k.Diagnosis != nil {
			for _, p := range k.Diagnosis.Problems {
				line(finding.PlaceOf(k, p), report.Error.String(), k.Name, finding.Diagnosed(k, nil).Problem(p))
			}
			for _, n := range finding.Involved(k, nil) {
				line(n.At, "note", k.Name, n.Text)
			}
		}
		for _, d := range k.Differences {
			text, level := d.String(), d.Severity.String()
			if d.Kind == "verdict" && k.Verdict() == words.Unsafe {
				r := k.Unabridged().Report
				text += ": " + strings.TrimSpace(describe.HeadlineOf(r).Continuation()+". "+describe.Cause(r, r.Violation()))
			}
			if d.Kind == "pin" {
				text = finding.PinText(d)
			} else if d.With != "" {
				text = strings.TrimSuffix(text, ".") + "; see " + describe.CheckCommand(k.Report, k.Command)
			} else if k.Wanted.NoDataLoss && d.From == "suite" && d.Kind == "property" {
				all := finding.Of(k)
				text = all[slices.IndexFunc(all, func(f finding.Finding) bool { return f.Name() == d.Name })].Sentence()
			}
			if k.Diagnosis != nil && d.Kind == "verdict" {
				level = "note"
			}
			line(cmp.Or(d.At, k.At), level, k.Name, text)
		}
		for _, text := range finding.Accept(k) {
			b.WriteString("    " + text + "\n")
		}
		if k.Diagnosis != nil {
			b.WriteString(adviceLines(finding.Diagnosed(k, nil).Advice()))
			continue
		}
		for _, f := range finding.Unexpected(k) {
			if text := f.Missed(); text != "" {
				line(k.At, "note", k.Name, text)
			}
		}
		if k.Report == nil {
			line(k.At, finding.NotChecked, k.Name, k.Skipped)
		} else if k.Open() {
			line(k.At, finding.NotDecided, k.Name, cmp.Or(finding.Finding{Check: k}.Undecided(), "the search ended before all properties were decided"))
		}
	}
	for _, name := range c.Surplus {
		line(report.Place{File: c.Baseline}, report.Warning.String(), name, "the suite has no such check")
	}
	return b.String()
}

// indent sets a text off from the line that it is about.
const indent = "    "

// indented returns a paragraph as indented lines, or "" for an empty one.
func indented(sentences string) string {
	if sentences == "" {
		return ""
	}
	return indent + strings.Join(prose.Wrap(sentences, term.Width-len(indent)), "\n"+indent) + "\n"
}

// adviceLines indents the advice below its check's errors. An edit stays on one line.
func adviceLines(c describe.Advice) string {
	text := indented(c.Opening)
	for _, edit := range c.Edits {
		text += indent + "- " + edit + "\n"
	}
	return text + indented(strings.Join(c.Closing, " "))
}

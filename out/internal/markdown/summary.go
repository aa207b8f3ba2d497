package markdown

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
)

// maxPropertyColumns is how many properties get a column each. With more, one
// column lists the violated ones.
const maxPropertyColumns = 6

// Summary returns a comparison as a job summary of at most maxBytes: each unexpected
// check with a counterexample, then a table of all. It ends by saying what did not fit.
func Summary(c *report.Comparison, maxBytes int) string {
	const footerBytes = 500
	text := "## " + finding.LevelOf(c).Marked(finding.Title(c)) + "\n\n"
	if c.Suite != "" {
		text += "Suite " + Code(c.Suite) + ", by " + Escape(c.Tool) + ".\n\n"
	}
	table, omittedRows := checkTable(c, maxBytes/2)
	if surplus := finding.Surplus(c); surplus != "" {
		table += Escape(prose.Sentence(surplus)) + "\n\n"
	}
	caveats, omittedCaveats := caveatList(c, maxBytes/8)
	findings := byCheck(finding.ByUrgency(c))
	sections, omittedTraces := fitSections(c, findings, maxBytes-footerBytes-len(text)-len(table)-len(caveats))
	text += strings.Join(sections, "") + table + caveats
	var omitted []string
	for i, n := range []int{omittedRows, omittedCaveats, omittedTraces, len(findings) - len(sections)} {
		if n > 0 {
			omitted = append(omitted, prose.Plural(n, []string{"row", "caveat", "trace", "finding"}[i]))
		}
	}
	if omitted != nil {
		text += "Left out to fit the size limit: " + strings.Join(omitted, ", ") + ".\n"
	}
	return text
}

// byCheck groups findings by their check, in order of first appearance.
func byCheck(findings []finding.Finding) (groups [][]finding.Finding) {
	index := map[*report.Compared]int{}
	for _, f := range findings {
		if _, known := index[f.Check]; !known {
			index[f.Check], groups = len(groups), append(groups, nil)
		}
		groups[index[f.Check]] = append(groups[index[f.Check]], f)
	}
	return groups
}

// diagnosis says which deployed line is at fault, and what passes.
func diagnosis(c *report.Comparison, k *report.Compared) (text string) {
	d := finding.Diagnosed(k, c.RepositoryPath)
	for _, p := range d.Problems {
		text += Code(d.Line(finding.PlaceOf(k, p))) + ": " + Escape(d.Problem(p)) + "\n\n"
	}
	change := d.Advice()
	text += Escape(change.Opening) + "\n\n"
	for _, edit := range change.Edits {
		text += "- " + Escape(edit) + "\n"
	}
	return strings.TrimSpace(strings.TrimSpace(text)+"\n\n"+Escape(strings.Join(change.Closing, " "))) + "\n\n"
}

// caveatList lists as many caveats of the SAFE checks as fit.
func caveatList(c *report.Comparison, room int) (text string, omitted int) {
	var b strings.Builder
	for _, n := range finding.Notices(c) {
		for _, caveat := range n.Texts {
			if item := "- " + Escape(prose.Clip(n.Checks)+": "+prose.Clip(caveat)) + "\n"; b.Len()+len(item) < room {
				b.WriteString(item)
			} else {
				omitted++
			}
		}
	}
	if b.Len() > 0 {
		b.WriteString("\n")
	}
	return b.String(), omitted
}

// fitSections describes as many checks as fit, and then adds a trace to each
// until one does not fit.
func fitSections(c *report.Comparison, checks [][]finding.Finding, room int) (sections []string, omittedTraces int) {
	for _, findings := range checks {
		text := section(c, findings)
		if room -= len(text) + len(again(findings[0].Check)); room < 0 {
			break
		}
		sections = append(sections, text)
	}
	for i, findings := range checks[:len(sections)] {
		if n := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Counterexample() != nil }); n >= 0 {
			trace := ""
			if room >= 0 {
				f := findings[n].Unabridged()
				trace = Counterexample(f.Check.Report, f.Counterexample())
			}
			if room -= len(trace); room >= 0 {
				sections[i] += trace
			} else {
				omittedTraces++
			}
		}
		sections[i] += again(findings[0].Check)
	}
	return sections, omittedTraces
}

// section describes the findings of one check.
func section(c *report.Comparison, findings []finding.Finding) string {
	k := findings[0].Check
	text := "### " + finding.LevelOfCheck(k).Marked(Escape(prose.Clip(k.Name))) + "\n\n"
	if k.Diagnosis != nil {
		text += diagnosis(c, k)
	}
	for _, f := range finding.Distinct(findings) {
		switch {
		case f.IsPin():
			text += Escape(prose.Clip(finding.PinText(f.Differences[0]))) + ".\n\n"
		case f.Invalid() || f.Missed() != "" && len(f.Problems()) > 0: // the diagnosis says it all
		default:
			text += Escape(prose.Clip(f.Sentence())) + "\n\n"
		}
	}
	if lines := finding.Accept(k); lines != nil {
		text += Escape(lines[0]) + "\n\n"
		for _, command := range lines[1:] {
			text += Code(command) + "\n\n"
		}
	}
	return text
}

func again(k *report.Compared) string {
	if k.Command == "" {
		return ""
	}
	return "Again: " + Code(describe.CheckCommand(k.Report, prose.Clip(k.Command))) + "\n\n"
}

// checkTable has a row for each check that fits. Checks that are as expected
// are omitted first.
func checkTable(c *report.Comparison, room int) (text string, omitted int) {
	if len(c.Checks) == 0 {
		return "", 0
	}
	var names, headings []string
	for i := range c.Checks {
		for _, f := range finding.Of(&c.Checks[i]) {
			if f.Property != nil && !slices.Contains(names, f.Name()) {
				names, headings = append(names, f.Name()), append(headings, Code(prose.Clip(f.Name())))
			}
		}
	}
	if len(names) > maxPropertyColumns {
		headings = []string{"violated"}
	}
	text = tableRow(slices.Concat([]string{"check", "verdict"}, headings, []string{"states", "compared"})) +
		"|" + strings.Repeat("---|", 2+len(headings)) + "---:|---|\n"
	room -= len(text)
	rows := make([]string, len(c.Checks))
	for _, expected := range []bool{false, true} {
		for i := range c.Checks {
			if (finding.Status(&c.Checks[i]) == finding.AsExpected) != expected {
				continue
			}
			if row := checkRow(&c.Checks[i], names); len(row) <= room {
				rows[i], room = row, room-len(row)
			} else {
				omitted++
			}
		}
	}
	return text + strings.Join(rows, "") + "\n", omitted
}

func checkRow(k *report.Compared, properties []string) string {
	decisions := make([]string, len(properties))
	var violated []string
	states, status := "", finding.Status(k)
	if k.Report != nil {
		states = report.Number(k.Report.Result.States)
		for _, p := range k.Report.Result.Properties {
			i := slices.Index(properties, p.Name)
			if decisions[i] = p.Decision.String(); p.Decision == checker.Violated {
				decisions[i] = fmt.Sprintf("**VIOLATED** (%s)", report.Number(int64(p.Depth)))
				violated = append(violated, Code(prose.Clip(p.Name)))
			}
		}
	}
	if len(properties) > maxPropertyColumns {
		decisions = []string{strings.Join(violated, ", ")}
	}
	if k.Failed() {
		status = "**" + status + "**"
	}
	verdict := strings.ToUpper(k.Verdict())
	if changed := finding.VerdictWithChanges(k); changed != "" {
		verdict = strings.ToUpper(changed) + " with the change, " + verdict + " without it"
	}
	return tableRow(slices.Concat([]string{Escape(prose.Clip(k.Name)), verdict}, decisions, []string{states, finding.LevelOfCheck(k).Marked(status)}))
}

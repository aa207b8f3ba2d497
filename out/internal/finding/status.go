package finding

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
)

// The results of [Status].
const (
	Differs    = "differs"
	NotChecked = "not checked"
	NotDecided = "not decided"
	Changed    = "as expected, but changed"
	AsExpected = "as expected"
)

// Status says how a check compares with what was expected.
func Status(c *report.Compared) string {
	switch {
	case c.Failed():
		return Differs
	case c.Report == nil:
		return NotChecked
	case c.Open():
		return NotDecided
	case len(c.Differences) > 0:
		return Changed
	}
	return AsExpected
}

// Title says how many checks differ or, if none does, how many are as expected.
func Title(c *report.Comparison) string {
	t := c.Tally()
	n, status := t.Differ, prose.Verb(t.Differ, "differs", "differ")
	if n == 0 {
		n, status = t.Expected+t.Changed, AsExpected
	}
	return fmt.Sprintf("lockcheck: %s of %s %s", report.Number(int64(n)), prose.Plural(t.Checks, "check"), status) +
		count(t.Open-t.Skipped, NotDecided) + count(t.Skipped, NotChecked)
}

// Totals counts the checks by status, in a sentence.
func Totals(c *report.Comparison) string {
	t := c.Tally()
	return fmt.Sprintf("%s: %s %s", prose.Plural(t.Checks, "check"), report.Number(int64(t.Expected)), AsExpected) +
		count(t.Differ, prose.Verb(t.Differ, "differs", "differ")) + count(t.Changed, "as expected though the model changed") +
		count(t.Open-t.Skipped, NotDecided) + count(t.Skipped, NotChecked) + "."
}

func count(n int, status string) string {
	if n == 0 {
		return ""
	}
	return ", " + report.Number(int64(n)) + " " + status
}

// Surplus names the checks that only the baseline has, or returns "".
func Surplus(c *report.Comparison) string {
	if len(c.Surplus) == 0 {
		return ""
	}
	return prose.Clip("only the baseline has " + prose.Plural(len(c.Surplus), "check") + ": " + strings.Join(c.Surplus, ", "))
}

// Caveats says what a check's SAFE rests on, other than what leaves it undecided. Of
// another verdict it returns the warnings. Both begin with how an ambiguous flag was read.
func Caveats(c *report.Compared) (texts []string) {
	if c.AddsFeatures != nil {
		texts = append(texts, "note: checked with "+phrase.And(describe.Features(c.AddsFeatures))+", which your settings imply.")
	}
	if c.Ambiguity != "" {
		texts = append(texts, "note: "+c.Ambiguity)
	}
	if c.Verdict() == checker.Safe.String() && describe.LivenessSize(c.Report.Result) != "" {
		texts = append(texts, "note: "+describe.LivenessSize(c.Report.Result)+".")
	}
	caveats := c.Caveats
	if c.Report != nil && c.Open() {
		caveats = caveats.Beside(c.Report.Result)
	}
	for _, caveat := range caveats {
		if safe := c.Verdict() == checker.Safe.String(); safe && !slices.Contains(c.FailOn, caveat.Kind) || !safe && caveat.IsWarning() {
			// Every passing run repeats these texts, so their advice is left to the command check.
			if caveat.Advice != "" {
				caveat.Text = cmp.Or(caveat.Problem, caveat.Text)
			}
			texts = append(texts, caveat.String())
		}
	}
	return append(texts, otherConditions(c)...)
}

// otherConditions returns the conditions of a SAFE that are no caveats. A check that passes with a lesser
// harm has no other statement of its conditions, so it gets them all.
func otherConditions(c *report.Compared) (texts []string) {
	isSafe := c.Verdict() == checker.Safe.String()
	keepsData := c.Wanted.NoDataLoss && !c.Failed()
	for _, condition := range c.Conditions() {
		isUnlisted := isSafe && condition.Kind == ""
		if isUnlisted || !isSafe && keepsData {
			texts = append(texts, "condition: "+condition.Sentences)
		}
	}
	return texts
}

// A Notice is the caveats that the same checks have.
type Notice struct {
	Checks string       // their names
	At     report.Place // of the first
	Texts  []string
}

// Notices returns each of the checks' [Caveats] once.
func Notices(c *report.Comparison) (all []Notice) {
	var texts []string
	checks := map[string][]*report.Compared{}
	for i := range c.Checks {
		k := c.Checks[i]
		k.Caveats = slices.Clone(k.Caveats)
		for n, caveat := range k.Caveats {
			if c.Suite == "" && caveat.Condition != "" { // a table's protocols add different advice to one assumption
				k.Caveats[n].Text = report.Assumption(caveat.Kind, caveat.Condition, "").Text
			}
		}
		for _, text := range Caveats(&k) {
			if checks[text] = append(checks[text], &c.Checks[i]); len(checks[text]) == 1 {
				texts = append(texts, text)
			}
		}
	}
	for _, text := range texts {
		names := checkNames(checks[text])
		if len(all) == 0 || all[len(all)-1].Checks != names {
			all = append(all, Notice{Checks: names, At: checks[text][0].At})
		}
		all[len(all)-1].Texts = append(all[len(all)-1].Texts, text)
	}
	return all
}

// checkNames names the first few checks. Several cells of a table go by their protocols.
func checkNames(checks []*report.Compared) string {
	const shown = 5
	var names []string
	for _, k := range checks {
		name := k.Name
		if len(checks) > 1 {
			name = cmp.Or(k.Cell.Protocol, name)
		}
		names = append(names, name)
	}
	names = slices.Compact(names)
	return strings.Join(names[:min(len(names), shown)], ", ") + count(max(len(names)-shown, 0), "more")
}

// Scope says what the SAFE of a suite's check covers, or returns "". A log has no other place for that.
func Scope(c *report.Compared) string {
	if c.Verdict() != checker.Safe.String() {
		return ""
	}
	if verdict := VerdictWithChanges(c); verdict != "" {
		return strings.ToUpper(verdict) + " with the change below, and SAFE only without it."
	}
	r := c.Unabridged().Report
	text := "SAFE " + describe.HeadlineOf(r).Continuation()
	if len(r.Config.Faults) > 0 && len(r.Config.FaultsOff) > 0 {
		text += "; no other fault was checked"
	}
	return text + "."
}

// SuiteBeside returns the checks of a table's requirements if their report adds to the table: they are a gate,
// or have found a line of a config file or a caveat that is at fault. Otherwise it returns nil.
func SuiteBeside(m *report.Matrix) *report.Comparison {
	if m.Choice == nil || m.Choice.Suite == nil {
		return nil
	}
	hasCulprit := func(c report.Compared) bool { return c.Diagnosis != nil || len(c.Rejected()) > 0 }
	if m.Choice.SuiteIsGate || slices.ContainsFunc(m.Choice.Suite.Checks, hasCulprit) {
		return m.Choice.Suite
	}
	return nil
}

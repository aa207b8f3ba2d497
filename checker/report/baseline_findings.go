package report

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
)

// The text of a cell names one violation or one mark, and so hides the next. For example, a fenced
// lock is granted twice by design, and its cell stays the same when it can also get stuck. So for a
// Go model, a baseline also stores all that the cell's search has found.

// Findings lists what the search of a Go model has decided, one clause on each line.
func (r *Report) Findings() string {
	var lines []string
	for _, property := range r.Result.Properties {
		switch property.Decision {
		case checker.Holds:
			lines = append(lines, "upholds "+property.Name)
		case checker.Violated:
			lines = append(lines, violationFinding(property.Name))
		}
	}

	// A search that ends at its violations reaches the rest only by chance.
	if r.UpholdsSomething() {
		for _, cover := range r.Result.Covers {
			if cover.Reached {
				lines = append(lines, "reaches '"+cover.Name+"'")
			}
		}
		for _, step := range r.IdleSteps {
			lines = append(lines, "leaves '"+step+"' untested")
		}
	}

	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "\n")
}

func violationFinding(property string) string { return "violates " + property }

// UpholdsSomething reports whether some property holds, whatever the verdict. The search has then
// seen every state.
func (r *Report) UpholdsSomething() bool {
	return slices.ContainsFunc(r.Result.Properties, func(p checker.PropertyResult) bool { return p.Decision == checker.Holds })
}

// changedFindings says how c's findings differ from the stored ones, as in "violates recoverable".
// It returns "" if they are the same, or if none were stored.
func (c BaselineCheck) changedFindings(stored BaselineCheck) string {
	if stored.Findings == "" {
		return ""
	}

	var changes []string
	if gained := linesOnlyIn(c.Findings, stored.Findings); gained != "" {
		changes = append(changes, gained)
	}
	if lost := linesOnlyIn(stored.Findings, c.Findings); lost != "" {
		changes = append(changes, "no longer "+lost)
	}
	return strings.Join(changes, ", and ")
}

// linesOnlyIn names the first few lines of a text that another lacks.
func linesOnlyIn(text, other string) string {
	const maxNamed = 3
	known := strings.Split(other, "\n")
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return line == "" || slices.Contains(known, line) })
	if len(lines) > maxNamed {
		lines = append(lines[:maxNamed], fmt.Sprint(len(lines)-maxNamed, " more"))
	}
	return phrase.And(lines)
}

// newViolation returns the most severe property that a result violates and the stored findings do
// not, or "". Its counterexample explains the change, and that of an old violation does not.
func (c BaselineCheck) newViolation(res *checker.Result) string {
	if c.Findings == "" {
		return ""
	}
	stored := strings.Split(c.Findings, "\n")
	for _, property := range res.Properties {
		if property.Decision == checker.Violated && !slices.Contains(stored, violationFinding(property.Name)) {
			return property.Name
		}
	}
	return ""
}

package describe

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// MapAnswers lists the verdicts of map cells with their symbols in text.
var MapAnswers = []struct{ Answer, Sign string }{{"safe", "."}, {"unsafe", "#"}, {"refused", "-"}, {"undecided", "?"}}

// MapHas reports whether any cell has a verdict.
func MapHas(m *report.Map, answer string) bool {
	return slices.ContainsFunc(m.Cells, func(row []report.MapCell) bool {
		return slices.ContainsFunc(row, func(c report.MapCell) bool { return c.Answer == answer })
	})
}

// MapFacts says how a map was computed, why cells are invalid, what was checked, and under which conditions.
func MapFacts(m *report.Map) Facts {
	r := m.Question
	facts := Facts{}.With("Cells", mapMethod(m)).With("Refused", mapRefusals(m)...)
	isNew := func(caveat string) bool {
		return !slices.ContainsFunc(r.Assumptions, func(clause string) bool { return report.Assumed(clause, "").Sentences == caveat })
	}
	return append(facts, Request(r)...).
		With("Assumes", r.Assumptions...).
		With("One cell", cellCommand(m)).
		With("Caveat", filter(Caveats(r), isNew)...).
		With("Note", r.Notes...)
}

// cellCommand returns the pattern of the command that checks one cell.
func cellCommand(m *report.Map) string {
	return fmt.Sprintf("lockcheck check %s --%s VALUE --%s VALUE", Spell(m.Question, m.Question.Command), m.X.Flag, m.Y.Flag)
}

func mapRefusals(m *report.Map) []string {
	var all []string
	for _, row := range m.Cells {
		for _, c := range row {
			if why := cmp.Or(c.Rule, c.Why); why != "" && !slices.Contains(all, why) {
				all = append(all, why)
			}
		}
	}
	return all
}

func mapMethod(m *report.Map) string {
	if m.Border {
		return fmt.Sprintf("along the border between safe and unsafe, in %s of %s: the verdict is monotone in both durations",
			prose.Plural(m.Checks, "check"), prose.Plural(len(m.X.Values)*len(m.Y.Values), "cell"))
	}
	known := m.X
	if known.Effect == report.NotKnown {
		known = m.Y
	}
	if known.Effect != report.NotKnown {
		return fmt.Sprintf("by bisection along %s, in %s of %s: in the other duration the verdict is not known to be monotone",
			known.Flag, prose.Plural(m.Checks, "check"), prose.Plural(len(m.X.Values)*len(m.Y.Values), "cell"))
	}
	return fmt.Sprintf("every cell, in %s: the verdict is not known to be monotone in both durations, so between two cells it may flip and flip back", prose.Plural(m.Checks, "check"))
}

// Ticks returns the labelled positions on an axis of n values: both ends, and
// regular steps between them.
func Ticks(n, every int) []int {
	var at []int
	for i := 0; i < n; i += every {
		at = append(at, i)
	}
	if last := n - 1; at[len(at)-1] != last {
		if len(at) > 1 && last-at[len(at)-1] < every/2 {
			at = at[:len(at)-1]
		}
		at = append(at, last)
	}
	return at
}

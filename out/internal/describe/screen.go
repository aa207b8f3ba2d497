package describe

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// A Screen is the text around a brief table of every fault, whose rows leave room for only a few lines.
// Fixes and the conditions of single cells are left to the long form. Warnings and undecided results stay.
type Screen struct {
	Assessments []string
	Notes       []string
	More        string // says what the long form adds

	matrix      *report.Matrix
	conditional map[*report.MatrixCell]bool
}

// ScreenOf returns the text for a table that is [Grouped].
func ScreenOf(m *report.Matrix) *Screen {
	caveats := sortCaveats(m, true, true)
	s := &Screen{
		Assessments: slices.Concat(summarySentences(m, summaries(m), true), readingSentences(m)),
		Notes:       slices.Concat(screenLegend(m), caveats.others.Sentences(), scopeNotes(m)),
		matrix:      m,
		conditional: caveats.conditional,
	}

	var omitted []string
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return isBroken(&row) }) {
		omitted = append(omitted, "the fixes")
	}
	if slices.Contains(slices.Collect(maps.Values(s.conditional)), true) {
		omitted = append(omitted, "the condition of each cell with a *")
	}
	s.More = "More: add --brief=false."
	if omitted != nil {
		s.More = "More: --brief=false has " + strings.Join(omitted, ", and ") + "."
	}
	return s
}

// Cell is the function [Cell], with a mark if the cell has a condition.
func (s *Screen) Cell(c *report.MatrixCell) string {
	if s.conditional[c] && c.Qualifier.Mark == "" { // a qualified cell has a mark already
		return Cell(s.matrix, c) + "*"
	}
	return Cell(s.matrix, c)
}

// screenLegend is the [legend] with one clause for each term.
func screenLegend(m *report.Matrix) []string {
	terms := termsOf(m, true)
	var clauses []string
	if terms.severe != nil {
		subject := "UNSAFE"
		allDecided := every(m.Rows, func(row report.MatrixRow) bool { return !hasUndecidedCell(&row) })
		if terms.lesser != nil && terms.gaps == nil && allDecided {
			subject = "Only UNSAFE"
		}
		clauses = append(clauses, subject+" can "+phrase.Or(terms.severe))
	}
	clauses = append(clauses, terms.lesserClauses...)
	if terms.notApplicable {
		clauses = append(clauses, "n/a cannot happen")
	}

	var sentences []string
	if clauses != nil {
		sentences = []string{strings.Join(clauses, "; ") + "."}
	}
	return nonEmpty(joined(slices.Concat(sentences, terms.undecided, terms.gaps)...))
}

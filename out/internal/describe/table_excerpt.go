package describe

import (
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// ExcerptOf is [TableOf] with only the rows in which some cell is not SAFE. The conditions of the other
// rows join the assumptions, so none is hidden.
func ExcerptOf(m *report.Matrix) *Table {
	listsUnmodelled := GateListsUntested(m)
	needsNoRow := func(row GridRow) bool {
		return every(row.Cells, func(c *report.MatrixCell) bool {
			if c == nil {
				return listsUnmodelled || row.Heading == report.ReadingWork
			}
			return plainSafe(c) || c.Verdict == words.Safe && c.Qualifier.Mark == report.NotApplicable
		})
	}

	grid := gridOf(m)
	omitted := filter(grid.Rows, needsNoRow)
	grid.Rows = slices.DeleteFunc(grid.Rows, needsNoRow)
	return tableWith(long, m, grid, conditionsOfRows(m, omitted))
}

// conditionsOfRows words the notes of some rows' cells, each after its lock and faults.
func conditionsOfRows(m *report.Matrix, rows []GridRow) (sentences []string) {
	for column := range m.Rows {
		lock := &m.Rows[column]
		var faultsOf Shared
		for _, row := range rows {
			if c := row.Cells[column]; c != nil {
				for _, note := range notesOf(long, lock, c) {
					faultsOf.Add(row.Heading, strings.TrimPrefix(note, "if "))
				}
			}
		}
		for _, note := range faultsOf.texts {
			sentences = append(sentences, lock.Name()+" under "+phrase.And(faultsOf.names[note])+": "+note)
		}
	}
	return sentences
}

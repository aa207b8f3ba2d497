package text

import (
	"slices"
	"strings"

	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/term"
)

// This file lays out the cells of a choice among locks.

const choiceGap = 2

// choice writes as many locks side by side as fit. To make room, it moves long settings below the
// table, and then gives each long label a line of its own.
func (t *matrixPrinter) choice() {
	grid, below := withShortSettings(t.table.Choice)
	widths := columnWidths(grid)
	label := labelWidthOf(grid)
	const leastLabel = 8
	if room := term.Width - total(widths) + choiceGap; room < label && room >= leastLabel {
		label = room
	}

	for from, to := 0, 0; from < len(widths); from = to {
		header := prose.Pad("", label)
		for ; to < len(widths) && (to == from || prose.Columns(header)+widths[to]-choiceGap <= term.Width); to++ {
			header += prose.Pad(grid.Columns[to], widths[to])
		}
		t.add(term.Paint(strings.TrimRight(header, " "), term.Bold, t.opt.Colour))
		for _, row := range grid.Rows {
			line := t.heading(row.Label, label)
			for i := from; i < to; i++ {
				c := row.Cells[i]
				line += term.Paint(c.Text, styleOfChoice(c), t.opt.Colour) + prose.Pad("", widths[i]-prose.Columns(c.Text))
			}
			t.add(line)
		}
		t.add("")
	}
	t.trimBlank()
	for _, sentence := range below {
		t.withWholeFlags(sentence)
	}
}

// withWholeFlags wraps a text that ends in flags, and keeps each flag beside its value.
func (t *matrixPrinter) withWholeFlags(text string) {
	parts := strings.Split(text, " --")
	line := parts[0]
	for _, flag := range parts[1:] {
		if prose.Columns(line+" --"+flag) > term.Width {
			t.add(line)
			line = " "
		}
		line += " --" + flag
	}
	t.add(line)
}

// withShortSettings returns a grid from which the longest settings have been taken until it fits, and a
// sentence for each of those.
func withShortSettings(whole *describe.ChoiceGrid) (grid *describe.ChoiceGrid, below []string) {
	const reference = "see below"
	grid = &describe.ChoiceGrid{Columns: whole.Columns, Rows: slices.Clone(whole.Rows)}
	last := &grid.Rows[len(grid.Rows)-1]
	last.Cells = slices.Clone(last.Cells)
	settings := slices.Clone(last.Cells)

	for labelWidthOf(grid)+total(columnWidths(grid))-choiceGap > term.Width {
		longest, width := -1, len(reference)
		for i, c := range last.Cells {
			if widensColumn := prose.Columns(c.Text) > otherWidth(grid, i); c.IsFlags && widensColumn && prose.Columns(c.Text) > width {
				longest, width = i, prose.Columns(c.Text)
			}
		}
		if longest < 0 {
			break
		}
		last.Cells[longest] = describe.ChoiceCell{Text: reference}
	}
	for i, c := range settings {
		if c != last.Cells[i] {
			below = append(below, grid.Columns[i]+" passes with "+c.Text)
		}
	}
	return grid, below
}

// otherWidth returns the width that a column needs without its last row.
func otherWidth(grid *describe.ChoiceGrid, column int) int {
	return columnWidths(&describe.ChoiceGrid{Columns: grid.Columns, Rows: grid.Rows[:len(grid.Rows)-1]})[column] - choiceGap
}

func labelWidthOf(grid *describe.ChoiceGrid) (width int) {
	for _, row := range grid.Rows {
		width = max(width, prose.Columns(row.Label)+choiceGap)
	}
	return width
}

func columnWidths(grid *describe.ChoiceGrid) (widths []int) {
	for i, name := range grid.Columns {
		width := prose.Columns(name)
		for _, row := range grid.Rows {
			width = max(width, prose.Columns(row.Cells[i].Text))
		}
		widths = append(widths, width+choiceGap)
	}
	return widths
}

func styleOfChoice(c describe.ChoiceCell) term.Style {
	if c.Result == nil {
		return term.Plain
	}
	switch finding.LevelOfCell(c.Result) {
	case finding.Good:
		return term.Good
	case finding.Bad:
		return term.Bad
	case finding.Neutral:
		return term.Plain
	}
	return term.Caution
}

// suiteReport writes what the checks of a choice's requirements have to say beyond its table.
func (t *matrixPrinter) suiteReport() {
	if suite := finding.SuiteBeside(t.m); suite != nil {
		t.lines = append(t.lines, strings.Split(differenceLines(suite, t.opt.Colour)+finding.Totals(suite), "\n")...)
	}
}

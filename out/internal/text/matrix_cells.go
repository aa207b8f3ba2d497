package text

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/term"
)

// This file lays out the cells of a matrix.

// maxLabel is the room for the label of a row, without the number of its note.
const maxLabel = 26

// fitsBeside reports whether a row's label shares a line with its cells.
func fitsBeside(row describe.GridRow) bool {
	row.Note = ""
	return len(row.Label()) <= maxLabel
}

func (t *matrixPrinter) add(line string) { t.lines = append(t.lines, strings.TrimRight(line, " ")) }

// heading returns text padded to width. Longer text gets a line of its own.
func (t *matrixPrinter) heading(text string, width int) string {
	if prose.Columns(text) >= width {
		t.add(text)
		text = ""
	}
	return prose.Pad(text, width)
}

// cellText returns the word of a cell, with the numbers of its notes.
func (t *matrixPrinter) cellText(row describe.GridRow, c *report.MatrixCell) string {
	return describe.Noted(t.table.Word(row, c), t.table.NotesOf(c))
}

func (t *matrixPrinter) cell(row describe.GridRow, c *report.MatrixCell, width int) string {
	text, style := t.cellText(row, c), term.Plain
	if c != nil && t.m.Selected && (describe.Lesser(c) || describe.HarmOpen(c)) {
		style = term.Caution
	} else if c != nil && c.Qualifier.Mark == "" {
		style = styleOfVerdict(c.Verdict)
	} else if c != nil && c.Qualifier.Mark != report.NotApplicable {
		style = term.Caution
	}
	return term.Paint(text, style, t.opt.Colour) + prose.Pad("", max(width-prose.Columns(text), 1))
}

func headingWidth(grid describe.Grid, column int) int {
	width := prose.Columns(grid.Columns[column])
	for _, text := range grid.Details[column] {
		width = max(width, prose.Columns(text))
	}
	return width
}

// columnDetails continues the header of the columns that have widths, beginning with first.
func (t *matrixPrinter) columnDetails(grid describe.Grid, indent int, widths []int, first int) {
	var lines []string
	for i := first; i < len(widths); i++ {
		for n, text := range grid.Details[i] {
			if n == len(lines) {
				lines = append(lines, "")
			}
			lines[n] = prose.Pad(lines[n], indent) + text
		}
		indent += widths[i]
	}
	t.lines = append(t.lines, lines...)
}

// selection writes a row for each set of faults, with as many protocols side by
// side as leave room for the violated property.
func (t *matrixPrinter) selection() {
	const gap, lastHeading = 2, "violated property"
	grid := t.table.Grid
	label, property := len(describe.FaultsHeading)+gap, len("no-stale-write")
	var widths []int
	for i := range grid.Columns {
		widths = append(widths, headingWidth(grid, i)+gap)
	}
	for _, row := range grid.Rows {
		if fitsBeside(row) {
			label = max(label, len(row.Label())+gap)
		}
		for i, c := range row.Cells {
			widths[i] = max(widths[i], prose.Columns(t.cellText(row, c))+gap)
		}
	}
	for from, to := 0, 0; from < len(widths); from = to {
		header := prose.Pad(describe.FaultsHeading, label)
		for ; to < len(widths) && (to == from || prose.Columns(header)+widths[to]+property <= term.Width); to++ {
			header += prose.Pad(grid.Columns[to], widths[to])
		}
		headings := strings.TrimRight(header, " ")
		if slices.ContainsFunc(grid.Rows, func(row describe.GridRow) bool { return slices.ContainsFunc(row.Cells[from:to], isUnsafe) }) {
			headings = header + prose.Wrap(lastHeading, max(term.Width-prose.Columns(header), property))[0]
		}
		t.add(term.Paint(headings, term.Bold, t.opt.Colour))
		t.columnDetails(grid, label, widths[:to], from)
		for _, row := range grid.Rows {
			line := t.heading(row.Label(), label)
			for i := from; i < to; i++ {
				line += t.cell(row, row.Cells[i], widths[i])
			}
			t.addViolations(line, prose.Columns(header), grid.Columns[from:to], row.Cells[from:to])
		}
		t.add("")
	}
}

// groups writes a row for each fault, ordered by what fails. The legend names the
// violated properties.
func (t *matrixPrinter) groups() {
	const gap = 2
	grid := t.table.Grid
	label := maxLabel + 1
	for _, row := range grid.Rows {
		if fitsBeside(row) {
			label = max(label, len(row.Label())+1)
		}
	}
	if t.m.Gate == nil { // a gate shows every cell that it counts
		grid.Rows = slices.DeleteFunc(slices.Clone(grid.Rows), t.table.IsRoutine)
	}
	var widths, tight []int
	for i := range grid.Columns {
		longest := 0
		for _, row := range grid.Rows {
			longest = max(longest, prose.Columns(t.cellText(row, row.Cells[i])))
		}
		widths, tight = append(widths, max(headingWidth(grid, i), longest)+gap), append(tight, max(headingWidth(grid, i), longest)+1)
	}
	lastGap := gap
	if room := term.Width - label; total(widths)-gap > room && total(tight)-1 <= room { // better than a second table
		widths, lastGap = tight, 1
	}
	for from, to := 0, 0; from < len(widths); from = to {
		header := prose.Pad(describe.FaultsHeading, label)
		for ; to < len(widths) && (to == from || prose.Columns(header)+widths[to]-lastGap <= term.Width); to++ {
			header += prose.Pad(grid.Columns[to], widths[to])
		}
		t.add(term.Paint(strings.TrimRight(header, " "), term.Bold, t.opt.Colour))
		t.columnDetails(grid, label, widths[:to], from)
		for _, row := range grid.Rows {
			line := t.heading(row.Label(), label)
			for i := from; i < to; i++ {
				line += t.cell(row, row.Cells[i], widths[i])
			}
			t.add(line)
		}
		t.add("")
	}
}

func isUnsafe(c *report.MatrixCell) bool { return c != nil && c.Verdict == words.Unsafe }

func total(widths []int) (sum int) {
	for _, w := range widths {
		sum += w
	}
	return sum
}

// addViolations ends a row with the property of its first UNSAFE cell. Each cell
// that violates another property is named on a line below.
func (t *matrixPrinter) addViolations(row string, column int, names []string, cells []*report.MatrixCell) {
	first := ""
	var below []string
	for i, c := range cells {
		if !isUnsafe(c) {
			continue
		}
		if first = cmp.Or(first, prose.OneLine(c.Property)); prose.OneLine(c.Property) != first {
			below = append(below, prose.OneLine(names[i]+": "+c.Property))
		}
	}
	if first != "" && column+prose.Columns(first) > term.Width {
		first, below = "", slices.Insert(below, 0, first)
	}
	t.add(row + first)
	for _, text := range below {
		t.add(prose.Pad("", min(column, term.Width-prose.Columns(text))) + text)
	}
}

// library writes a table for each spec, under a staircase of fault names.
func (t *matrixPrinter) library() {
	const cellWidth, maxName = 4, 32
	for rest := t.m.Rows; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].Family == rest[0].Family {
			n++
		}
		faults, label := describe.MatrixFaults(rest[:n]), maxName
		for i, f := range faults {
			label = min(label, term.Width-i*cellWidth-len(f))
		}
		for i, f := range faults {
			t.add(prose.Pad("", label) + strings.Repeat(prose.Pad("|", cellWidth), i) + f)
		}
		for _, row := range rest[:n] {
			name := row.Protocol
			if row.Guard != "" {
				name = "  " + row.Guard
			}
			line := t.heading(name, label)
			for _, f := range faults {
				line += t.cell(describe.GridRow{}, row.Cell(f), cellWidth)
			}
			t.add(line)
		}
		t.add("")
		rest = rest[n:]
	}
	t.add("An indented row is the protocol above it with that --guard.")
}

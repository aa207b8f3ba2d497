package text

import (
	"cmp"
	"encoding/csv"
	"io"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/term"
)

// Matrix writes a matrix as tables that fit a terminal, after its conclusion.
func Matrix(w io.Writer, m *report.Matrix, opt term.TextOptions) error {
	t := &matrixPrinter{m: m, colour: opt.Colour, brief: opt.Brief && m.Selected}
	if t.brief && describe.Grouped(m) && !m.HasGoModel() { // a test has no flag for the long form
		t.screen = describe.ScreenOf(m)
	}
	if text := describe.Conclusion(m); text != "" {
		for _, line := range prose.Wrap(text, term.Width) {
			t.add(term.Paint(line, term.Bold, t.colour))
		}
		t.add("")
	}
	if describe.Grouped(m) {
		t.groups()
	} else if m.Selected {
		t.selection()
	} else {
		t.library()
	}
	if job := describe.Job(m); job != "" { // a caption, so it goes before the table's blank line
		t.lines = slices.Insert(t.lines, len(t.lines)-1, prose.Wrap(job, term.Width)...)
		if t.screen != nil { // the screen has no room for both
			t.lines = t.lines[:len(t.lines)-1]
		}
	}
	advice, notes := t.textBelow()
	for _, text := range advice {
		t.hanging(text)
	}
	if len(advice) > 0 && !t.brief && !describe.Grouped(m) {
		t.add("")
	}
	for _, note := range notes {
		t.lines = append(t.lines, prose.Wrap(note, term.Width)...)
	}
	t.next()
	_, err := io.WriteString(w, term.Sanitize(strings.TrimRight(strings.Join(t.lines, "\n"), "\n")+"\n", opt.Colour))
	return err
}

// textBelow returns the assessments of the protocols, and the small print.
func (t *matrixPrinter) textBelow() (advice, notes []string) {
	if t.screen != nil {
		return t.screen.Assessments, t.screen.Notes
	}
	return describe.Assessments(t.m, t.brief), describe.MatrixNotes(t.m, t.brief || describe.Grouped(t.m))
}

// next says what to run for more. The command comes last on its line, so that it can be copied.
func (t *matrixPrinter) next() {
	if t.m.HasGoModel() { // the hints are for the command line
		return
	}
	if t.screen != nil {
		t.add(t.screen.More)
		return
	}
	more := ""
	if describe.Grouped(t.m) {
		more = "More: add --format md. "
	}
	switch c := firstUnsafe(t.m); {
	case c == nil || !t.m.Selected || t.m.Failed:
		t.add(more)
	case more == "":
		t.add("See a counterexample: lockcheck check " + describe.CellArguments(c))
	default:
		t.add(more + "See why: lockcheck check " + describe.CellArguments(c))
	}
}

func firstUnsafe(m *report.Matrix) *report.MatrixCell {
	for _, row := range m.Rows {
		if c := row.Cell("pause"); c != nil && c.Verdict == words.Unsafe { // the easiest to follow
			return c
		}
		if i := slices.IndexFunc(row.Cells, func(c report.MatrixCell) bool { return c.Verdict == words.Unsafe }); i >= 0 {
			return &row.Cells[i]
		}
	}
	return nil
}

// corner heads the labels of the rows.
const corner = "what happens (--faults)"

type matrixPrinter struct {
	m      *report.Matrix
	colour bool
	brief  bool
	screen *describe.Screen // nil unless the table is brief and has every fault
	lines  []string
}

func (t *matrixPrinter) add(line string) { t.lines = append(t.lines, strings.TrimRight(line, " ")) }

// hanging wraps a paragraph, and indents the lines after the first.
func (t *matrixPrinter) hanging(text string) {
	lines := prose.Wrap(text, term.Width)
	if t.add(lines[0]); len(lines) > 1 {
		for _, line := range prose.Wrap(strings.Join(lines[1:], " "), term.Width-2) {
			t.add("  " + line)
		}
	}
}

// heading returns text padded to width. Longer text gets a line of its own.
func (t *matrixPrinter) heading(text string, width int) string {
	if prose.Columns(text) >= width {
		t.add(text)
		text = ""
	}
	return prose.Pad(text, width)
}

func (t *matrixPrinter) cellText(c *report.MatrixCell) string {
	if t.screen != nil {
		return t.screen.Cell(c)
	}
	return describe.Cell(t.m, c)
}

func (t *matrixPrinter) cell(c *report.MatrixCell, width int) string {
	text, style := t.cellText(c), term.Plain
	if c != nil && t.m.Selected && (describe.Lesser(c) || describe.HarmOpen(c)) {
		style = term.Caution
	} else if c != nil && c.Qualifier.Mark == "" {
		style = styleOfVerdict(c.Verdict)
	} else if c != nil && c.Qualifier.Mark != report.NotApplicable {
		style = term.Caution
	}
	return term.Paint(text, style, t.colour) + prose.Pad("", max(width-prose.Columns(text), 1))
}

func headingWidth(grid describe.Grid, column int) int {
	width := prose.Columns(grid.Columns[column])
	for _, text := range grid.Details[column] {
		width = max(width, prose.Columns(text))
	}
	return width
}

// details continues the header of the columns that have widths, beginning with first.
func (t *matrixPrinter) details(grid describe.Grid, indent int, widths []int, first int) {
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
	const gap, maxLabel, lastHeading = 2, 26, "violated property"
	grid := describe.GridOf(t.m, t.brief)
	label, property := len(corner)+gap, len("no-stale-write")
	var widths []int
	for i := range grid.Columns {
		widths = append(widths, headingWidth(grid, i)+gap)
	}
	for _, row := range grid.Rows {
		if len(row.Label()) <= maxLabel {
			label = max(label, len(row.Label())+gap)
		}
		for i, c := range row.Cells {
			widths[i] = max(widths[i], len(describe.Cell(t.m, c))+gap)
		}
	}
	for from, to := 0, 0; from < len(widths); from = to {
		header := prose.Pad(corner, label)
		for ; to < len(widths) && (to == from || prose.Columns(header)+widths[to]+property <= term.Width); to++ {
			header += prose.Pad(grid.Columns[to], widths[to])
		}
		headings := strings.TrimRight(header, " ")
		if slices.ContainsFunc(grid.Rows, func(row describe.GridRow) bool { return slices.ContainsFunc(row.Cells[from:to], isUnsafe) }) {
			headings = header + prose.Wrap(lastHeading, max(term.Width-prose.Columns(header), property))[0]
		}
		t.add(term.Paint(headings, term.Bold, t.colour))
		t.details(grid, label, widths[:to], from)
		for _, row := range grid.Rows {
			line := t.heading(row.Label(), label)
			for i := from; i < to; i++ {
				line += t.cell(row.Cells[i], widths[i])
			}
			t.addViolations(line, prose.Columns(header), grid.Columns[from:to], row.Cells[from:to])
		}
		t.add("")
	}
}

// groups writes a row for each fault, ordered by what fails. The legend names the
// violated properties.
func (t *matrixPrinter) groups() {
	const gap, label = 2, 26
	grid := describe.GridOf(t.m, t.brief || t.m.Gate == nil) // a gate shows every cell that it counts
	var widths, tight []int
	for i := range grid.Columns {
		longest := 0
		for _, row := range grid.Rows {
			longest = max(longest, len(t.cellText(row.Cells[i])))
		}
		widths, tight = append(widths, max(headingWidth(grid, i), longest)+gap), append(tight, max(headingWidth(grid, i)+gap, longest+1))
	}
	if room := term.Width - label + gap; total(widths) > room && total(tight) <= room { // better than a second table
		widths = tight
	}
	for from, to := 0, 0; from < len(widths); from = to {
		header := prose.Pad(corner, label)
		for ; to < len(widths) && (to == from || prose.Columns(header)+widths[to]-gap <= term.Width); to++ {
			header += prose.Pad(grid.Columns[to], widths[to])
		}
		t.add(term.Paint(strings.TrimRight(header, " "), term.Bold, t.colour))
		t.details(grid, label, widths[:to], from)
		for _, row := range grid.Rows {
			line := t.heading(row.Label(), label)
			for i := from; i < to; i++ {
				line += t.cell(row.Cells[i], widths[i])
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
	const cellWidth, maxLabel = 4, 32
	for rest := t.m.Rows; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].Family == rest[0].Family {
			n++
		}
		faults, label := describe.MatrixFaults(rest[:n]), maxLabel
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
				line += t.cell(row.Cell(f), cellWidth)
			}
			t.add(line)
		}
		t.add("")
		rest = rest[n:]
	}
	t.add("An indented row is the protocol above it with that --guard.")
}

// MatrixCSV writes one record for each cell.
func MatrixCSV(w io.Writer, m *report.Matrix) error {
	records := [][]string{{"protocol", "guard", "faults", "verdict", "steps", "property", "command"}}
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			steps := ""
			if c.Verdict == words.Unsafe {
				steps = strconv.Itoa(c.Steps)
			} else if notes := cellNotes(row, c); notes != "" { // a new column would break readers
				c.Property = "(" + notes + ")"
			}
			records = append(records, []string{noFormula(row.Protocol), row.Guard, c.Faults, cmp.Or(c.Verdict, "not checked"), steps, noFormula(c.Property), noFormula(c.Command)})
		}
	}
	return csv.NewWriter(w).WriteAll(records)
}

// cellNotes returns what qualifies a SAFE cell.
func cellNotes(row report.MatrixRow, c report.MatrixCell) string {
	warnings := strings.Join(row.Caveats[c.Faults].Warnings().Texts(), " ")
	if c.Qualifier.Mark == "" {
		return warnings
	}
	return strings.TrimSuffix(c.Qualifier.String()+". "+warnings, ". ")
}

// noFormula keeps a spreadsheet from evaluating a user's name.
func noFormula(text string) string {
	if text = prose.OneLine(text); strings.IndexAny(text, "=+-@") == 0 {
		return "'" + text
	}
	return text
}

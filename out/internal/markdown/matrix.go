package markdown

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
)

// Matrix writes a matrix as one table, after the outcome of its gate and its conclusion.
func Matrix(w io.Writer, m *report.Matrix) error {
	var b strings.Builder
	if m.Failure != "" && m.Choice == nil { // a choice is for a design note, and its headline names what fails
		b.WriteString(Escape(m.Failure) + "\n\n")
	}
	gate := finding.GateOf(m)
	if gate != nil {
		writeGate(&b, gate)
	}
	table := describe.TableOf(m)
	if table.Headline != "" {
		b.WriteString("**" + Escape(table.Headline) + "**\n\n")
	}
	if table.Dropped != "" {
		b.WriteString(Escape(table.Dropped) + "\n\n")
	}
	if table.Choice != nil {
		writeChoice(&b, m, table.Choice, gate)
	} else {
		writeGrid(&b, m, table, gate)
	}
	writeSmallPrint(&b, table, m.Selected)
	if m.Command != "" { // a note or a comment is read far from its terminal
		b.WriteString("\nMade by " + Code("lockcheck compare "+m.Command) + "\n")
	}
	if suite := finding.SuiteBeside(m); suite != nil {
		b.WriteString("\n" + Summary(suite, MaxSize-b.Len()))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// failsTheGate ends a cell that does.
const failsTheGate = "<br>🚩 **fails the gate**"

// writeGrid writes the cells of a table by faults. gate may be nil.
func writeGrid(b *strings.Builder, m *report.Matrix, table *describe.Table, gate *finding.Gate) {
	grid := table.Grid
	header, align := []string{grid.Corner}, "---:|"
	grouped := describe.Grouped(m)
	if m.Selected {
		header = append(header, "what happens")
	}
	for _, name := range grid.Headings() {
		header = append(header, Escape(name))
	}
	if m.Selected {
		align = "---|"
	}
	b.WriteString(tableRow(header) + "|---|" + strings.Repeat(align, len(header)-1) + "\n")
	for _, row := range grid.Rows {
		if row.Group != "" {
			b.WriteString("| **" + row.Group + "** |" + strings.Repeat(" |", len(header)-1) + "\n")
		}
		cells := []string{Code(row.Heading)}
		if !row.IsFaults() {
			cells[0] = row.Heading
		}
		if row.Note != "" {
			cells[0] += " <sup>" + row.Note + "</sup>"
		}
		if m.Selected {
			cells = append(cells, Escape(row.Meaning()))
		}
		for _, c := range row.Cells {
			text := strings.ReplaceAll(table.Word(row, c), "*", `\*`)
			namesHarm := c != nil && (describe.Lesser(c) || describe.HarmOpen(c))
			if namesHarm { // it may be the name of a user's property
				text = Escape(describe.Cell(m, c))
			}
			if c != nil && c.Verdict == words.Unsafe && (!grouped || !namesHarm) {
				text = "**" + text + "**"
				if m.Selected && !grouped {
					text += " " + Escape(c.Property)
				}
			}
			if notes := table.NotesOf(c); notes != "" {
				text += " <sup>" + notes + "</sup>"
			}
			if c != nil {
				text = finding.LevelOfCell(c).Marked(text)
			}
			if gate.Fails(m, c) {
				text += failsTheGate
			}
			cells = append(cells, text)
		}
		b.WriteString(tableRow(cells))
	}
}

// writeSmallPrint writes what follows the cells. If the table has facts, its details are folded away.
func writeSmallPrint(b *strings.Builder, table *describe.Table, hasFacts bool) {
	if table.Legend != nil {
		b.WriteString("\n")
	}
	for _, term := range table.Legend {
		b.WriteString("- " + Code(term.Word) + ": " + Escape(term.Meaning) + "\n")
	}
	if table.Notes != nil {
		b.WriteString("\n**Notes**\n\n")
	}
	for i, note := range table.Notes {
		fmt.Fprintf(b, "%d. %s\n", i+1, Escape(note))
	}
	for _, fact := range table.Facts {
		b.WriteString("\n**" + fact.Label + "**\n\n")
		for _, text := range fact.Texts {
			if fact.IsCommand() {
				b.WriteString("- " + Code(text) + "\n")
			} else {
				b.WriteString("- " + Escape(text) + "\n")
			}
		}
	}

	isFolded := hasFacts && table.Details != nil
	if isFolded {
		b.WriteString("\n<details><summary>Details</summary>\n")
	}
	for _, text := range table.Details {
		b.WriteString("\n" + Escape(text) + "\n")
	}
	if isFolded {
		b.WriteString("\n</details>\n")
	}
}

// writeGate lists the failures, and then a counterexample for each of the first protocols.
func writeGate(b *strings.Builder, g *finding.Gate) {
	const maxTraces = 3
	b.WriteString("## " + g.Level.Marked("lockcheck "+Escape(g.Title)) + "\n\n")
	for _, f := range g.Failures {
		b.WriteString("- **" + Escape(f.Cells()) + "**: " + Escape(f.Reason) + "\n\n")
	}
	shown := slices.CompactFunc(slices.Clone(g.Failures), func(a, b finding.Failure) bool { return a.Protocol == b.Protocol })
	for i, failure := range shown[:min(len(shown), maxTraces)] {
		f := failure.Example.Unabridged()
		if f.Property == nil {
			break
		}
		text := Counterexample(f.Check.Report, f.Property)
		if b.Len()+len(text) > MaxSize/2 {
			text = "The trace is too long for this summary.\n\n"
		}
		if text += again(f.Check); i > 0 {
			text = "<details><summary>Another counterexample</summary>\n\n" + Code(f.Check.Name) + "\n\n" + text + "</details>\n\n"
		}
		b.WriteString(text)
	}
	for _, note := range g.Notes {
		b.WriteString(Escape(note) + "\n\n")
	}
	if g.Failures != nil {
		b.WriteString("### The whole table\n\n")
	}
}

func tableRow(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

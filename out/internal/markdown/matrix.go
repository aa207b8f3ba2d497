package markdown

import (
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
	gate := finding.GateOf(m)
	if gate != nil {
		writeGate(&b, gate)
	}
	if text := describe.Conclusion(m); text != "" {
		b.WriteString("**" + Escape(text) + "**\n\n")
	}
	grid := describe.GridOf(m, false)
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
		if m.Selected {
			cells = append(cells, Escape(row.Meaning()))
		}
		for _, c := range row.Cells {
			text := strings.ReplaceAll(describe.Cell(m, c), "*", `\*`)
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
			if c != nil {
				text = finding.LevelOfCell(c).Marked(text)
			}
			if gate.Fails(m, c) {
				text += "<br>🚩 **fails the gate**"
			}
			cells = append(cells, text)
		}
		b.WriteString(tableRow(cells))
	}
	if job := describe.Job(m); job != "" {
		b.WriteString("\n" + Escape(job) + "\n")
	}
	for _, text := range describe.Assessments(m, false) {
		b.WriteString("\n" + Escape(text) + "\n")
	}
	folded := grouped && m.Stopped == "" // a stopped run must not be folded away
	if folded {
		b.WriteString("\n<details><summary>What the cells mean, and what each SAFE assumes</summary>\n")
	}
	for _, note := range describe.MatrixNotes(m, false) {
		b.WriteString("\n" + Escape(note) + "\n")
	}
	if folded {
		b.WriteString("\n</details>\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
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

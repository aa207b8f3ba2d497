package graphviz

import (
	"fmt"
	"strings"

	"github.com/emicklei/dot"

	"lockcheck/out/internal/sequence"
	"lockcheck/out/internal/timeline"
)

// addTimeAxis draws a chart. dot cannot place nodes at given distances, but it keeps the widths
// of table cells. So the chart is one node, with a table for each row.
func addTimeAxis(g *dot.Graph, c *timeline.Chart, heights sequence.Heights) {
	var b strings.Builder
	b.WriteString(table + ">\n")
	for _, row := range c.Rows {
		w := &rowWriter{b: &b, height: row.Height}
		if row.Banded {
			w.bands = c.Bands
		}
		b.WriteString("<TR><TD>" + table + "><TR>")
		for _, cell := range row.Cells {
			w.fill(cell.Left, sequence.Stroke{})
			w.cell(cell)
		}
		w.fill(c.Width, sequence.Stroke{})
		b.WriteString("</TR></TABLE></TD></TR>\n")
	}
	b.WriteString("</TABLE>")
	entitle(g, c.Header, c.Legend, heights)
	g.Node("timeline").Attrs("shape", "plain", "fontname", sequence.Font, "fontsize", "14", "label", dot.HTML(b.String()))
}

// table opens the tag of a table that adds no space.
const table = `<TABLE BORDER="0" CELLSPACING="0" CELLPADDING="0"`

// rowWriter writes the cells of a row from left to right.
type rowWriter struct {
	b         *strings.Builder
	bands     []timeline.Band
	x, height int
}

// background returns the attribute for the colour at x, and where that colour ends.
func (w *rowWriter) background(x, limit int) (attribute string, end int) {
	for _, band := range w.bands {
		if x < band.Left {
			return "", min(band.Left, limit)
		} else if x < band.Right {
			return ` BGCOLOR="` + timeline.BandColour + `"`, min(band.Right, limit)
		}
	}
	return "", limit
}

// fill continues the row up to right with its background, and a line if s has a width.
func (w *rowWriter) fill(right int, s sequence.Stroke) {
	for w.x < right {
		colour, end := w.background(w.x, right)
		line := ""
		if s.Width > 0 {
			line = fmt.Sprintf(`%s FIXEDSIZE="TRUE" WIDTH="%d" HEIGHT="%.0f" BGCOLOR="%s"><TR><TD></TD></TR></TABLE>`, table, end-w.x, s.Width, s.Colour)
		}
		fmt.Fprintf(w.b, `<TD WIDTH="%d" HEIGHT="%d"%s>%s</TD>`, end-w.x, w.height, colour, line)
		w.x = end
	}
}

func (w *rowWriter) cell(c timeline.Cell) {
	if c.Stroke.Name != "" {
		w.fill(c.Right, c.Stroke)
		return
	}
	attributes, text := "", ""
	if words := label(c.Box); words != "" { // Graphviz rejects an empty FONT
		text = `<FONT COLOR="` + c.Box.Text + `">` + words + "</FONT>"
	}
	if c.Box.Border != "" {
		text = fmt.Sprintf(`<TABLE STYLE="ROUNDED" BORDER="%.0f" CELLBORDER="0" CELLSPACING="0" CELLPADDING="0" COLOR="%s" BGCOLOR="%s"><TR><TD>%s</TD></TR></TABLE>`,
			c.Box.Width, c.Box.Border, c.Box.Fill, text)
	} else if c.Align != timeline.Centre {
		attributes = fmt.Sprintf(` ALIGN="%s" BALIGN="%[1]s" CELLPADDING="2"`, c.Align)
	}
	fmt.Fprintf(w.b, `<TD WIDTH="%d" HEIGHT="%d"%s>%s</TD>`, c.Right-c.Left, w.height, attributes, text)
	w.x = c.Right
}

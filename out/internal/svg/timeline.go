package svg

import (
	"math"

	"lockcheck/out/internal/sequence"
	"lockcheck/out/internal/timeline"
)

// Timeline returns the picture of a chart for a page, which has its own title and notes.
// See [Options] for id.
func Timeline(c *timeline.Chart, id string) string {
	return new(document).timeline(c, id, sequence.Header{})
}

func (d *document) timeline(c *timeline.Chart, id string, header sequence.Header) string {
	l := newLayout(&sequence.Diagram{LoopRow: -1, Legend: c.Legend}, header, float64(c.Width), d.heights)
	d.head(l)
	left, top := math.Floor((l.width-float64(c.Width))/2), l.height-margin
	d.instants(c, left, top)
	for _, row := range c.Rows {
		h := float64(row.Height)
		for _, cell := range row.Cells {
			w := float64(cell.Right - cell.Left)
			d.cell(frame{left + float64(cell.Left) + w/2, top + h/2, w, h}, cell)
		}
		top += h
	}
	return d.finish(id, math.Ceil(l.width), top+margin, c.Title, c.Story)
}

// instants paints the bands behind the rows that have them, which are consecutive.
func (d *document) instants(c *timeline.Chart, left, top float64) {
	height := 0.0
	for _, row := range c.Rows {
		if row.Banded {
			height += float64(row.Height)
		} else if height == 0 {
			top += float64(row.Height)
		}
	}
	for _, b := range c.Bands {
		d.add("rect", "class", "instant", "x", left+float64(b.Left), "y", top, "width", b.Right-b.Left, "height", height, "fill", timeline.BandColour)
	}
}

func (d *document) cell(f frame, c timeline.Cell) {
	switch b := c.Box; {
	case c.Stroke.Name != "":
		d.stroke("life", c.Stroke, f.edge(-1), f.y, f.edge(1), f.y)
	case b.Border != "":
		f.h = float64(len(b.Lines)*timeline.LineHeight + timeline.Padding)
		d.rect(f, "box "+b.Name, "rx", 5, "fill", b.Fill, "stroke", b.Border, "stroke-width", b.Width)
		d.lines(f.x, f.y, b, " middle")
	case c.Align == timeline.Left:
		d.lines(f.edge(-1)+timeline.Padding, f.y, b, "")
	case c.Align == timeline.Right:
		d.lines(f.edge(1)-timeline.Padding, f.y, b, " end")
	default:
		d.lines(f.x, f.y, b, " middle")
	}
}

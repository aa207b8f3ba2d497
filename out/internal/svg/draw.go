package svg

import "lockcheck/out/internal/sequence"

// baseline is the distance from the middle of a line of text to its baseline.
const baseline = 5.0

// head paints the header and the legend.
func (d *document) head(l *layout) {
	y := margin
	for _, line := range l.title {
		d.text(l.width/2, y+titleSize-2, line, "title bold middle", sequence.Ink)
		y += titleHeight
	}
	for _, line := range l.durations {
		d.text(l.width/2, y+fontSize-1, line, "plain middle", sequence.Ink)
		y += lineHeight + 3
	}
	for _, line := range l.notes {
		d.text(l.width/2, y+fontSize-1, line, "note middle", sequence.Muted)
		y += lineHeight + 3
	}
	x, y := (l.width-l.legendWidth())/2, l.legendY()+lineHeight/2
	for _, m := range l.Legend {
		d.stroke("life", m.Stroke, x, y, x+swatch-padding, y)
		d.text(x+swatch, y+baseline, m.Text, "legend", sequence.Ink)
		x += itemWidth(m)
	}
}

// bands paints an invisible band behind the start and each row, which a page can
// highlight. offset is the number of steps before the first.
func (d *document) bands(l *layout, offset int) {
	top := l.legendY()
	if len(l.headings) > 0 {
		top = l.headings[0].y - l.headings[0].h/2 - rowGap/2
		d.rect(frame{l.width / 2, l.headings[0].y, l.width, l.headings[0].h + rowGap}, "row", "data-from", offset, "data-to", offset)
		top += l.headings[0].h + 2*rowGap
	}
	for i, row := range l.Rows {
		f := l.boxes[i]
		h := 2 * (f.y - top)
		d.rect(frame{l.width / 2, f.y, l.width, h}, "row", "data-from", offset+row.First, "data-to", offset+row.Last, "data-at", f.x)
		top += h
	}
}

// lanes paints the lines, and then the boxes over them.
func (d *document) lanes(l *layout) {
	for lane, heading := range l.headings {
		top := heading.y
		for i, row := range l.Rows {
			if i == len(l.Rows)-1 || l.Rows[i+1].Above[lane] != row.Above[lane] {
				d.stroke("life", row.Above[lane], heading.x, top, heading.x, l.boxes[i].y)
				top = l.boxes[i].y
			}
		}
		if l.Final != nil {
			d.stroke("life", l.Final[lane], heading.x, top, heading.x, l.height-margin)
		}
	}
	for _, a := range l.Arrows {
		d.message(l, a)
	}
	for _, a := range l.Arrows {
		if a.Route == sequence.Level {
			d.add("circle", "class", "origin "+a.Name, "cx", l.boxes[a.From].x, "cy", l.boxes[a.To].y, "r", 4, "fill", "#ffffff", "stroke", a.Colour)
		}
	}
	d.loop(l)
	for lane, heading := range l.Headings {
		d.box(l.headings[lane], heading)
	}
	for i, row := range l.Rows {
		d.box(l.boxes[i], row.Box)
		if !l.Cards {
			d.caption(l.captions[i], row.Caption)
		}
	}
}

func (d *document) message(l *layout, a sequence.Arrow) {
	from, to, side := l.boxes[a.From], l.boxes[a.To], l.Side(a)
	var way []float64
	switch a.Route {
	case sequence.Direct:
		way = []float64{from.edge(side), from.y}
	case sequence.Level:
		way = []float64{from.x, to.y}
	case sequence.Elbow:
		x := l.headings[l.Rows[a.From].Lane].edge(side) + float64(side)*l.gap/3
		way = []float64{from.edge(side), from.y, x, from.y, x, to.y}
	case sequence.Return:
		const clearance = 5 // half of the widest lifeline
		d.arrow(a.Stroke, a.Lost, from.edge(side), from.y, to.x-float64(side*clearance), from.y)
		return
	}
	d.arrow(a.Stroke, a.Lost, append(way, to.edge(-side), to.y)...)
}

// loop leads an arrow from the last row back to the first that repeats.
func (d *document) loop(l *layout) {
	if l.LoopRow < 0 {
		return
	}
	left, last := l.loop.edge(-1)-cardGap, l.boxes[len(l.boxes)-1]
	if l.LoopRow < len(l.boxes)-1 {
		d.stroke("arrow", sequence.LoopStroke, left, last.y, l.loop.x, last.y, l.loop.x, l.loop.y+l.loop.h/2)
	}
	d.arrow(sequence.LoopStroke, false, l.loop.edge(-1), l.loop.y, left, l.loop.y)
	d.box(l.loop, sequence.Loop)
}

func (d *document) box(f frame, b sequence.Box) {
	d.rect(f, "box "+b.Name, "rx", 8, "fill", b.Fill, "stroke", b.Border, "stroke-width", b.Width)
	d.lines(f.x, f.y, b, " middle")
}

func (d *document) caption(f frame, b sequence.Box) {
	d.rect(f, "caption "+b.Name, "rx", 3, "fill", b.Fill)
	d.lines(f.edge(-1)+padding, f.y, b, "")
}

// lines paints the text of a box, centred on y.
func (d *document) lines(x, y float64, b sequence.Box, anchor string) {
	y -= lineHeight * float64(len(b.Lines)-1) / 2
	for i, l := range b.Lines {
		class := b.Name + anchor
		if l.Bold {
			class += " bold"
		}
		d.text(x, y+lineHeight*float64(i)+baseline, l.Text, class, b.Text)
	}
}

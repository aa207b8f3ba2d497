package svg

import (
	"slices"

	"lockcheck/out/internal/sequence"
)

// Sizes in pixels.
const (
	margin      = 14.0
	fontSize    = sequence.FontSize
	titleSize   = 18.0
	lineHeight  = 17.0
	padding     = 7.0  // between a box and its text, at each side
	rowGap      = 8.0  // between the boxes of two rows
	cardGap     = 30.0 // between the widest cards of two lanes
	markerGap   = 8.0  // the same for headings and step numbers
	finalHeight = 26.0 // of the lifelines below the last row
	swatch      = 26.0 // of an item of the legend
)

// frame is a rectangle, by its centre.
type frame struct{ x, y, w, h float64 }

// edge returns the x of the right edge, or with side -1 of the left one.
func (f frame) edge(side int) float64 { return f.x + float64(side)*f.w/2 }

// sizeOf returns a frame that fits a box.
func sizeOf(b sequence.Box) frame {
	f := frame{h: lineHeight*float64(len(b.Lines)) + padding}
	for _, l := range b.Lines {
		f.w = max(f.w, sequence.TextWidth(l.Text, l.Bold)+2*padding)
	}
	return f
}

// layout is a diagram with coordinates.
type layout struct {
	*sequence.Diagram
	title, durations, notes []string // in lines
	headings                []frame  // by lane; each is as wide as the lane's widest box
	boxes                   []frame  // by row
	captions                []frame  // by row; nil with cards
	loop                    frame
	gap                     float64 // between two lanes
	width                   float64
	height                  float64
}

// newLayout places a diagram. An empty title takes no room.
func newLayout(d *sequence.Diagram, header sequence.Header, minWidth float64, heights sequence.Heights) *layout {
	l := &layout{Diagram: d, gap: markerGap}
	l.title = heights.Pad(sequence.TitlePart, sequence.WrapTitle(header.Title))
	l.durations = heights.Pad(sequence.DurationsPart, header.DurationLines())
	l.notes = heights.Pad(sequence.NotesPart, sequence.Subtitle(header.Notes))
	l.measure()
	l.width = max(minWidth, l.legendWidth())
	for _, line := range l.title {
		l.width = max(l.width, sequence.TextWidth(line, true)*titleSize/fontSize)
	}
	for _, line := range slices.Concat(l.durations, l.notes) {
		l.width = max(l.width, sequence.TextWidth(line, false))
	}
	lanes := l.placeLanes(0)
	l.width = max(l.width, lanes) + 2*margin
	l.placeLanes((l.width - lanes) / 2)
	l.placeRows(heights)
	return l
}

// measure sizes the frames. All lanes with cards are equally wide.
func (l *layout) measure() {
	var widest, heading, caption frame
	for _, b := range l.Headings {
		f := sizeOf(b)
		l.headings = append(l.headings, f)
		widest.w, heading.h = max(widest.w, f.w), max(heading.h, f.h)
	}
	for _, row := range l.Rows {
		f := sizeOf(row.Box)
		l.boxes = append(l.boxes, f)
		l.headings[row.Lane].w = max(l.headings[row.Lane].w, f.w)
		widest.w, caption.w = max(widest.w, f.w), max(caption.w, sizeOf(row.Caption).w)
	}
	for i := range l.headings {
		l.headings[i].h = heading.h
		if l.Cards {
			l.headings[i].w, l.gap = widest.w, cardGap
		}
	}
	if !l.Cards {
		for _, row := range l.Rows {
			l.captions = append(l.captions, frame{w: caption.w, h: sizeOf(row.Caption).h})
		}
	}
	l.loop = sizeOf(sequence.Loop)
}

// placeLanes sets every x, starting at left, and returns the right edge.
func (l *layout) placeLanes(left float64) float64 {
	x := left - l.gap
	for i := range l.headings {
		l.headings[i].x = x + l.gap + l.headings[i].w/2
		x = l.headings[i].edge(1)
	}
	right := x
	for i, row := range l.Rows {
		l.boxes[i].x = l.headings[row.Lane].x
		if !l.Cards {
			l.captions[i].x = x + l.gap + l.captions[i].w/2
			right = l.captions[i].edge(1)
		}
	}
	if l.LoopRow >= 0 {
		l.loop.x = right + cardGap + l.loop.w/2
		right = l.loop.edge(1)
	}
	return max(right, left)
}

// placeRows sets every y.
func (l *layout) placeRows(heights sequence.Heights) {
	y := l.legendY() + rowGap
	if heights.Fit(sequence.LegendPart, float64(len(l.Legend))) > 0 {
		y += lineHeight
	}
	for i := range l.headings {
		l.headings[i].y = y + l.headings[i].h/2
	}
	if len(l.headings) > 0 {
		y += heights.Fit(sequence.HeadingsPart, l.headings[0].h) + rowGap
	}
	for i := range l.Rows {
		h := l.boxes[i].h
		if !l.Cards {
			h = max(h, l.captions[i].h)
		}
		if i == l.LoopRow {
			h = max(h, l.loop.h)
		}
		h = heights.Fit(i, h)
		l.boxes[i].y = y + rowGap + h/2
		if i == l.LoopRow {
			l.loop.y = l.boxes[i].y
		}
		if !l.Cards {
			l.captions[i].y = l.boxes[i].y
		}
		y += rowGap + h
	}
	if l.Final != nil {
		y += finalHeight
	}
	l.height = y + margin
}

const titleHeight = titleSize + 6

// legendY returns the y of the legend's top.
func (l *layout) legendY() float64 {
	return margin + titleHeight*float64(len(l.title)) + (lineHeight+3)*float64(len(l.durations)+len(l.notes))
}

func (l *layout) legendWidth() float64 {
	w := 0.0
	for _, m := range l.Legend {
		w += itemWidth(m)
	}
	return w
}

func itemWidth(m sequence.Meaning) float64 {
	return swatch + sequence.TextWidth(m.Text, false) + 2*padding
}

package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/sequence"
)

// Sizes in pixels.
const (
	Padding    = 6 // between a cell's edge and its text
	LineHeight = 17

	rowGap  = 4
	laneGap = 12
)

// maxMarks is the most steps that a chart shows.
const maxMarks = 22

// Chart is a picture in rows of cells that do not overlap. That is all that a Graphviz table
// can show, so the SVG and the DOT look alike.
type Chart struct {
	sequence.Header
	Story  string // the picture in words
	Legend []sequence.Meaning
	Width  int
	Rows   []Row
	Bands  []Band // from left to right
}

// Row is a strip across the chart.
type Row struct {
	Height int
	Banded bool   // the bands show behind it
	Cells  []Cell // from left to right
}

// Cell is a line if it has a Stroke, and otherwise text, in a frame if its tone has a border.
type Cell struct {
	Left, Right int
	Box         sequence.Box
	Stroke      sequence.Stroke
	Align       Align
}

// Align places the text of a cell.
type Align string

// The alignments, as Graphviz spells them.
const (
	Centre Align = ""
	Left   Align = "left"
	Right  Align = "right"
)

// Band is the vertical guide of an instant.
type Band struct{ Left, Right int }

// BandColour fills the bands.
const BandColour = "#e2e8f0"

// builder assembles a chart.
type builder struct {
	*Chart
	axis
	report  *report.Report
	scene   *scene.Scene
	bars    []Bar
	writes  []scene.Write
	final   []sequence.Stroke // by lane: the lifeline after the last step, or nil
	right   int               // where the axis and the marks end
	marked  []*scene.Step
	marks   [][]Cell // by lane
	left    int      // where the headings end
	strokes []sequence.Stroke
}

// Of returns the chart of a property's trace, or nil if the trace takes no time or its timers
// are unknown. A chart that stands alone explains its steps in a list below.
func Of(r *report.Report, q *checker.PropertyResult, alone bool) *Chart {
	if r.Timers == nil {
		return nil
	}
	s := scene.New(r, q)
	bars := Bars(r, s)
	if bars == nil {
		return nil
	}

	b := &builder{
		Chart:  &Chart{Story: cmp.Or(scene.Story(q.Trace), s.Title)},
		report: r,
		scene:  s,
		bars:   bars,
		writes: scene.WriteLogOf(r, q.Trace).Writes,
		final:  sequence.FinalLifelines(s),
		marked: markedSteps(s),
	}
	b.buildAxis()
	b.addAxis()
	rows := rowsOf(bars)
	for lane := range s.Parties {
		b.addLane(lane)
		for _, row := range rows {
			if row[0].Lane == lane {
				b.addBars(row)
			}
		}
	}
	b.Rows = append(b.Rows, Row{Height: laneGap, Banded: true})
	b.Legend = sequence.Legend(s, b.strokes)
	b.addRemark(alone)

	lasted := faultLengths(bars)
	b.Header = sequence.RunHeader(r, q, s, lasted)
	decidesVerdict := r.Violation() != nil && r.Violation().Name == q.Name
	if decidesVerdict && s.Outcome == scene.Violation && describe.Cause(r, q) != "" {
		b.Header = sequence.VerdictHeader(r, lasted)
		// The run need not have the shortest unsafe pause, so say where the limit is.
		b.Notes = slices.Concat(b.Notes, describe.Requirements(r), []string{describe.Cause(r, q), describe.Tolerance(r.Margin, r.Renewal)})
		for _, note := range slices.Concat(sequence.Tie(r, q), sequence.Shorter(r, q)) { // those notes leave them no room
			b.addRow(0, false, []Cell{text(0, b.Width, sequence.MutedTone, note, Right)})
		}
	}
	if alone {
		b.addCaptions()
	}
	return b.Chart
}

// markedSteps returns the most important steps. Of one that keeps repeating, such as a
// renewal, the first stands for those that would each need an instant of their own.
func markedSteps(s *scene.Scene) []*scene.Step {
	repeats, end := s.Repeats(), at(s, len(s.Steps))
	return slices.DeleteFunc(s.Outline(maxMarks), func(step *scene.Step) bool { return repeats[step.Index-1] == 0 && at(s, step.Index) < end })
}

// buildAxis places the instants and the marks of the steps.
func (b *builder) buildAxis() {
	start, reference := b.instantAt(0), at(b.scene, len(b.scene.Steps))
	for _, bar := range b.bars {
		b.instantAt(bar.start)
		b.instantAt(bar.end)
		b.left = max(b.left, widthOf(trackName(bar), false))
		if bar.expires {
			reference = min(reference, bar.length())
		}
	}
	steps, overhang := make([]map[*instant][]*scene.Step, len(b.scene.Parties)), 0
	for lane, p := range b.scene.Parties {
		steps[lane] = map[*instant][]*scene.Step{}
		b.left = max(b.left, widthOf(sequence.Heading(b.scene, p, false).Lines[0].Text, true))
	}
	for _, step := range b.marked {
		in := b.instantAt(at(b.scene, step.Index))
		steps[step.Lane][in] = append(steps[step.Lane][in], step)
		overhang = max(overhang, centred(0, b.boxOf(steps[step.Lane][start])).Right/2)
	}
	b.scale(b.left+laneGap+overhang, reference)
	b.marks = make([][]Cell, len(steps))
	for _, in := range b.instants {
		b.Bands = append(b.Bands, Band{in.x - 1, in.x + 1})
		for lane := range steps {
			now := steps[lane][in]
			if last := len(now) - 1; last > 0 && now[last].Final { // the outcome has a box of its own
				b.marks[lane] = append(b.marks[lane], centred(in.x, b.boxOf(now[:last])))
				now = now[last:]
			}
			if now != nil {
				b.marks[lane] = append(b.marks[lane], centred(in.x, b.boxOf(now)))
			}
		}
	}

	last := b.instants[len(b.instants)-1]
	b.right = last.x + widthOf(last.time.String(), true)/2
	for _, mark := range slices.Concat(b.marks...) {
		b.right = max(b.right, mark.Right)
	}
}

func text(left, right int, tone sequence.Tone, s string, align Align) Cell {
	return Cell{Left: left, Right: right, Box: sequence.Box{Tone: tone, Lines: []sequence.Line{{Text: s}}}, Align: align}
}

// addRow adds some space, and then a row as high as its cells need.
func (b *builder) addRow(space int, banded bool, cells []Cell) {
	lines := 1
	for _, c := range cells {
		lines, b.Width = max(lines, len(c.Box.Lines)), max(b.Width, c.Right)
	}
	if space > 0 {
		b.Rows = append(b.Rows, Row{Height: space, Banded: banded})
	}
	b.Rows = append(b.Rows, Row{lines*LineHeight + Padding, banded, slices.DeleteFunc(cells, func(c Cell) bool { return c.Right <= c.Left })})
}

// axisBreak interrupts the axis where it is not to scale.
const axisBreak = "//"

// addAxis adds the times of the instants, and a line through them.
func (b *builder) addAxis() {
	times, line := []Cell{text(0, b.left, sequence.MutedTone, "time", Right)}, []Cell(nil)
	from := b.instants[0].x
	for _, in := range b.instants {
		times = append(times, centred(in.x, sequence.Box{Tone: sequence.InkTone, Lines: []sequence.Line{{Text: in.time.String(), Bold: true}}}))
		if in.shortened {
			gap := centred((from+in.x)/2, sequence.Box{Tone: sequence.MutedTone, Lines: []sequence.Line{{Text: axisBreak}}})
			line = append(line, Cell{Left: from, Right: gap.Left, Stroke: sequence.AxisStroke}, gap)
			from = gap.Right
		}
		line = append(line, Cell{Left: from, Right: in.x, Stroke: sequence.AxisStroke})
		from = in.x
	}
	if b.final != nil {
		left, right := b.finalColumn()
		times = append(times, text(left, right, sequence.MutedTone, b.finalHeading(), Centre))
	}
	for _, row := range slices.Backward(stacked(times)) {
		b.addRow(0, false, row)
	}
	b.addRow(0, true, line)
}

// finalHeading is the heading of the [builder.finalColumn].
func (b *builder) finalHeading() string { return "after step " + strconv.Itoa(len(b.scene.Steps)) }

// finalColumn returns the edges of the column that shows who has the lock in the end. It lies
// beside the axis, because that state has no length.
func (b *builder) finalColumn() (left, right int) {
	left = b.right + laneGap
	return left, left + widthOf(b.finalHeading(), false)
}

// addLane adds the row of a party: its steps, and between them its lifeline.
func (b *builder) addLane(lane int) {
	rows := stacked(append([]Cell{{Right: b.left, Box: sequence.Heading(b.scene, b.scene.Parties[lane], false)}}, b.marks[lane]...))
	var cells []Cell
	marks := rows[0]
	x := 0    // where the cells so far end
	done := 0 // the number of steps before the instant
	for _, in := range b.instants {
		for done < len(b.scene.Steps) && at(b.scene, done+1) < in.time {
			done++
		}
		line := func(to int) {
			if stroke := sequence.Lifeline(b.scene, lane, done); to > x {
				cells = append(cells, Cell{Left: x, Right: to, Stroke: stroke})
				b.strokes = append(b.strokes, stroke)
				x = to
			}
		}
		for ; len(marks) > 0 && marks[0].Left < in.x; marks = marks[1:] {
			line(marks[0].Left)
			cells = append(cells, marks[0])
			x = marks[0].Right
		}
		if done < len(b.scene.Steps) {
			line(in.x)
		}
	}
	if b.final != nil {
		left, right := b.finalColumn()
		cells = append(cells, Cell{Left: left, Right: right, Stroke: b.final[lane]})
		b.strokes = append(b.strokes, b.final[lane])
	}

	b.addRow(laneGap, true, cells)
	for _, row := range rows[1:] {
		b.addRow(rowGap, true, row)
	}
}

func trackName(bar Bar) string { return prose.Truncate(prose.OneLine(bar.Track), 20) }

var tones = map[Kind]sequence.Tone{
	Lease: sequence.LeaseTone, Renewal: sequence.TimerTone, Overdue: sequence.OverdueTone, Fault: sequence.FaultTone, Timer: sequence.TimerTone,
}

// addBars adds a row of bars, each with the longest label that fits. A bar that is too short
// for any is a plain line, with its label below.
func (b *builder) addBars(row []Bar) {
	cells, below := []Cell{text(0, b.left, sequence.MutedTone, trackName(row[0]), Right)}, []Cell(nil)
	for _, bar := range row {
		left, right := b.instantAt(bar.start).x, b.instantAt(bar.end).x
		tone := tones[bar.Kind]
		if i := slices.IndexFunc(bar.Labels, func(l string) bool { return widthOf(l, false) <= right-left }); i >= 0 {
			cells = append(cells, text(left, right, tone, prose.OneLine(bar.Labels[i]), Centre))
			continue
		}
		cells = append(cells, Cell{Left: left, Right: right, Stroke: sequence.Stroke{Name: tone.Name, Colour: tone.Border, Width: LineHeight}})
		below = append(below, centred((left+right)/2, sequence.Box{Tone: sequence.MutedTone, Lines: []sequence.Line{{Text: bar.Labels[len(bar.Labels)-1]}}}))
	}
	b.addRow(rowGap, true, cells)
	for _, labels := range stacked(below) {
		b.addRow(0, true, labels)
	}
}

// addRemark explains the axis, and says if the captions, where there are any, omit steps.
func (b *builder) addRemark(hasCaptions bool) {
	remark := "Time is to scale. Steps at the same time happen in the order of their numbers."
	if slices.ContainsFunc(b.instants, func(in *instant) bool { return in.shortened }) {
		remark += " An interval with " + axisBreak + " is shortened."
	}
	if n := len(b.scene.Steps); hasCaptions && len(b.marked) < n {
		remark += fmt.Sprintf(" %d of %d steps are shown.", len(b.marked), n)
	}
	b.Width = max(b.Width, widthOf(remark, false))
	b.addRow(rowGap, false, []Cell{text(0, b.Width, sequence.MutedTone, remark, Right)})
}

// addCaptions lists the marked steps in words, in two columns.
func (b *builder) addCaptions() {
	const maxLines = 3
	half, repeats := (len(b.marked)+1)/2, b.scene.Repeats()
	caption := func(step *scene.Step, left, right int) Cell {
		tone := sequence.ToneOf(b.scene, step)
		c := Cell{Left: left, Right: right, Align: Left, Box: sequence.Box{Tone: sequence.Tone{Name: tone.Name + " words", Text: tone.Text}}}
		words := fmt.Sprintf("%d. at %s: %s", step.Index, at(b.scene, step.Index), b.scene.Explained(step))
		if n := repeats[step.Index-1]; n > 1 {
			words += fmt.Sprintf(" (%d times in all)", n)
		}
		tooWide := func(line string) bool { return widthOf(line, step.Final) > right-left }
		var lines []string
		for columns := (right - left) / 6; lines == nil || columns > 10 && slices.ContainsFunc(lines, tooWide); columns-- {
			lines = prose.WrapAtMost(words, columns, maxLines)
		}
		for _, l := range lines {
			c.Box.Lines = append(c.Box.Lines, sequence.Line{Text: l, Bold: step.Final})
		}
		return c
	}
	space := rowGap
	for i, step := range b.marked[:half] {
		cells := []Cell{caption(step, 0, b.Width/2)}
		if half+i < len(b.marked) {
			cells = append(cells, caption(b.marked[half+i], b.Width/2, b.Width))
		}
		b.addRow(space, false, cells)
		space = 0
	}
}

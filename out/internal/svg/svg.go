// Package svg draws traces and maps as self-contained SVG, without Graphviz.
// Whatever a colour says, a shape or a word says too.
package svg

import (
	"cmp"
	_ "embed"
	"io"
	"math"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/sequence"
	"lockcheck/out/internal/timeline"
)

// Style is the style sheet of the lanes. Colours are attributes, which a page
// can override by class.
//
//go:embed lanes.css
var Style string

// Shared returns the style that lanes refer to.
func Shared() string { return "<style>" + Style + "</style>\n" }

// Options control [Draw].
type Options struct {
	// Embedded omits the title and the notes, and adds a band behind each
	// step that a page can highlight.
	Embedded bool
	// ID is set for one of several pictures on a page. It makes the element IDs
	// unique, and the page must include [Shared] once.
	ID string
	// Header stands above the picture. The default title is that of the scene.
	Header sequence.Header
}

// Picture draws the trace of q, or the report's own if q is nil: on a time axis if it takes
// time, and otherwise with one lane per party. Without a trace the picture states the verdict.
func Picture(w io.Writer, r *report.Report, q *checker.PropertyResult) error {
	_, err := io.WriteString(w, new(document).picture(r, q, ""))
	return err
}

// SideBySide draws the [Picture] of each run, from left to right, with aligned steps.
func SideBySide(w io.Writer, runs []report.Drawn) error {
	all, heights := &document{}, sequence.Heights{}
	for _, run := range runs {
		(&document{heights: heights}).picture(run.Report, run.Property, "")
	}
	var names []string
	var x, height float64
	for i, run := range runs {
		d := &document{heights: heights}
		all.printf(`<g transform="translate(%s)">%s</g>`, num(x), d.picture(run.Report, run.Property, "side"+strconv.Itoa(i)))
		x, height, names = x+d.width+cardGap, max(height, d.height), append(names, run.Report.Model.Name)
	}
	_, err := io.WriteString(w, all.finish("", max(x-cardGap, 0), height, strings.Join(names, " beside "), "One run of each model."))
	return err
}

func (d *document) picture(r *report.Report, q *checker.PropertyResult, id string) string {
	if q = cmp.Or(q, scene.Shown(r)); q == nil {
		return d.verdictOnly(r, id)
	}
	if chart := timeline.Of(r, q, true); chart != nil {
		return d.timeline(chart, id, chart.Header)
	}
	s := scene.Continued(r, q)
	return d.scene(r.Model.Name, s, Options{ID: id, Header: sequence.RunHeader(r, q, s, nil)})
}

// Draw returns the lanes of a scene of the named model.
func Draw(model string, s *scene.Scene, opt Options) string {
	return new(document).scene(model, s, opt)
}

func (d *document) scene(model string, s *scene.Scene, opt Options) string {
	header := opt.Header
	header.Title = cmp.Or(header.Title, model+": "+s.Title)
	var l *layout
	if opt.Embedded {
		l = newLayout(sequence.Whole(s), sequence.Header{}, 0, nil)
		d.bands(l, s.Offset)
	} else {
		l = newLayout(sequence.Whole(s), header, 0, d.heights)
	}
	d.head(l)
	d.lanes(l)
	return d.finish(opt.ID, math.Ceil(l.width), math.Ceil(l.height), header.Title, cmp.Or(scene.Story(s.Trace), s.Title))
}

func (d *document) verdictOnly(r *report.Report, id string) string {
	text := describe.NoTrace(r)
	header := sequence.VerdictHeader(r, nil)
	header.Notes = append(header.Notes, text)
	l := newLayout(&sequence.Diagram{LoopRow: -1}, header, 0, d.heights)
	d.head(l)
	return d.finish(id, math.Ceil(l.width), math.Ceil(l.height), header.Title, text)
}

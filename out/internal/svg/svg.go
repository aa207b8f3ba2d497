// Package svg draws traces and maps as self-contained SVG, without Graphviz.
// Whatever a colour says, a shape or a word says too.
package svg

import (
	"cmp"
	_ "embed"
	"io"
	"math"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/sequence"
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
	// Notes are the sentences below the title.
	Notes []string
}

// Lanes draws the trace of q, or the report's own if q is nil, with one lane per
// party. Without a trace the picture states the verdict.
func Lanes(w io.Writer, r *report.Report, q *checker.PropertyResult) error {
	var picture string
	if q = cmp.Or(q, scene.Shown(r)); q != nil {
		s := scene.Continued(r, q)
		picture = Draw(r.Model.Name, s, Options{Notes: sequence.Notes(r, q, s)})
	} else {
		picture = verdictOnly(r)
	}
	_, err := io.WriteString(w, picture)
	return err
}

// Draw returns the picture of a scene of the named model.
func Draw(model string, s *scene.Scene, opt Options) string {
	title := model + ": " + s.Title
	d := &document{}
	var l *layout
	if opt.Embedded {
		l = newLayout(sequence.Whole(s), "", nil)
		d.bands(l, s.Offset)
	} else {
		l = newLayout(sequence.Whole(s), title, opt.Notes)
	}
	d.head(l)
	d.lanes(l)
	return d.finish(opt.ID, math.Ceil(l.width), math.Ceil(l.height), title, cmp.Or(scene.Story(s.Trace), s.Title))
}

func verdictOnly(r *report.Report) string {
	d, text := &document{}, describe.NoTrace(r)
	l := newLayout(&sequence.Diagram{LoopRow: -1}, "", prose.Wrap(text, 90))
	d.head(l)
	return d.finish("", math.Ceil(l.width), math.Ceil(l.height), r.Model.Name+": "+describe.Verdict(r), text)
}

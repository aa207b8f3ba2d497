package sequence

import (
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// Header is the text above a picture.
type Header struct {
	Title     string
	Durations string   // those of a timed check
	Notes     []string // for the [Subtitle]
}

// DurationLines wraps the durations. Unlike a note, they are never left out for lack of room.
func (h Header) DurationLines() []string {
	if h.Durations == "" {
		return nil
	}
	return prose.Wrap(h.Durations, NoteColumns)
}

// RunHeader is the [Title] of a run, with the durations. For lasted, see [describe.CheckedDurations].
func RunHeader(r *report.Report, q *checker.PropertyResult, s *scene.Scene, lasted map[string]time.Duration) Header {
	title, notes := Title(describe.ForTitle(r), q, s)
	return Header{title, describe.CheckedDurations(r, lasted), notes}
}

// VerdictHeader is the [Verdict] of a report, with the durations. For lasted, see [describe.CheckedDurations].
func VerdictHeader(r *report.Report, lasted map[string]time.Duration) Header {
	title, notes := Verdict(describe.ForTitle(r))
	return Header{title, describe.CheckedDurations(r, lasted), notes}
}

package text

import (
	"fmt"
	"slices"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// story writes the key steps of a run. Steps can wrap, so it tries ever fewer of them until the
// whole output fits within maxRows.
//
// A short run of a user's model is written whole, because nothing says which of its steps matter.
func (p *printer) story(s *scene.Scene, maxRows int) {
	p.blank()
	if isShortOwnRun(s) {
		p.storySteps(s, s.Outline(len(s.Steps)))
		return
	}

	start := len(p.lines)
	for count := maxStory; count > 0; count-- {
		p.lines = p.lines[:start] // discard the previous attempt
		p.storySteps(s, s.Outline(count))
		if p.rows() <= maxRows {
			return
		}
	}
}

func isShortOwnRun(s *scene.Scene) bool {
	const shortRun = 30 // steps
	return !s.Library && len(s.Steps) <= shortRun
}

// storyIsWhole reports whether [printer.story] writes every step, if it has room.
func storyIsWhole(s *scene.Scene) bool { return isShortOwnRun(s) || len(s.Steps) <= maxStory }

// storySteps writes some steps of a run as a numbered list. It marks the faults, the outcome, and
// the start of a loop that repeats for ever.
func (p *printer) storySteps(s *scene.Scene, steps []*scene.Step) {
	abridged := len(steps) < len(s.Steps)
	if abridged {
		p.styled("The key steps:", term.Bold)
	}

	timeWidth := 0
	for _, step := range steps {
		timeWidth = max(timeWidth, prose.Columns(step.Time))
	}
	loopStart := slices.IndexFunc(steps, func(step *scene.Step) bool { return scene.Repeats(s.Trace, step.Index) })
	occurrences := s.Repeats()

	for i, step := range steps {
		if i == loopStart {
			p.styled(scene.LoopHeading, term.Bad)
		}

		prefix := fmt.Sprintf("%3d. ", step.Index)
		if s.Timed() {
			prefix += fmt.Sprintf("%*s  ", timeWidth, step.Time)
		}

		text := s.Caption(step)
		if step.Remark != "" {
			text += " (" + step.Remark + ")"
		}
		if times := occurrences[step.Index-1]; abridged && times > 1 {
			text += fmt.Sprintf(" (first of %d times)", times)
		}
		style := term.Plain
		if step.Fault != "" {
			text += " [fault: " + step.Fault + "]"
			style = term.Caution
		}
		if step.Final {
			text += " [" + step.Outcome + "]"
			style = term.Bad
		}
		if p.wholeSteps {
			p.line(prefix + term.Paint(prose.OneLine(text), style, p.opt.Colour))
		} else {
			p.wrap(prefix, text, style)
		}
	}
}

package text

import (
	"fmt"
	"slices"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// A run of up to wholeRun steps is written whole. A longer one is abridged to the most important of them.
const wholeRun, abridgedRun = 30, 20

// story writes a run as a numbered list.
func (p *printer) story(s *scene.Scene) {
	p.blank()
	count := len(s.Steps)
	if !storyIsWhole(s) {
		count = abridgedRun
	}
	p.storySteps(s, withoutSingleGaps(s, s.Outline(count)))
}

// withoutSingleGaps adds each step that is omitted alone, because its mark would take a line too.
func withoutSingleGaps(s *scene.Scene, outline []*scene.Step) (steps []*scene.Step) {
	previous := 0
	for _, step := range outline {
		if step.Index == previous+2 {
			steps = append(steps, &s.Steps[previous])
		}
		steps = append(steps, step)
		previous = step.Index
	}
	return steps
}

// storyIsWhole reports whether [printer.story] writes every step.
func storyIsWhole(s *scene.Scene) bool { return len(s.Steps) <= wholeRun }

// storySteps writes some steps of a run as a numbered list. It marks the faults, the outcome, each gap, and
// the start of a loop that repeats for ever. With colour, the other key steps are bold.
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

	previous := 0
	for i, step := range steps {
		if gap := step.Index - previous - 1; gap > 0 {
			p.line("     ... " + prose.Plural(gap, "step"))
		}
		previous = step.Index
		if i == loopStart {
			p.styled(scene.LoopHeading, term.Bad)
		}

		prefix := fmt.Sprintf("%3d. ", step.Index)
		if s.Timed() {
			prefix += fmt.Sprintf("%*s  ", timeWidth, step.Time)
		}

		text := s.Caption(step) + step.Aside()
		if times := occurrences[step.Index-1]; abridged && times > 1 {
			text += fmt.Sprintf(" (first of %d times)", times)
		}
		style := term.Plain
		if step.Key || step.Highlighted {
			style = term.Bold
		}
		if step.Fault != "" {
			text += " [fault: " + step.Fault + "]"
			style = term.Caution
		}
		if step.Final {
			text += " [" + step.Outcome + "]"
			style = term.Bad
		}
		if step.Place != "" {
			text += " at " + step.Place
		}
		if p.wholeSteps {
			p.line(prefix + term.Paint(prose.OneLine(text), style, p.opt.Colour))
		} else {
			p.wrap(prefix, text, style)
		}
	}
}

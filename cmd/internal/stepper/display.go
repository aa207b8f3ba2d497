package stepper

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"lockcheck/checker"
	"lockcheck/checker/verdict/describe"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model"
	"lockcheck/out"
)

// printf writes text without the control characters that a model's names may hold.
func (s *session) printf(format string, args ...any) {
	if s.err == nil {
		_, s.err = io.WriteString(s.Out, out.Harmless(fmt.Sprintf(format, args...)))
	}
}

// entry writes a label and, from column on, text wrapped to 80 columns.
func (s *session) entry(label string, column int, text string) {
	column = max(column, utf8.RuneCountInString(label)+2)
	text = strings.Join(out.Wrap(text, 80-column), "\n"+strings.Repeat(" ", column))
	s.printf("%s\n", strings.TrimRight(fmt.Sprintf("%-*s%s", column, label, text), " "))
}

// showStep shows the last step, new violations, beliefs and the enabled steps.
func (s *session) showStep() {
	tail := s.walk.Tail()
	if len(tail.Steps) == 0 {
		s.printf("%s: %s\n", s.plan.Target.Name, s.walk.Start())
	}
	for _, step := range tail.Steps {
		text := step.String()
		if step.Fault != "" {
			text = "! " + step.Fault + ": " + text
		}
		if !strings.HasSuffix(text, step.Say) {
			text += ": " + step.Say
		}
		s.entry(fmt.Sprintf("step %d", s.walk.Len()), 8, text)
		for _, c := range step.Changes {
			s.entry("", 8, out.ChangeText(c))
		}
	}
	before := s.violated
	s.violated = s.walk.Violations()
	for _, v := range s.violated {
		if indexOf(before, v.Property) < 0 {
			s.showViolation(v)
		}
	}
	s.showBeliefs()
	s.showEnabled()
}

func indexOf(all []replay.Violation, q replay.Property) int {
	return slices.IndexFunc(all, func(v replay.Violation) bool { return v.Property == q })
}

func (s *session) showViolation(v replay.Violation) {
	text := v.Name
	if v.ModelError {
		text = "the model is invalid"
		if f := s.walk.Failed(); f != nil {
			s.entry("ERROR", 10, text+": "+f.Detail)
			return
		}
	}
	if why := out.WhyText(v.Why); why != "" {
		text += ": " + why
	}
	s.entry("VIOLATED", 10, text)
}

func (s *session) showBeliefs() {
	for _, line := range out.BeliefOf(&checker.Trace{Start: s.state()}).Table(0) {
		s.printf("%s\n", line)
	}
}

func (s *session) state() model.State {
	run := s.walk.Tail()
	if n := len(run.Steps); n > 0 {
		return run.Steps[n-1].State
	}
	return run.Start
}

func (s *session) showEnabled() {
	s.enabled = s.walk.Enabled()
	switch {
	case s.walk.Failed() != nil:
		s.printf("The run has failed; u undoes the last step.\n")
	case len(s.enabled) == 0:
		s.printf("No step is enabled.\n")
	}
	for i, step := range s.enabled {
		sentence := ""
		if next, err := s.walk.Outlook(step); err == nil && next.Say != next.String() {
			sentence = next.Say
		}
		s.entry(s.label(i), 26, sentence)
	}
}

// label names an enabled step, with its number and its pseudocode line or "!"
// for a fault.
func (s *session) label(i int) string {
	name := s.walk.Name(s.enabled[i])
	switch ann := s.plan.Model.Rules[s.enabled[i].Rule].Ann; {
	case ann.Fault != nil:
		name = "! " + name
	case ann.Line != "":
		name = ann.Line + " " + name
	}
	return fmt.Sprintf("%4d  %s", i+1, name)
}

// showReasons explains those of the steps that are disabled.
func (s *session) showReasons(steps []replay.Step) {
	shown := map[string]bool{} // rules that share a title can share a reason
	for _, rule := range s.plan.Model.Rules {
		for _, o := range s.walk.Obstacles(rule) {
			if key := o.Name + ": " + o.Reason; !shown[key] && contains(steps, o.Step) {
				shown[key] = true
				s.entry("  "+o.Name+":", 4, o.Reason)
			}
		}
	}
}

// showDisabled explains every disabled step. A fault that is off takes one line.
func (s *session) showDisabled() {
	for _, rule := range s.plan.Model.Rules {
		for _, o := range s.walk.Obstacles(rule) {
			if rule.Off {
				s.entry("  "+rule.Title+":", 4, o.Reason)
				break
			}
			s.entry("  "+o.Name+":", 4, o.Reason)
		}
	}
}

func (s *session) showState() {
	for _, v := range s.state().Vars {
		s.printf("  %s = %s\n", v.Path, v.Val())
	}
}

func (s *session) showTrace() {
	if s.walk.Len() == 0 {
		s.printf("No step was taken yet.\n")
	} else if s.err == nil {
		s.err = out.Lanes(s.Out, describe.Request(s.plan), s.walk.Run().Trace(), out.TextOptions{Colour: s.Colour})
	}
}

func (s *session) showProperties() {
	for _, q := range replay.Properties(s.plan) {
		switch i := indexOf(s.violated, q); {
		case q.Kind == "liveness":
			s.entry("open", 10, q.Name+": a liveness property; `lockcheck check` decides it")
		case i >= 0:
			s.showViolation(s.violated[i])
		default:
			s.entry("holds", 10, q.Name)
		}
	}
}

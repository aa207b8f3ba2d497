package edits

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
)

// An Edit changes a starter's text. Its parts apply in the order of the fields.
type Edit struct {
	Like    []string    // rows whose edits come first
	Replace [][2]string // a text that occurs once, and what to write instead; in Go without indentation

	Before, During, After string // further phases, separated by commas

	Vars      string // variables, or in Go fields of the state
	Start     string // statements of the start state
	Functions string // in Go, closures for each client
	Rules     string // for each client c
	// Steps are for each client in Go: a sentence, a guard, an effect, and perhaps "optional" or a kind of fault.
	Steps [][]string
}

// expand replaces the starter's words, which may use each other. It leaves an unknown one in the text, where it is an error.
func (s Starter) expand(text string) string {
	return os.Expand(text, func(name string) string {
		if word, isKnown := s.Words[name]; isKnown {
			return s.expand(word)
		}
		return "<unknown word " + name + ">"
	})
}

// apply makes a row's edit in the text of a starter.
func (table *Table) apply(s Starter, r Row, text string) (string, error) {
	edit, hasEdit := r.Edits[s.Name]
	if !hasEdit && s.Name != Go {
		edit, hasEdit = r.Edits[anyMurphi]
	}
	if !hasEdit {
		return "", errors.New("the row has neither an edit nor a reason why not")
	}

	for _, name := range edit.Like {
		earlier, err := table.row(name)
		if err != nil {
			return "", err
		}
		if text, err = table.apply(s, earlier, text); err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
	}

	additions := edit.murphiAdditions()
	if s.Name == Go {
		additions = edit.goAdditions()
	}
	for _, pair := range slices.Concat(edit.Replace, additions) {
		old := s.expand(pair[0])
		if n := strings.Count(text, old); n != 1 {
			return "", fmt.Errorf("the starter has %q %d times", old, n)
		}
		text = strings.Replace(text, old, s.expand(pair[1]), 1)
	}
	return text, nil
}

// insertions collects the replacements that put code before a landmark of a starter.
type insertions [][2]string

// add puts the code, if there is any, into a format, and that before a landmark.
func (all *insertions) add(code, format, landmark string) {
	if code != "" {
		*all = append(*all, [2]string{landmark, fmt.Sprintf(format, code) + landmark})
	}
}

func (e Edit) murphiAdditions() [][2]string {
	var all insertions
	for _, stage := range [][2]string{{e.Before, "before_work"}, {e.During, "during_work"}, {e.After, "after_work"}} {
		all.add(stage[0], "%s, ", "writing, done")
		all.add(stage[0], ", %s", ": return "+stage[1])
	}
	all.add(e.Vars, "%s\n", "  phase: array")
	all.add(e.Start, "%s\n", "  note_start();")
	all.add(e.Functions, "%s\n", "procedure send(")
	all.add(e.Rules, "%s\n", `  rule "Release"`)
	return all
}

func (e Edit) goAdditions() [][2]string {
	var all insertions
	for _, stage := range [][2]string{{e.Before, "beforeWork"}, {e.During, "duringWork"}, {e.After, "afterWork"}} {
		all.add(strings.ReplaceAll(stage[0], ", ", "\n"), "%s\n", "phaseDone\n)")
		all.add(stage[0], ", %s", ":\nreturn "+stage[1])
	}
	all.add(e.Vars, "%s\n", "Kept bool")
	all.add(e.Functions, "%s\n", "// A step has a party")
	for _, step := range e.Steps {
		all.add(goStep(step), "%s\n", "// Without this step")
	}
	return all
}

// goStep returns the code for one of [Edit.Steps].
func goStep(step []string) string {
	arguments := fmt.Sprintf("name, name+%q, func(s lockState) bool { return %s }, func(s *lockState) {\n%s\n}", " "+step[0], step[1], step[2])
	switch {
	case len(step) == 3:
		return "m.Step(" + arguments + ")"
	case step[3] == "optional":
		return "m.Step(" + arguments + ")\nm.Optional()"
	}
	return fmt.Sprintf("m.Fault(%q, %s)", step[3], arguments)
}

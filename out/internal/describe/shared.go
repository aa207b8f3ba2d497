package describe

import (
	"fmt"
	"slices"
	"strings"
)

// Shared collects statements that several checks or protocols may have in common.
type Shared struct {
	texts []string
	names map[string][]string // by text
}

// Add records that a statement applies to name. It ignores an empty statement.
func (s *Shared) Add(name, text string) {
	if text == "" {
		return
	}
	if s.names == nil {
		s.names = map[string][]string{}
	}
	if s.names[text] == nil {
		s.texts = append(s.texts, text)
	}
	if !slices.Contains(s.names[text], name) {
		s.names[text] = append(s.names[text], name)
	}
}

// Sentences returns each statement once, after the first few names that it applies to.
func (s *Shared) Sentences() (all []string) {
	const maxNames = 10
	for _, text := range s.texts {
		names := s.names[text]
		list := strings.Join(names[:min(len(names), maxNames)], ", ")
		if len(names) > maxNames {
			list += fmt.Sprintf(" and %d more", len(names)-maxNames)
		}
		all = append(all, list+": "+text)
	}
	return all
}

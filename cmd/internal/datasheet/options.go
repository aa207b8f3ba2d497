package datasheet

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// options lists the product's own names for its settings.
func (s *sheet) options(reservedFlags []string) {
	options := s.entry.Options()
	if len(options) == 0 {
		return
	}

	s.title("The product's options (as flags in any case style, or with --config FILE)")
	width := 0
	for _, option := range options {
		width = max(width, len(option.Name)+2)
	}
	for _, option := range options {
		s.item("--"+option.Name, strings.Join(s.optionFacts(option, reservedFlags), "; "), width)
	}
}

// optionFacts says what an option sets in the model, and gives its unit and its other names.
func (s *sheet) optionFacts(option specs.Option, reservedFlags []string) (facts []string) {
	if option.Flag != "" {
		alsoSets := maps.Clone(option.Sets)
		maps.DeleteFunc(alsoSets, func(flag, _ string) bool { return slices.Contains(s.entry.Omit, flag) })
		facts = append(facts, strings.TrimSpace("sets --"+option.Flag+" "+phrase.Flags(alsoSets)))
	}
	if option.Unit != "" && !option.Count {
		facts = append(facts, "a number is in "+option.Unit)
	}
	for _, value := range slices.Sorted(maps.Keys(option.Values)) {
		modelled := len(option.Values[value]) > 0 && option.Untested[value] == ""
		if modelled {
			facts = append(facts, value+" is "+phrase.Flags(option.Values[value]))
		}
	}
	if option.Note != "" {
		facts = append(facts, strings.TrimSpace(option.Note))
	}
	for _, name := range option.Also {
		if slices.Contains(reservedFlags, name) {
			name += " in a file"
		}
		facts = append(facts, "also "+name)
	}
	return facts
}

package datasheet

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
)

// options lists the product's own names for its settings.
func (s *sheet) options(reservedFlags []string) {
	if len(s.entry.Options()) == 0 {
		return
	}
	s.title("The product's options (as flags in any case style, or with --config FILE)")
	width := 0
	for _, o := range s.entry.Options() {
		width = max(width, len(o.Name)+2)
	}
	for _, o := range s.entry.Options() {
		var facts []string
		add := func(on bool, fact string) {
			if on {
				facts = append(facts, strings.TrimSpace(fact))
			}
		}
		sets := maps.Clone(o.Sets)
		maps.DeleteFunc(sets, func(flag, _ string) bool { return slices.Contains(s.entry.Omit, flag) })
		add(o.Flag != "", "sets --"+o.Flag+" "+phrase.Flags(sets))
		add(o.Unit != "" && !o.Count, "a number is in "+o.Unit)
		for _, value := range slices.Sorted(maps.Keys(o.Values)) {
			add(len(o.Values[value]) > 0 && o.Untested[value] == "", value+" is "+phrase.Flags(o.Values[value]))
		}
		add(o.Note != "", o.Note)
		for _, name := range o.Also {
			if slices.Contains(reservedFlags, name) {
				name += " in a file"
			}
			add(true, "also "+name)
		}
		s.item("--"+o.Name, strings.Join(facts, "; "), width)
	}
}

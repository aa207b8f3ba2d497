package datasheet

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// summary is the description for a terminal: what the lock does, what a verdict
// rests on, and the names of what can be chosen. name is how the user named it.
func (s *sheet) summary(name string) {
	m := s.p.Model
	s.defaults()
	if s.entry.Base == "" { // a product's notes say more than its protocol's steps
		s.pseudoCode(m.Sources[:1])
	}
	s.list("Notes", s.entry.Notes)
	s.list("Assumptions", slices.Concat(m.Head.Assumes, untimed(m.Head.Untimed)))
	s.exemptions()
	s.choices()
	s.title("More: lockcheck show " + phrase.Shell(name) + " --all")
	s.paragraph("It explains each flag, and adds the rules, sources and what is left out.")
}

func untimed(assumptions []string) (qualified []string) {
	for _, text := range assumptions {
		qualified = append(qualified, "without durations: "+text)
	}
	return qualified
}

// exemptions lists the faults that cannot affect the lock, without the sources.
func (s *sheet) exemptions() {
	var items []string
	for _, kind := range slices.Sorted(maps.Keys(s.entry.NotApplicable)) {
		items = append(items, kind+": "+s.entry.NotApplicable[kind].Reason)
	}
	s.list("Faults that cannot affect this lock", items)
}

// choices names the faults, properties and flags.
func (s *sheet) choices() {
	m := s.p.Model
	var faults, others, flags, durations []string
	for _, f := range s.p.Settings.Faults {
		faults = append(faults, f.Kind)
	}
	for _, kind := range m.FaultKinds() {
		canOccur := s.entry.NotApplicable[kind].Reason == "" && !slices.Contains(s.entry.NotModelled, kind)
		if canOccur && !slices.Contains(faults, kind) {
			others = append(others, kind)
		}
	}
	for _, p := range murphi.Params(m) {
		if _, fixed := s.entry.Fixed(p.Flag); !fixed && !slices.Contains(s.entry.Omit, p.Flag) {
			flags = append(flags, "--"+p.Flag)
		}
	}
	for _, d := range murphi.Durations(m) {
		if !slices.Contains(s.entry.Omit, d.Flag) {
			durations = append(durations, "--"+d.Flag)
		}
	}
	s.title("Checks and flags")
	for _, row := range []struct {
		label string
		names []string
	}{
		{"properties", s.p.Properties}, {"default faults", faults}, {"other faults", others},
		{"parameters", flags}, {"durations", durations},
	} {
		if len(row.names) > 0 {
			s.item(row.label, strings.Join(row.names, ", "), len("default faults"))
		}
	}
}

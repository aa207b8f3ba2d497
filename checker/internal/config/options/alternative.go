package options

import (
	"maps"
	"slices"

	"lockcheck/checker/report"
)

// An Alternative is other values that the program may get instead of those that were read.
// A SAFE has to hold for them too.
type Alternative struct {
	Flags, LoopOptions map[string]string // Flags is nil if the values are unknown
	Reason             *report.SourceError
}

// A doubt says that some settings may not reach the program, and that others may.
type doubt struct {
	reason      *report.SourceError
	lost, added []candidate
}

// doubt records one, unless an earlier one has the same effect.
func (s *Settings) doubt(lost, added []candidate, reason func() *report.SourceError) {
	sameOption := func(c, d candidate) bool { return c.option.Name == d.option.Name }
	if len(lost) > 0 && !slices.ContainsFunc(s.doubts, func(d doubt) bool {
		return added == nil && d.added == nil && slices.EqualFunc(d.lost, lost, sameOption)
	}) {
		s.doubts = append(s.doubts, doubt{reason(), lost, added})
	}
}

// Alternatives returns those that [Settings.ReadFiles] could not rule out.
func (s *Settings) Alternatives() (all []Alternative) {
	for _, d := range s.doubts {
		a := Alternative{s.Flags(), map[string]string{}, d.reason}
		maps.Copy(a.LoopOptions, s.LoopOptions)
		for _, c := range d.lost {
			delete(a.LoopOptions, c.option.Name)
			for _, flag := range slices.Concat(flagsOf(*c.option), slices.Collect(maps.Keys(s.notGiven(c.option.Sets)))) {
				delete(a.Flags, flag)
			}
		}
		for _, c := range d.added {
			maps.Copy(a.Flags, s.notGiven(c.meaning().implied))
			maps.Copy(a.Flags, c.meaning().flags)
		}
		if slices.ContainsFunc(d.lost, candidate.isRequired) || slices.ContainsFunc(d.added, func(c candidate) bool { return !c.isValid() || c.option.Loop }) {
			a.Flags = nil
		}
		all = append(all, a)
	}
	return all
}

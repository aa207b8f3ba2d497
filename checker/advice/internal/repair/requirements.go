package repair

import (
	"cmp"
	"context"
	"strings"

	"lockcheck/checker/advice/internal/requirement"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// This file holds a fix to the user's --outage and --max-failover.

// fit tries the fix of a set with the requirements, and with other settings if necessary. It records the
// outcome in the fix and its command.
func (s *Search) fit(ctx context.Context, set []int, fix *report.Fix) requirement.Outcome {
	if s.Requirements.Flags() == nil {
		return requirement.Met
	}
	whole := *fix
	whole.Keeps = s.Requirements
	if s.reach.Aside {
		if requirement.Answerable(s.check, &whole) {
			return requirement.Met
		}
		return requirement.Unknown
	}

	outcome, err := requirement.Fit(ctx, s.check, &whole)
	s.recordError(err)
	if outcome != requirement.Met {
		fix.Misses = s.Requirements
		return outcome
	}
	*fix = whole
	fix.Command = Command(s.check, fix)
	if fix.Settings != nil {
		s.updateDurations(set, fix)
	}
	return outcome
}

// updateDurations corrects the default durations that a fix's titles name, since those may follow its new settings.
func (s *Search) updateDurations(set []int, fix *report.Fix) {
	tuned, err := s.check.With(plan.Change{Options: report.OptionValues(fix.Settings.Settings)})
	if err != nil {
		return
	}
	for _, i := range set {
		change := s.candidates[i].Params
		if stale := reliedOn(s.check, change); stale != "" {
			fix.Title = strings.Replace(fix.Title, stale, reliedOn(tuned, change), 1)
			fix.After = strings.Replace(fix.After, stale, reliedOn(tuned, change), 1)
		}
	}
}

// misses records the sets that make the check SAFE, but miss the requirements.
type misses struct {
	first      *report.Fix
	blamed     []int // one candidate of each set
	impossible bool  // no settings meet the requirements together, whatever the repair
}

// add blames the last candidate of a set if it leaves the requirements without an answer, as a guard that
// blocks the takeover does. Otherwise it blames the first, which is any renewal.
func (m *misses) add(set []int, fix *report.Fix, outcome requirement.Outcome) {
	m.first = cmp.Or(m.first, fix)
	m.impossible = outcome == requirement.Impossible && len(fix.Misses.Flags()) > 1
	blamed := set[0]
	if outcome == requirement.Unknown {
		blamed = set[len(set)-1]
	}
	m.blamed = append(m.blamed, blamed)
}

// rulesOut reports whether a set is not worth trying. One that extends a miss would miss too. And each
// miss costs a search for settings, so after a few the requirements themselves are taken to be the cause.
func (m *misses) rulesOut(set []int) bool {
	const mostMisses = 3
	return m.impossible || len(m.blamed) >= mostMisses || overlap(set, m.blamed)
}

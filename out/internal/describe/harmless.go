package describe

import (
	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// harmlessFaults names the faults outside a timed SAFE that do no harm, or returns "". Its durations
// make many faults harmless, and one that no line names would look forgotten. Each may have
// conditions of its own, which only a check of that fault states.
func harmlessFaults(r *report.Report) string {
	if !isTimedSafe(r) {
		return ""
	}
	var names []string
	for _, effect := range byProminence(r.Exposure.Faults) {
		if effect.Outcome != report.Harmless && effect.Outcome != report.Immune {
			continue
		}
		name := faultOf(r, effect.Kind).Plural
		if effect.Trial != nil && effect.Trial.UpTo != "" {
			name += " (up to " + effect.Trial.UpTo + ")"
		}
		names = append(names, name)
	}
	if names == nil {
		return ""
	}
	return phrase.And(names) + ", each alone; check one to see its conditions"
}

func isTimedSafe(r *report.Report) bool {
	return r.Exposure != nil && r.Exposure.Timed && r.Result.Verdict == checker.Safe
}

package report

import (
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
)

// hazardSeparator joins the titles in [BaselineCheck.Reaches], which may contain commas.
const hazardSeparator = "\n"

func (r *Report) storedHazards() string { return strings.Join(r.ReachedHazards, hazardSeparator) }

// lostHazards returns the quoted titles of the hazards that a stored check reached and c does not.
// Only a SAFE has visited every state, so no other verdict loses any.
func (c BaselineCheck) lostHazards(stored BaselineCheck) (titles []string) {
	if stored.Reaches == "" || c.Verdict != checker.Safe.String() {
		return nil
	}
	reached := strings.Split(c.Reaches, hazardSeparator)
	for title := range strings.SplitSeq(stored.Reaches, hazardSeparator) {
		if !slices.Contains(reached, title) {
			titles = append(titles, strconv.Quote(title))
		}
	}
	return titles
}

// diffHazards returns an error for each hazard that a suite's check no longer reaches.
func diffHazards(stored BaselineCheck, r *Report) (all []Difference) {
	now := BaselineCheck{Verdict: r.Result.Verdict.String(), Reaches: r.storedHazards()}
	for _, title := range now.lostHazards(stored) {
		all = append(all, Difference{Severity: Error, From: "baseline", Kind: "property", Name: "the hazard " + title, Want: "reached", Got: "not reached"})
	}
	return all
}

package describe

import (
	"strings"

	"lockcheck/checker/report"
)

// Requirements says whether the requested outage and failover time are met.
func Requirements(r *report.Report) (sentences []string) {
	for _, q := range r.Requirements {
		sentences = append(sentences, q.String())
	}
	if r.SafetyUnchecked {
		sentences = append(sentences, "Safety was not checked; add --pause or --faults for that.")
	}
	return sentences
}

func withAvailability(facts Facts, t *report.Tolerances) Facts {
	if a := t.Availability; a != nil {
		facts = facts.With("Outage", a.OutageText()).With("Failover", a.FailoverText())
	}
	r := t.Recommendation
	if r == nil {
		return facts
	}
	var wanted []string
	for _, w := range [][2]string{{"a pause of ", r.Pause}, {"a delay of ", r.Delay}, {"an outage of ", r.Outage}} {
		if w[1] != "" {
			wanted = append(wanted, w[0]+w[1])
		}
	}
	goal := ""
	if wanted != nil {
		goal = " for " + strings.Join(wanted, " or ")
	}
	switch {
	case r.Undecided:
		return facts.With("Recommended", "undecided")
	case r.Options == "":
		return facts.With("Recommended", "nothing"+goal+": "+r.Obstacle)
	}
	texts := []string{
		r.Options, "these round values give the shortest failover" + goal + " (re-checked)",
		"with them " + r.Availability.OutageText() + ", and " + r.Availability.FailoverText(),
	}
	if r.Conflict {
		facts = facts.With("Conflict", "no round values of these options"+goal+" fail over within "+r.MaxFailover+"; the best need "+r.Availability.Longest)
		return facts.With("Closest", texts...)
	}
	return facts.With("Recommended", texts...).With("Confirm", "lockcheck check "+r.Command)
}

func assumptions(t *report.Tolerances) []string {
	all := []string{assumed("work time", t.Work) + ", " + assumed("one-way latency", t.Latency)}
	if a := t.Availability; a != nil && a.Gap == "" {
		all = append(append(all, "outage and failover have no latency or drift, and the lease keeps running"), a.Assumptions...)
	}
	return all
}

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
	return sentences
}

// failover says how long a takeover needs. Without a model of the loops, the safety spec
// still gives a lower bound.
func failover(t *report.Tolerances) []string {
	crash := takeover(t.Takeover)
	if t.TakeoverUndecided {
		crash = "undecided"
	}
	switch a := t.Availability; {
	case a == nil:
		return []string{crash}
	case a.Gap == "":
		return []string{a.FailoverText()}
	case t.TakeoverUndecided:
		return []string{a.FailoverText(), "the least time for which a crash blocks the others is undecided"}
	default:
		return []string{a.FailoverText(), crash}
	}
}

// ConfirmLabel marks the fact whose text is a command.
const ConfirmLabel = "Confirm"

// Recommendation gives the settings that meet some requirements, or says why there are none.
func Recommendation(r *report.Recommendation) (facts Facts) {
	if r == nil {
		return nil
	}
	var wanted []string
	for _, w := range [][2]string{{"a pause of ", r.Pause}, {"a delay of ", r.Delay}, {"an outage of ", r.Outage}} {
		if w[1] != "" {
			wanted = append(wanted, w[0]+w[1])
		}
	}
	goal := ""
	if wanted != nil {
		goal = " for " + strings.Join(wanted, " and for ")
	}
	switch {
	case r.Undecided:
		return facts.With("Recommended", "undecided")
	case r.Options == "":
		return facts.With("Recommended", "nothing"+goal+": "+r.Obstacle)
	}
	label, confirm := "Recommended", "lockcheck check "+r.Command
	if r.Conflict {
		label, confirm = "Closest", ""
		facts = facts.With("Conflict", "no round values of the options below"+goal+" fail over within "+r.MaxFailover+"; the best need "+r.Availability.Longest)
	}
	texts := strings.Split(strings.ReplaceAll(r.Options, " --", "\n--"), "\n")
	return facts.With(label, append(texts, "these round values give the shortest failover"+goal+" (re-checked)")...).
		With("With them", r.Availability.OutageText(), r.Availability.FailoverText(), r.Caution).With(ConfirmLabel, confirm)
}

func assumptions(t *report.Tolerances) []string {
	all := []string{assumed("work time", t.Work) + ", " + assumed("one-way latency", t.Latency)}
	if a := t.Availability; a != nil && a.Gap == "" {
		all = append(append(all, "no latency or drift in outage and failover; leases keep running"), a.Assumptions...)
	}
	return all
}

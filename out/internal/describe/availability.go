package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// Requirements says whether the requested outage and failover time are met.
func Requirements(r *report.Report) (sentences []string) {
	for _, q := range r.Requirements {
		sentences = append(sentences, q.String())
	}
	return sentences
}

// separateChecks names the faults of a check, which the caller words, and its requirements. An
// outage has its own model, which has no other fault, and so has a takeover.
func separateChecks(r *report.Report, faults []string) string {
	groups := [][]string{faults}
	separateTakeover := ""
	for _, q := range r.Requirements {
		switch name := requirementName(q); {
		case q.Flag == "outage":
			groups = append(groups, []string{name})
		case faults != nil && takeoverHasFaults(r, q):
			groups[0] = append(slices.Clip(faults), name)
		default:
			separateTakeover = name
		}
	}
	// A takeover is required of the lock, so it does not stand in the list of what can go wrong.
	return strings.Join(nonEmpty(eachAlone(groups...), separateTakeover), ", and separately for ")
}

func requirementName(q report.Requirement) string {
	if q.Flag == "outage" {
		return "an outage of " + q.Value
	}
	return "a takeover within " + q.Value
}

// takeoverHasFaults reports whether a takeover was checked with all faults of a report.
func takeoverHasFaults(r *report.Report, q report.Requirement) bool {
	stepsBack := q.Availability != nil && (q.Availability.WorstWait().Setback != "" || q.Availability.OutvotesStepBack)
	return every(r.Config.Faults, func(f report.Fault) bool {
		return f.Kind == "crash" || f.Kind == "clock-jump" && stepsBack
	})
}

// jumpBound says what the size of repeated clock jumps bounds, as a phrase that follows it.
func jumpBound(r *report.Report) string {
	for _, q := range r.Requirements {
		if q.Availability == nil || q.Flag == "outage" {
			continue
		}
		switch steps := q.Availability.WorstWait().Steps; {
		case steps.Timers > 1:
			return "per timer"
		case steps.Clocks > 1 || q.Availability.OutvotesStepBack:
			return "per node"
		}
	}
	return "in total"
}

// eachAlone joins conditions with "and" only within a group, because only those were checked together.
func eachAlone(groups ...[]string) string {
	var texts []string
	or := " or "
	for _, group := range groups {
		texts = append(texts, nonEmpty(phrase.And(group))...)
		if len(group) > 1 {
			or = ", or "
		}
	}
	if len(texts) <= 1 {
		return strings.Join(texts, "")
	}
	return series(texts, or) + ", each alone"
}

// requirementFigures compares the lock's outage and failover times with the requested ones.
func requirementFigures(r *report.Report) (sentences []string) {
	for _, q := range r.Requirements {
		switch {
		case q.Verdict == checker.Safe:
			sentences = append(sentences, prose.Sentence(figureOf(q)))
		case q.Verdict != checker.Unsafe:
			sentences = append(sentences, q.String())
		case q.Flag == "outage":
			sentences = append(sentences, joined(prose.Sentence(q.Figure), shortOfRequirement(r, q)))
		default: // a takeover is too slow
			sentences = append(sentences, joined(prose.Sentence(figureOf(q)), shortOfRequirement(r, q)))
			if a := q.Availability; a != nil {
				sentences = append(sentences, fasterTakeover(a))
			}
		}
	}
	return nonEmpty(sentences...)
}

// figureOf returns the lock's own figure for a requirement, without the conditions that a result lists.
func figureOf(q report.Requirement) string {
	if q.Outage == nil && q.Availability != nil {
		return q.Availability.TakeoverText()
	}
	return q.Figure
}

// shortOfRequirement says that a figure misses its requirement, or returns "" if the headline does.
func shortOfRequirement(r *report.Report, q report.Requirement) string {
	shown := r.Violation()
	switch {
	case shown != nil && shown.Name == q.Property:
		return ""
	case q.Flag == "outage":
		return "Your outage is long enough to cost the lock."
	}
	return "That is longer than you allow."
}

// outageSentences says which outages of the store the holder survives. The long form adds what helps against
// those that cost the lock however short they are.
func outageSentences(f form, a *report.Availability) (sentences []string) {
	if a.Gap != "" { // there are no figures, and the text says why
		return []string{a.OutageText()}
	}

	adviceOn := func(kind report.OutageKind) string {
		if f == brief {
			return ""
		}
		return a.Remedies[kind].Advice
	}

	// Kinds of outage share a clause if they have the same limit and advice.
	type outcome struct{ firstUnsafe, advice string }
	groups := groupBy(report.OutageKinds(), func(kind report.OutageKind) outcome {
		limit := a.Outage(kind)
		if neverSafe(limit) {
			return outcome{firstUnsafe: "0s", advice: adviceOn(kind)}
		}
		return outcome{firstUnsafe: limit.FirstUnsafe}
	})

	var survived, warnings []string
	for _, kinds := range groups {
		limit := a.Outage(kinds[0])
		condition := " if " + outageKinds(kinds)
		switch {
		case limit.Undecided:
			warnings = append(warnings, "It is undecided how long an outage may last"+condition+".")
		case neverSafe(limit):
			warnings = append(warnings, joined("Any outage can cost the lock"+condition+".", adviceOn(kinds[0])))
		default:
			survived = append(survived, "under "+limit.FirstUnsafe+condition)
		}
	}

	if survived != nil {
		sentences = append(sentences, "The holder keeps the lock through an outage of the store of "+series(survived, ", and ")+".")
	}
	return append(sentences, warnings...)
}

// outageKinds joins the clauses of some kinds: "calls fail or responses are lost".
func outageKinds(kinds []report.OutageKind) string {
	var clauses []string
	for _, kind := range kinds {
		clauses = append(clauses, kind.Clause())
	}
	return series(clauses, " or ")
}

// takeoverSentences says how long the lock is blocked after each way in which its holder can stop, and
// what prolongs that wait. The brief form says what shortens it only for a lock without a lease, because
// any user would try a shorter lease.
func takeoverSentences(f form, t *report.Tolerances) (sentences []string) {
	a := cmp.Or(t.Availability, &report.Availability{})
	for _, wait := range a.Waits {
		sentences = append(sentences, "After "+stopNames(wait.After)+", "+waitText(wait, a.OwnRetry)+wait.SetbackText()+".")
	}

	// If no wait is known, the lock's safety model still gives a lower bound.
	worst := a.WorstWait()
	waitKnown := worst.Longest != "" || worst.Never || worst.Exceeds != ""
	if !waitKnown {
		sentences = append(sentences, prose.Sentence(earliestTakeover(t.Takeover)))
	}

	faster := ""
	if f == long || !t.HasLease {
		faster = fasterTakeover(a)
	}
	sentences = append(sentences, joined(faster, a.ProlongedText()))
	return nonEmpty(sentences...)
}

// fasterTakeover says in one paragraph which settings shorten a takeover, or returns "".
func fasterTakeover(a *report.Availability) string {
	renewed := a.Gap == "" // only a lock that is renewed has all the figures
	return joined(shortenings(a.Shortenings, renewed)...)
}

// stopNames lists ways in which a holder can stop: "a kill or dead machine".
func stopNames(stops []report.Stop) string {
	names := map[report.Stop]string{report.StopExit: "clean exit", report.StopKill: "kill", report.StopMachine: "dead machine"}
	var all []string
	for _, stop := range stops {
		all = append(all, names[stop])
	}
	return "a " + series(all, " or ")
}

// waitText says how long other clients wait for a holder that has stopped, as a clause. ownRetry
// says that the application does the retrying, so that its interval adds to the wait.
func waitText(w report.Wait, ownRetry bool) string {
	switch {
	case w.Never:
		return "the lock stays blocked until someone deletes it"
	case w.Exceeds != "":
		return "the lock can be blocked for more than " + w.Exceeds
	case w.Unknown != "":
		return "the wait is unknown: " + w.Unknown
	case w.Shortest != "":
		return "another client takes over after " + w.Shortest + " to " + w.Longest
	}

	var parts []string
	if w.Longest != "" && w.Longest != "0s" {
		parts = append(parts, w.Longest)
	}
	if w.Plus != "" {
		parts = append(parts, w.Plus)
	}
	if ownRetry {
		parts = append(parts, "your retry interval")
	}

	if len(parts) == 0 {
		return "another client takes over at once"
	}
	if w.AtMost {
		return "the wait is at most " + strings.Join(parts, " plus ")
	}
	return "the wait is up to " + strings.Join(parts, " plus ")
}

// shortenings names the settings that shorten a takeover, and their prices. A lease that is
// renewed need not cover the work.
func shortenings(all []report.Shortening, renewed bool) (sentences []string) {
	var others []string
	for _, s := range all {
		isLease := s.Price == "" // every other setting states its own price
		switch {
		case isLease && !renewed:
			sentences = append(sentences, "A lower --"+s.Option+" cuts it, but can leave less time for work and pauses.")
		case isLease:
			sentences = append(sentences, "A lower --"+s.Option+" cuts it, but can leave less time for pauses.")
		case s.To != "":
			sentences = append(sentences, s.Option+" cuts it to "+s.To+" after "+stopNames(s.After)+", but "+s.Price+".")
		default:
			others = append(others, s.Option+" ("+s.Price+")")
		}
	}
	if others != nil {
		sentences = append(sentences, "To wait less, use "+series(others, " and ")+".")
	}
	return sentences
}

// assumptions lists what the figures of a threshold summary assume. The assumptions about
// outages and failovers appear only if the summary has such a figure.
func assumptions(t *report.Tolerances) []string {
	all := []string{assumedDuration("work time", t.Work) + ", " + assumedDuration("one-way latency", t.Latency)}
	a := t.Availability
	if a == nil {
		return all
	}

	switch {
	case a.Gap == "": // it has both figures
		all = append(all, "no latency or drift in outage and failover; leases keep running")
	case a.WorstWait().Setback != "":
		all = append(all, "no latency, drift or election in the failover")
	case a.WorstWait().Longest != "": // it has only the failover time
		all = append(all, "no latency, drift, clock skew or election in the failover")
	default:
		return all
	}
	return append(all, a.Assumptions...)
}

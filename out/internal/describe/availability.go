package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// Requirements says whether the requested outage and failover time are met.
func Requirements(r *report.Report) (sentences []string) {
	for _, q := range r.Requirements {
		sentences = append(sentences, q.String())
	}
	return sentences
}

// RequirementFigures compares the lock's outage and failover times with the requested ones.
func RequirementFigures(r *report.Report) (sentences []string) {
	for _, q := range r.Requirements {
		switch {
		case q.Verdict == checker.Safe:
			sentences = append(sentences, prose.Sentence(q.Figure))
		case q.Verdict != checker.Unsafe:
			sentences = append(sentences, q.String())
		case q.Flag == "outage":
			sentences = append(sentences, prose.Sentence(q.Figure)+" Your outage lasts "+q.Value+".")
		default:
			sentences = append(sentences, prose.Sentence(q.Figure)+" You allow "+q.Value+".")
			if a := q.Availability; a != nil {
				sentences = append(sentences, strings.Join(shortenings(a.Shortenings, a.Gap == ""), " "))
			}
		}
	}
	return nonEmpty(sentences...)
}

// Outages says which outages of the store the holder survives, and what helps against those
// that cost the lock however short they are.
func Outages(a *report.Availability) (sentences []string) {
	if a.Gap != "" {
		return []string{a.OutageText()}
	}
	var survived, fatal []string
	for _, kinds := range groupBy(report.OutageKinds(), func(kind report.OutageKind) [2]string {
		if l := a.Outage(kind); l.LastSafe != "" || l.Undecided {
			return [2]string{l.FirstUnsafe}
		}
		return [2]string{"0s", a.Remedies[kind].Advice}
	}) {
		switch l := a.Outage(kinds[0]); {
		case l.Undecided:
			fatal = append(fatal, "It is undecided how long an outage may last if "+outageKinds(kinds)+".")
		case l.LastSafe == "":
			fatal = append(fatal, strings.TrimSpace("Any outage can cost the lock if "+outageKinds(kinds)+". "+a.Remedies[kinds[0]].Advice))
		default:
			survived = append(survived, "under "+l.FirstUnsafe+" if "+outageKinds(kinds))
		}
	}
	if survived != nil {
		sentences = append(sentences, "The holder keeps the lock through an outage of the store of "+series(survived, ", and ")+".")
	}
	return append(sentences, fatal...)
}

// outageKinds joins the clauses of some kinds: "calls fail or responses are lost".
func outageKinds(kinds []report.OutageKind) string {
	var clauses []string
	for _, kind := range kinds {
		clauses = append(clauses, kind.Clause())
	}
	return series(clauses, " or ")
}

// series joins items with commas, and the last one with its own separator.
func series(items []string, last string) string {
	if n := len(items) - 1; n > 0 {
		return strings.Join(items[:n], ", ") + last + items[n]
	}
	return strings.Join(items, "")
}

// groupBy collects the items that have the same key, in the order of their first.
func groupBy[T any, K comparable](items []T, key func(T) K) (groups [][]T) {
	for _, item := range items {
		if i := slices.IndexFunc(groups, func(g []T) bool { return key(g[0]) == key(item) }); i >= 0 {
			groups[i] = append(groups[i], item)
		} else {
			groups = append(groups, []T{item})
		}
	}
	return groups
}

// Takeover says how long the lock is blocked after each way in which its holder can stop. Where
// that is unknown, the safety spec still gives a lower bound.
func Takeover(t *report.Tolerances) (sentences []string) {
	a := cmp.Or(t.Availability, &report.Availability{})
	for _, w := range a.Waits {
		sentences = append(sentences, "After "+stopNames(w.After)+", "+waitText(w, a.OwnRetry)+".")
	}
	if worst := a.WorstWait(); worst.Longest == "" && !worst.Never {
		sentences = append(sentences, prose.Sentence(takeover(t.Takeover)))
	}
	return nonEmpty(append(sentences, strings.Join(nonEmpty(append(shortenings(a.Shortenings, a.Gap == ""), a.ProlongedText())...), " "))...)
}

func stopNames(stops []report.Stop) string {
	names := map[report.Stop]string{report.StopExit: "clean exit", report.StopKill: "kill", report.StopMachine: "dead machine"}
	var all []string
	for _, stop := range stops {
		all = append(all, names[stop])
	}
	return "a " + series(all, " or ")
}

func waitText(w report.Wait, ownRetry bool) string {
	var parts []string
	switch {
	case w.Never:
		return "the lock stays blocked until someone deletes it"
	case w.Unknown != "":
		return "the wait is unknown: " + w.Unknown
	case w.Shortest != "":
		return "another client takes over after " + w.Shortest + " to " + w.Longest
	case w.Longest != "0s":
		parts = append(parts, w.Longest)
	}
	if parts = nonEmpty(append(parts, w.Plus)...); ownRetry {
		parts = append(parts, "your retry interval")
	}
	if len(parts) == 0 {
		return "another client takes over at once"
	}
	return "the wait is up to " + strings.Join(parts, " plus ")
}

// shortenings names the settings that shorten a takeover, and their prices. A lease that is
// renewed need not cover the work.
func shortenings(all []report.Shortening, renewed bool) (sentences []string) {
	var others []string
	for _, s := range all {
		switch {
		case s.Price == "" && !renewed:
			sentences = append(sentences, "A lower --"+s.Option+" cuts it, but must cover work and pauses.")
		case s.Price == "":
			sentences = append(sentences, "A lower --"+s.Option+" cuts it, but must cover pauses.")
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

func assumptions(t *report.Tolerances) []string {
	all := []string{assumed("work time", t.Work) + ", " + assumed("one-way latency", t.Latency)}
	switch a := t.Availability; {
	case a == nil:
	case a.Gap == "":
		all = append(append(all, "no latency or drift in outage and failover; leases keep running"), a.Assumptions...)
	case a.WorstWait().Longest != "":
		all = append(append(all, "no latency, drift, clock skew or election in the failover"), a.Assumptions...)
	}
	return all
}

package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// FaultLimit says up to which size a fault is survived.
func FaultLimit(l report.FaultLimit) string {
	switch {
	case l.Undecided:
		return "undecided"
	case l.Sampled:
		l.Sampled = false
		return FaultLimit(l) + " (sampled: not known to be monotone)"
	case l.FirstUnsafe == "":
		return "safe up to " + l.LastSafe + ", the most that was tried"
	case l.LastSafe == "":
		return "unsafe at any length"
	}
	return "last safe " + l.LastSafe + ", first unsafe " + l.FirstUnsafe
}

// Single gives the limit for a single fault, or "" for nil. renewal may be nil.
func Single(l *report.FaultLimit, renewal *report.Renewal) string {
	switch {
	case l == nil || l.Undecided:
		return ""
	case l.FirstUnsafe == "":
		return fmt.Sprintf("With the lock's durations, even one %s of %s is safe.", l.Fault, l.LastSafe)
	}
	return prose.Sentence(fmt.Sprintf("%sone %s is unsafe from %s; check yours with --%[2]s", withLease(renewal), l.Fault, l.FirstUnsafe))
}

// MainTolerances lists the safe pause, the outage and the failover, and what they assume.
func MainTolerances(t *report.Tolerances) (facts Facts) {
	if t.Unsafe {
		facts = facts.With("UNSAFE", "without any further fault: lockcheck check "+t.Request.Command)
	}
	facts = withLimits(facts, t, "pause", "freeze")
	if t.Availability != nil {
		facts = facts.With("Outage", Outages(t.Availability)...)
	}
	return facts.With("Failover", Takeover(t)...).With("Assuming", assumptions(t)...)
}

func withLimits(facts Facts, t *report.Tolerances, faults ...string) Facts {
	for _, fault := range faults {
		var texts []string
		for _, l := range t.Limits {
			if l.Fault == fault {
				counted := ""
				if n := budget(l); n != "" {
					counted = l.Fault + "=" + n + ": "
				}
				text := duringPartition(l.Partition) + counted + FaultLimit(l)
				if !l.Partition && effectOf(t, fault).Outcome == report.Minor {
					text += ", which can " + harmFrom(t, fault)
				}
				texts = append(texts, text)
			}
		}
		facts = facts.With(prose.Capitalize(strings.ReplaceAll(fault, "-", " ")), texts...)
	}
	return facts
}

// Tolerances lists what a lock survives with its settings, and what that assumes.
func Tolerances(t *report.Tolerances) Facts {
	facts := withLimits(MainTolerances(t), t, "delay", "drift", "clock-jump")
	if l := t.WorkLimit; l != nil && len(t.Leases) > 0 {
		facts = facts.With("Work", "with "+t.Leases[0].Faults+", "+workLimit(*l, t.Request.Job))
	}
	var leases, settings []string
	for _, l := range t.Leases {
		leases = append(leases, leaseLimit(l))
	}
	for _, d := range t.Settings {
		settings = append(settings, d.Flag+" "+cmp.Or(d.Short, d.Value))
	}
	fatal := ""
	if t.HasLease {
		fatal = " (even with a lease of " + t.LongerLease + ")"
	}
	var broken []string
	for _, text := range byHarm(t, withoutLimit(t, t.Fatal), func(same []string) string { return kinds(same, "") }) {
		broken = append(broken, text+fatal)
	}
	for _, kind := range withoutLimit(t, t.NeedLongerLease) {
		broken = append(broken, byHarm(t, []string{kind}, phrase.Or)[0]+" (re-checked: SAFE with "+t.LongerLeaseFlags[kind]+")")
	}
	facts = facts.With("Lease", leases...).With("Broken by one", broken...).With("Reading job", readingText(t)).
		With("Safe with one", kinds(withoutLimit(t, t.Survived), " (the client may still lose the lock)")).With("Undecided", kinds(slices.Concat(t.Undecided, openSettings(t)), "")).
		With("Settings", strings.Join(settings, ", ")).With("Options", t.Request.Origins...)
	if c := t.Request.Config; len(c.Faults) > 0 {
		c.FaultsOff = nil
		facts = facts.With("Also allowed", Faults(&c))
	}
	return append(facts, ToleranceFix(t)...).With("Caveat", t.Request.Caveats...).With("Note", t.Notes...)
}

func readingText(t *report.Tolerances) string {
	if !readingBreaks(t) {
		return ""
	}
	return "can lose an update (--workload rmw)"
}

// withoutLimit returns those of some fault kinds that have no limit to speak for them.
func withoutLimit(t *report.Tolerances, kinds []string) (rest []string) {
	for _, kind := range kinds {
		if !slices.ContainsFunc(t.Limits, func(l report.FaultLimit) bool { return l.Fault == kind }) {
			rest = append(rest, kind)
		}
	}
	return rest
}

// budget says how many faults of its kind a limit is for, if the limit records that.
func budget(l report.FaultLimit) string {
	for fault := range strings.SplitSeq(l.Faults, ",") {
		if count, ok := strings.CutPrefix(fault, l.Fault+"="); ok {
			return count
		}
	}
	return ""
}

func duringPartition(partition bool) string {
	if partition {
		return "during a partition: "
	}
	return ""
}

func kinds(list []string, suffix string) string {
	if len(list) == 0 {
		return ""
	}
	return strings.Join(list, ", ") + suffix
}

func assumed(what string, d *report.Duration) string {
	if d == nil {
		return "no setting for " + what
	}
	return fmt.Sprintf("%s %s (--%s)", what, d.Value, d.Flag)
}

func takeover(after string) string {
	switch after {
	case "":
		return ""
	case "never":
		return "a crashed holder still blocks the others after 24h"
	case "0s":
		return "another client can take over as soon as the crash is noticed"
	}
	return "a crash just after acquiring blocks the others for " + after + " or more"
}

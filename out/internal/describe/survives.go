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

// This file answers the question of threshold in the user's words: what does my lock survive?

// HasRequirements reports whether the user asked for settings that meet something.
func HasRequirements(t *report.Tolerances) bool {
	r := t.Recommendation
	return r != nil && r.Pause+r.Delay+r.Work+r.Outage+r.MaxFailover != ""
}

// TolerancesAnswer returns the clause that opens a summary.
func TolerancesAnswer(t *report.Tolerances) string {
	switch {
	case slices.ContainsFunc(t.Request.CaveatList, func(c report.Caveat) bool { return c.Step == report.RunTimeError }):
		return "the model has a run-time error"
	case t.Unsafe && len(t.Request.Config.Faults) > 0:
		return "your settings are unsafe with " + phrase.And(checkedFaults(t.Request))
	case t.Unsafe:
		return "your settings are unsafe even if nothing fails"
	case HasRequirements(t):
		return requirementsAnswer(t.Recommendation)
	}
	for _, l := range t.Limits {
		if l.Fault == "pause" && !l.Partition && l.LastSafe != "" && !l.Undecided {
			return "your lock is safe from " + limitsText(t.Request, []report.FaultLimit{l})
		}
	}
	if safe := safeFrom(t); safe != nil {
		return "your lock is safe from " + safe[0]
	}
	return "no fault was found that your lock is safe from"
}

func requirementsAnswer(r *report.Recommendation) string {
	r = r.WithDetails()
	switch wanted := requirements(r); {
	case r.Undecided:
		return "it is undecided which settings meet " + wanted
	case r.Concession != nil:
		return concession(r)
	case r.Keep && r.Options == "":
		return "your settings meet " + wanted
	case r.Varied == nil && r.Pause+r.Delay+r.Work+r.Outage == "":
		return "your settings do not meet " + wanted
	case r.Varied == nil:
		return "no settings can be recommended for " + wanted
	case r.Options == "" || r.Conflict:
		return "no settings meet " + wanted
	case r.ModelOnly && r.Keep:
		return "in the model, your settings meet " + wanted
	case r.ModelOnly && !r.Trade:
		return "in the model, you need other settings to meet " + wanted
	case r.Keep:
		return "keep your durations: they meet " + wanted
	case r.Trade:
		return tradeCost(r)
	case r.Partition:
		return "change your settings to meet " + wanted + "; the new ones are also safe in a partition"
	default:
		return "change your settings to meet " + wanted
	}
}

// TolerancesExcept continues the answer with the harm of unsafe settings, or else with the faults
// that no lease stops. It may return "".
func TolerancesExcept(t *report.Tolerances) string {
	if t.Violated != "" {
		return wording(t.Request, t.Violated).Fails
	} else if t.Unsafe {
		return ""
	}
	kinds := unsafeKinds(t, t.Fatal)
	if !HasRequirements(t) { // recommended settings may stop the others
		kinds = unsafeKinds(t, slices.Concat(t.Fatal, t.NeedLongerLease))
	}
	names := shortNames(t.Request, slices.DeleteFunc(kinds, func(e report.FaultEffect) bool { return effectOf(t, e.Kind).Outcome == report.Minor }))
	if readingBreaks(t) {
		names = slices.Insert(names, 0, "a job that reads first")
	}
	const opening, room = "NOT safe from ", 78 - len("THRESHOLD  ")
	text := ""
	for n := len(names); n > 0 && (text == "" || len(text) > room); n-- { // name as many as fit on one line
		if text = opening + phrase.Or(names); n < len(names) {
			text = opening + phrase.And(append(names[:n:n], fmt.Sprint(len(names)-n, " more")))
		}
	}
	return text
}

func effectOf(t *report.Tolerances, kind string) report.FaultEffect {
	return report.EffectOf(cmp.Or(t.Exposure, &report.Exposure{}).Faults, kind)
}

// harmFrom says what an unsafe fault can do, after "can", or returns "" if that is not known.
func harmFrom(t *report.Tolerances, kind string) string {
	if e := effectOf(t, kind); e.Outcome == report.Breaks || e.Outcome == report.Minor {
		return wording(t.Request, cmp.Or(e.Property, t.Exposure.Property)).Harm
	}
	return ""
}

// byHarm splits some kinds of fault into those that do the same harm, and gives each group a clause.
func byHarm(t *report.Tolerances, kinds []string, name func([]string) string) (items []string) {
	for _, same := range groupBy(kinds, func(kind string) string { return harmFrom(t, kind) }) {
		if text, harm := name(same), harmFrom(t, same[0]); harm == "" {
			items = append(items, text)
		} else {
			items = append(items, text+" can "+harm)
		}
	}
	return items
}

// readingBreaks reports whether a job that reads first can lose an update in a pause that is safe
// for a blind write. Where a long pause loses data anyway, the limit speaks for both jobs.
func readingBreaks(t *report.Tolerances) bool {
	e := t.Exposure
	return e != nil && e.Reading != nil && e.Reading.Outcome == report.Breaks && effectOf(t, "pause").Outcome != report.Breaks
}

// ToleranceFix names the fix and what it leaves, if a fault or a job can break the lock.
func ToleranceFix(t *report.Tolerances) (facts Facts) {
	r, e := *t.Request, t.Exposure
	if r.Exposure = e; e == nil {
		return nil
	}
	if t.Unsafe || len(breaking(e.Faults)) > 0 {
		if facts = facts.With("Fix", joined(prose.Sentence(ShortRepair(e)), fixSize(e))); e.Fix != nil {
			facts = facts.With("Even so", leftBy(&r, true))
		}
	}
	if readingBreaks(t) && e.Reading.Flags != "" {
		facts = facts.With("Reads", lostUpdate(e.Reading))
	}
	return facts
}

// unsafeKinds returns those of some kinds that have no limit to speak for them, and the
// faults that are unsafe at any size.
func unsafeKinds(t *report.Tolerances, kinds []string) (effects []report.FaultEffect) {
	for _, l := range t.Limits {
		if !l.Partition && !l.Undecided && l.LastSafe == "" && slices.Contains(kinds, l.Fault) {
			effects = append(effects, report.FaultEffect{Kind: l.Fault})
		}
	}
	for _, kind := range withoutLimit(t, kinds) {
		effects = append(effects, report.FaultEffect{Kind: kind})
	}
	return byProminence(effects)
}

// LockText names a lock with its lease, as a sentence.
func LockText(r *report.Report) string {
	name := cmp.Or(r.Model.Title, r.Model.Name)
	if r.Renewal != nil {
		name += ", with " + LeaseText(r.Renewal)
	}
	return name + "."
}

// A List is a heading with items.
type List struct {
	Heading string
	Items   []string
}

// SafeFrom lists what the present settings survive.
func SafeFrom(t *report.Tolerances) List {
	heading := "It is safe from a single one of these, though the holder may lose the lock:"
	if len(t.Request.Config.Faults) > 0 {
		heading = "Beside " + phrase.And(checkedFaults(t.Request)) + ", it is safe from each of these:"
	}
	return List{heading, safeFrom(t)}
}

func safeFrom(t *report.Tolerances) (items []string) {
	var inPartition []string
	for _, same := range limitGroups(t, func(l report.FaultLimit) bool { return l.LastSafe != "" && !l.Undecided }) {
		if text := limitsText(t.Request, same); same[0].Partition {
			inPartition = append(inPartition, text)
		} else {
			items = append(items, text)
		}
	}
	if survived := withoutLimit(t, t.Survived); survived != nil {
		items = append(items, phrase.Or(namesOf(t.Request, survived)))
	}
	if inPartition != nil {
		items = append(items, "during a partition, only "+strings.Join(inPartition, ", or "))
	}
	return items
}

// UnsafeFrom lists what breaks the present settings.
func UnsafeFrom(t *report.Tolerances) List {
	var items []string
	for _, same := range limitGroups(t, func(l report.FaultLimit) bool { return l.LastSafe == "" && !l.Undecided }) {
		items = append(items, limitsText(t.Request, same))
	}
	advice := "A lease of " + t.LongerLease + " would be safe."
	if t.Recommendation != nil { // a second figure would compete with its lease
		advice = "A longer lease helps."
	}
	name := func(kinds []string) string { return phrase.Or(namesOf(t.Request, kinds)) }
	for _, text := range byHarm(t, withoutLimit(t, t.NeedLongerLease), name) {
		items = append(items, text+". "+advice)
	}
	var fatal []string
	for _, e := range unsafeKinds(t, withoutLimit(t, t.Fatal)) {
		fatal = append(fatal, e.Kind)
	}
	for _, text := range byHarm(t, fatal, name) {
		if t.HasLease {
			text += ", even with a lease of " + t.LongerLease
		}
		items = append(items, text)
	}
	for _, l := range t.Limits { // the others lose data, as the reader expects
		if l.LastSafe != "" && !l.Partition && effectOf(t, l.Fault).Outcome == report.Minor {
			items = append(items, "a "+faultOf(t.Request, l.Fault).Noun+" of "+l.FirstUnsafe+" can "+harmFrom(t, l.Fault))
		}
	}
	if readingBreaks(t) {
		items = append(items, "a job that reads first can lose an update (--workload rmw)")
	}
	return List{"With your settings, these can do harm:", items}
}

// limitGroups collects the selected limits that one clause can state.
func limitGroups(t *report.Tolerances, selected func(report.FaultLimit) bool) [][]report.FaultLimit {
	limits := slices.DeleteFunc(slices.Clone(t.Limits), func(l report.FaultLimit) bool { return !selected(l) })
	return groupBy(limits, func(l report.FaultLimit) report.FaultLimit {
		if l.Fault != "drift" && budget(l) == "" {
			l.Fault, l.Faults = "", ""
		}
		l.Flag, l.Command, l.Claims = "", "", report.LimitClaims{}
		return l
	})
}

// limitsText names faults that have the same limit: "a client pause or delayed message under 20s".
func limitsText(r *report.Report, same []report.FaultLimit) string {
	l := same[0]
	var names []string
	for _, each := range same {
		names = append(names, faultOf(r, each.Fault).Noun)
	}
	text := "a " + phrase.Or(names)
	if count := budget(l); count != "" && count != "1" {
		text = "up to " + count + " " + faultOf(r, l.Fault).Plural + ", each"
	}
	switch drift := l.Fault == "drift"; {
	case drift && l.LastSafe == "":
		text = "any clock drift"
	case drift && l.FirstUnsafe == "":
		text = "clocks that run fast or slow by " + l.LastSafe + ", the most tried"
	case drift:
		text = "clocks that run fast or slow by under " + l.FirstUnsafe
	case l.LastSafe == "":
		text += ", however short"
	case l.FirstUnsafe == "":
		text += " of " + l.LastSafe + ", the longest tried"
	default:
		text += " under " + l.FirstUnsafe
	}
	if l.Partition && l.LastSafe == "" {
		text = "during a partition, " + text
	}
	if l.Sampled {
		text += " (only some values were tried)"
	}
	return text
}

func namesOf(r *report.Report, kinds []string) (names []string) {
	for _, kind := range kinds {
		names = append(names, faultOf(r, kind).Name)
	}
	return names
}

// Downtime says which outage the holder survives, and how long a takeover needs.
func Downtime(t *report.Tolerances) (paragraphs []string) {
	if a := t.Availability; a != nil && a.Gap == "" {
		paragraphs = append(paragraphs, strings.Join(Outages(a), " "))
	}
	return append(paragraphs, Takeover(t)...)
}

// openSettings names the recommendation if it is undecided.
func openSettings(t *report.Tolerances) []string {
	if r := t.Recommendation; r != nil && r.Undecided {
		return []string{"which settings to use"}
	}
	return nil
}

// ToleranceConditions returns what the figures of a brief summary rest on, and what it left open.
func ToleranceConditions(t *report.Tolerances) Facts {
	open := namesOf(t.Request, t.Undecided)
	for _, l := range t.Limits {
		if l.Undecided {
			open = append(open, duringPartition(l.Partition)+faultOf(t.Request, l.Fault).Name)
		}
	}
	open = append(open, openSettings(t)...)
	r := *t.Request
	if a := t.Availability; a != nil && (a.Gap == "" || a.Longest != "") { // only a bound rests on them
		assumed := a.Assumptions
		if slices.ContainsFunc(r.Config.Durations, func(d report.Duration) bool {
			return (d.Flag == "travel" || d.Flag == "drift") && d.Value != "0s" && d.Value != "0%"
		}) { // otherwise a caveat says that of all figures
			assumed = append([]string{"no latency or drift in an outage or takeover"}, assumed...)
		}
		for _, text := range assumed {
			r.CaveatList = append(slices.Clip(r.CaveatList), report.Caveat{Kind: report.CaveatAssumed, Text: text})
		}
	}
	facts := append(Facts{}.With("Undecided", phrase.And(open)), Conditions(&r)...)
	return facts.With("Options", t.Request.Origins...).With("Note", t.Notes...)
}

// ThresholdAnswer returns the clause that opens the result for one varied duration.
func ThresholdAnswer(t *report.Threshold) string {
	flag, harm := "--"+t.Flag, "it is unsafe"
	if t.Beyond != nil && t.Beyond.Violation() != nil {
		harm = Failing(t.Beyond, t.Beyond.Violation())
	}
	decided := slices.DeleteFunc(slices.Clone(t.Stretches), func(s report.Stretch) bool { return s.Answer == "undecided" })
	switch {
	case t.Effect == report.NoEffect:
		return flag + " makes no difference under these faults"
	case t.Limit != nil || len(decided) == 0 || len(decided) < len(t.Stretches):
		return "not every value of " + flag + " is decided"
	case t.FirstUnsafe == "":
		return "safe with any " + flag + " from " + decided[0].From + " to " + decided[len(decided)-1].To
	case t.LastSafe == "":
		return "with any " + flag + " from " + decided[0].From + " to " + decided[len(decided)-1].To + ", " + harm
	case len(Flips(t)) > 1:
		return "safe only with some values of " + flag + "; with " + t.FirstUnsafe + ", " + harm
	case decided[0].Answer == "safe":
		return "safe up to " + flag + " " + t.LastSafe + "; from " + t.FirstUnsafe + ", " + harm
	}
	return "safe from " + flag + " " + t.LastSafe + " on; up to " + t.FirstUnsafe + ", " + harm
}

// Flips lists the places at which the verdict changes.
func Flips(t *report.Threshold) (flips []string) {
	for i := 1; i < len(t.Stretches); i++ {
		if a, b := t.Stretches[i-1], t.Stretches[i]; a.Answer != b.Answer {
			flips = append(flips, a.Answer+" at "+a.To+", "+b.Answer+" at "+b.From)
		}
	}
	return flips
}

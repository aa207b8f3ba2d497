package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// recommendationFacts gives the settings that meet the user's requirements and what they change, or
// says why there are none. It is empty if that is undecided, which [toleranceConditions] reports.
func recommendationFacts(t *report.Tolerances) (facts Facts) {
	r := t.Recommendation
	if r == nil || r.Undecided {
		return nil
	}
	label := "Recommended"
	if r.ModelOnly {
		label = "Suggested"
	}

	isInHeadline := headlineAnswersRequirements(t)
	unlessInHeadline := func(answer string) string {
		if isInHeadline {
			return ""
		}
		return answer
	}

	// The cases in which there are no settings to recommend.
	noSettings := r.Options == ""
	switch {
	case r.Concession != nil:
		return concessionFacts(t).WithCommands("Confirm", CheckCommand(t.Request, r.Concession.Command))
	case noSettings && r.Keep: // the lock has no lease
		return facts.With(label, keepText(t))
	case noSettings && r.Varied == nil: // there was nothing to try
		return facts.With(label, "Nothing, because "+r.Obstacle+".")
	case noSettings && isInHeadline:
		return facts.With(label, "Nothing, because "+r.Obstacle+".", r.Remedy.Advice, varied(r))
	case noSettings:
		return facts.With(label, "No setting meets "+requirements(r)+": "+r.Obstacle+".", r.Remedy.Advice, varied(r))
	case r.Conflict:
		conflict := joined(unlessInHeadline("No setting meets "+requirements(r)+"."), fastestTakeover(r))
		return facts.With("Conflict", conflict, r.Remedy.Advice, varied(r))
	}

	switch {
	case r.Keep:
		facts = facts.With(label, keepText(t)).With("Also", partitionText(r))
	case r.Trade:
		opening := joined(unlessInHeadline(prose.Sentence(tradeCost(r))), tradeText(r))
		facts = facts.With("Trade", settingLines(opening, r.Settings, partitionText(r))...)
	default:
		opening := unlessInHeadline("For " + requirements(r) + ", use:")
		closing := joined(partitionText(r), "No safety figure gets worse.")
		facts = facts.With(label, settingLines(opening, r.Settings, closing)...)
	}

	if r.ModelOnly {
		facts = facts.withUntested("This comes from the model alone, because no test runs a real client of this lock. Try it before you rely on it.")
	}
	if !r.Keep {
		facts = facts.With("Effect", figureChanges(r, workName(t.Work))...)
		facts = facts.With("Also", append(alternatives(r), r.Remedy.Advice)...)
	}
	facts = facts.With("Still at risk", remainingRisks(r)...)
	return facts.WithCommands("Confirm", CheckCommand(t.Request, r.Command))
}

// asksToSurvive reports whether the user gave a pause, delay, work time or outage that the lock
// must survive. The only other requirement is a takeover time.
func asksToSurvive(r *report.Recommendation) bool {
	return cmp.Or(r.Pause, r.Delay, r.ClockJump, r.Work, r.Outage) != ""
}

// withHeadroom names the margin that recommended settings keep: " with 20% to spare".
func withHeadroom() string { return fmt.Sprintf(" with %d%% to spare", report.HeadroomPercent) }

// alternatives names the other ways to shorten a takeover. Their figures are for the present
// settings, unlike the figures above them.
func alternatives(r *report.Recommendation) []string {
	all := slices.Clone(r.Shortenings)
	for i, s := range all {
		if s.To != "" {
			all[i].Option = "With your present settings, " + prose.Uncapitalize(s.Option)
		}
	}
	return shortenings(all, true)
}

// concession says what the user must give up to meet their requirements: the headroom or the
// safety in a partition, both of which lockcheck adds unasked.
func concession(r *report.Recommendation) string {
	var costs []string
	if r.Concession.Headroom {
		costs = append(costs, fmt.Sprintf("have less than %d%% to spare", report.HeadroomPercent))
	}
	if r.Concession.Partition {
		costs = append(costs, "are unsafe in a partition")
	}
	// The search stops at settings that it cannot improve, so others may exist.
	return "the only settings found that meet your requirements " + series(costs, " and ")
}

// concessionFacts gives the settings for a user who accepts the [concession], and says what
// happens otherwise.
func concessionFacts(t *report.Tolerances) Facts {
	r := t.Recommendation
	why := "Without this trade, " + r.Obstacle + "."
	if r.Conflict {
		why = "Without this trade, a takeover can need " + r.Availability.Longest + " with the fastest setting found."
	}
	lines := settingLines("If you accept that, use:", r.Concession.Settings, furtherCost(t), why, r.Remedy.Advice)
	return Facts{}.With("Trade", lines...)
}

// furtherCost names the faults that only the present settings survive, other than the one in the
// [concession]. It returns "" if there is none.
func furtherCost(t *report.Tolerances) string {
	c := t.Recommendation.Concession
	kinds := filter(c.NoLongerSurvived, func(kind string) bool { return kind != "partition" || !c.Partition })
	if len(kinds) == 0 {
		return ""
	}
	return "Unlike your present settings, these are not safe from " + phrase.Or(namesOf(t.Request, kinds)) + "."
}

// remainingRisks says what the recommended settings do not cover. It names the outages that can
// still cost the lock only if the user asked about availability; [outageSentences] has them otherwise.
func remainingRisks(r *report.Recommendation) (sentences []string) {
	if r.Caution != "" {
		sentences = append(sentences, prose.Sentence(r.Caution))
	}
	if !asksAboutAvailability(r) {
		return sentences
	}

	for _, group := range report.AlikeRisks(r.Risks) {
		var kinds []report.OutageKind
		for _, risk := range group {
			kinds = append(kinds, risk.Kind)
		}
		sentences = append(sentences, group[0].Text(outageKinds(kinds)))
	}
	return sentences
}

// keepText says that the present settings suffice, unless the headline does. It advises keeping them only
// if tests of a real client back the model.
func keepText(t *report.Tolerances) string {
	if isInHeadline := hasRequirements(t) && !t.Unsafe; isInHeadline {
		return ""
	}
	r := t.Recommendation
	if r.AssumedLease != "" {
		return "With a lease of " + r.AssumedLease + ", the settings meet " + requirements(r) + "."
	}
	if r.ModelOnly {
		return "Your settings already meet " + requirements(r) + "."
	}
	return "Your settings already meet " + requirements(r) + ": keep them."
}

// presentSettingsMeet begins the clause that the checked settings suffice. It calls them the
// user's only if the user gave the lease.
func presentSettingsMeet(r *report.Recommendation) string {
	if r.AssumedLease != "" {
		return "the assumed lease of " + r.AssumedLease + " meets "
	}
	return "your settings meet "
}

// tradeCost says what the user gives up for the takeover time that they require.
func tradeCost(r *report.Recommendation) string {
	takeover := "a takeover within " + r.MaxFailover
	if !r.Shorter {
		return takeover + " lowers some of your present margins"
	}

	toleratesLess := func(f report.FigureChange) bool { return f.Worse && f.Figure != "failover" }
	if r.NoLongerSurvived != nil || slices.ContainsFunc(r.Figures, toleratesLess) {
		return takeover + " needs shorter durations, which tolerate less"
	}
	return takeover + " needs shorter durations"
}

// tradeText introduces settings that give up some margin for a faster takeover.
func tradeText(r *report.Recommendation) string {
	var qualities []string
	if hasRoomForTakeover(r.Availability, r.MaxFailover) {
		qualities = append(qualities, fmt.Sprintf("leaves the takeover %d%% to spare", report.HeadroomPercent))
	}
	if asksToSurvive(r) {
		others := *r
		others.MaxFailover = "" // [tradeCost] has named it
		qualities = append(qualities, "also meets "+requirements(&others))
	}

	text := "The smallest change"
	if qualities != nil {
		text += " that " + strings.Join(qualities, " and ")
	}
	return text + " is:"
}

// hasRoomForTakeover reports whether some figures, which may be nil, meet a failover time with headroom.
func hasRoomForTakeover(figures *report.Availability, maxFailover string) bool {
	if figures == nil {
		return false
	}
	longest, err := time.ParseDuration(figures.Longest)
	required, _ := time.ParseDuration(maxFailover)
	return err == nil && longest*(100+report.HeadroomPercent) <= required*100
}

// requirements names what was asked: "a pause of 5s with 20% to spare, and a takeover within 1m".
func requirements(r *report.Recommendation) string {
	return requirementsWith(r, withHeadroom())
}

// requirementsWith names what was asked. spare follows the durations that the lock must survive,
// but not the takeover time, which gets headroom only where that fits.
func requirementsWith(r *report.Recommendation, spare string) string {
	var survive []string
	add := func(what, duration string) {
		if duration != "" {
			survive = append(survive, what+duration)
		}
	}
	add("a pause of ", r.Pause)
	add("a delay of ", r.Delay)
	add("a clock jump of ", r.ClockJump)
	add("a work time of ", r.Work)

	var parts []string
	switch faults := series(survive, " and "); {
	case faults != "" && r.Outage != "": // the outage has its own model, which has no other fault
		parts = append(parts, faults+" as well as an outage of "+r.Outage+" (each alone)"+spare)
	case r.Outage != "":
		parts = append(parts, "an outage of "+r.Outage+spare)
	case faults != "":
		parts = append(parts, faults+spare)
	}
	if r.MaxFailover != "" {
		parts = append(parts, "a takeover within "+r.MaxFailover)
	}

	switch {
	case parts != nil:
		return strings.Join(parts, ", and ")
	case r.Partition:
		return "safety in a partition"
	}
	return "safety under these faults"
}

// partitionText says that the settings are also safe in a partition, or returns "".
func partitionText(r *report.Recommendation) string {
	if !r.Partition {
		return ""
	}
	return fmt.Sprintf("They are safe in a partition, with %d%% to spare.", report.HeadroomPercent)
}

// fastestTakeover says how close any setting comes to a required takeover time that none gives.
func fastestTakeover(r *report.Recommendation) string {
	var conditions []string
	if asksToSurvive(r) {
		conditions = append(conditions, "meets your other requirements"+withHeadroom())
	}
	if r.Partition {
		conditions = append(conditions, "is safe in a partition")
	}
	fastest := "the fastest setting found"
	if conditions != nil {
		fastest += " that " + series(conditions, " and ")
	}
	return "With " + fastest + ", a takeover can need " + r.Availability.Longest + "."
}

// varied says which options the search tried, so that the user knows what else to look at.
func varied(r *report.Recommendation) string {
	text := "The search varied " + series(r.Varied, " and ")
	if r.Fixed != nil {
		text += ", but not " + phrase.Or(r.Fixed)
	}
	return text + "."
}

// settingLines returns the opening, a line such as "--ttl 45s (now 30s)" for each setting, and the closing.
func settingLines(opening string, settings []report.OptionChange, closing ...string) []string {
	lines := []string{opening}
	for _, option := range settings {
		remark := "now " + option.Before
		if option.InEffect != "" {
			remark += ", which runs as " + option.InEffect
		} else if !option.Changed() {
			remark = "as now"
		}
		if option.Note != "" {
			remark += "; " + option.Note
		}
		lines = append(lines, "--"+option.Name+" "+option.After+" ("+remark+")")
	}
	return append(lines, closing...)
}

// effectHasLimit reports whether [recommendationFacts] states a limit of the present settings. r may be nil.
func effectHasLimit(r *report.Recommendation, limit report.FaultLimit) bool {
	if r == nil {
		return false
	}
	hasNewSettings := r.Options != "" && !r.Keep && !r.Conflict && !r.Undecided && r.Concession == nil
	return hasNewSettings && slices.ContainsFunc(shownFigures(r), func(f report.FigureChange) bool {
		return f.Figure == limit.Fault && f.Partition == limit.Partition && !omitsRequiredFault(r, f)
	})
}

// shownFigures returns the figures that the user needs to judge the recommended settings.
func shownFigures(r *report.Recommendation) []report.FigureChange {
	figures := filter(r.Figures, func(f report.FigureChange) bool { return f.Worse || !omitsRequiredFault(r, f) })
	if slices.Contains(r.NoLongerSurvived, "partition") { // the last line says that nothing is safe in one
		figures = filter(figures, func(f report.FigureChange) bool { return !f.Partition })
	}
	figures = filter(figures, func(f report.FigureChange) bool { return !isUnchangedRisk(r, f) })
	if !r.Trade { // to judge a trade, the user needs every figure
		figures = filter(figures, func(f report.FigureChange) bool {
			unaskedOutage := f.Figure == "outage" && r.Outage == ""
			return f.Before != f.After && !unaskedOutage
		})
	}
	return figures
}

// isUnchangedRisk reports whether a figure stays as it is, and [remainingRisks] states it.
func isUnchangedRisk(r *report.Recommendation, f report.FigureChange) bool {
	isOfItsKind := func(risk report.OutageRisk) bool { return risk.Kind == f.Kind }
	return f.Before == f.After && asksAboutAvailability(r) && slices.ContainsFunc(r.Risks, isOfItsKind)
}

func asksAboutAvailability(r *report.Recommendation) bool {
	return r.Outage != "" || r.MaxFailover != ""
}

// figureChanges compares the recommended settings with the present ones, in lines such as
// "safe pause: under 45s (now 30s)". work is the [workName].
func figureChanges(r *report.Recommendation, work string) (lines []string) {
	for _, group := range groupBy(shownFigures(r), figureKey) {
		figure := group[0]
		remark := "now " + figureValue(figure, "", figure.Before)
		if figure.Before == figure.After {
			remark = "as now"
		} else if figure.Worse {
			remark += "; worse"
		}
		name := figureName(r, group, work)
		if slices.ContainsFunc(group, func(f report.FigureChange) bool { return omitsRequiredFault(r, f) }) {
			name += ", with no other fault"
		}
		lines = append(lines, name+": "+figureValue(figure, "under ", figure.After)+" ("+remark+")")
	}

	if r.NoLongerSurvived != nil {
		lines = append(lines, "no longer safe from: "+strings.Join(r.NoLongerSurvived, ", ")+" (worse)")
	}
	return lines
}

// omitsRequiredFault reports whether a figure is a margin that was found without a fault that the user
// requires. The two need not be safe together: a pause uses up the lease that a drift would need.
func omitsRequiredFault(r *report.Recommendation, f report.FigureChange) bool {
	switch f.Figure {
	case "work", "outage", "failover": // the work has those faults, and the others are no margins of safety
		return false
	case "pause", "freeze":
		return r.Delay+r.ClockJump != ""
	case "delay":
		return r.Pause+r.ClockJump != ""
	case "clock-jump":
		return r.Pause+r.Delay != ""
	}
	return requiresFault(r)
}

// requiresFault reports whether the user gave a pause, a delay or a clock jump. r may be nil.
func requiresFault(r *report.Recommendation) bool {
	return r != nil && r.Pause+r.Delay+r.ClockJump != ""
}

// figureKey is equal for figures that can share a line. They have the same values, and differ
// only in the kind of outage, or in the fault whose length they limit: "safe pause or delay".
func figureKey(f report.FigureChange) report.FigureChange {
	f.Kind = ""
	switch f.Figure {
	case "freeze", "delay", "clock-jump":
		f.Figure = "pause"
	}
	return f
}

// workName names the time that the figure for the work limits. A leader may work for any time, but must stop soon.
func workName(work *report.Duration) string {
	if work != nil && "--"+work.Flag == shutdownFlag {
		return "time to stop (" + shutdownFlag + ")"
	}
	return "work"
}

// figureName names some figures that have the same values.
func figureName(r *report.Recommendation, same []report.FigureChange, work string) string {
	var faults []string
	var kinds []report.OutageKind
	for _, f := range same {
		faults = append(faults, strings.ReplaceAll(f.Figure, "-", " "))
		kinds = append(kinds, f.Kind)
	}

	switch f := same[0]; {
	case f.Figure == "failover":
		return "longest takeover"
	case f.Figure == "outage":
		return "outage survived if " + outageKinds(kinds)
	case f.Figure == "work" && r.ClockJump != "":
		return "safe " + work + " with your faults"
	case f.Figure == "work" && r.Pause != "" && r.Delay != "": // this figure is for the requested faults
		return "safe " + work + " with your pause and delay"
	case f.Figure == "work" && r.Pause != "":
		return "safe " + work + " with your pause"
	case f.Figure == "work" && r.Delay != "":
		return "safe " + work + " with your delay"
	case f.Partition:
		return "safe " + series(faults, " or ") + " in a partition"
	}
	return "safe " + series(faults, " or ")
}

// figureValue formats one value of a figure. A takeover time stands as it is. Any other value is
// the first unsafe size of a fault: it follows prefix, unless any size is safe, or none.
func figureValue(f report.FigureChange, prefix, value string) string {
	switch {
	case f.Figure == "failover":
		return value
	case value == "":
		return "any"
	case value == "0s" || value == "0%":
		return "none"
	}
	return prefix + value
}

// leaseLimit gives the shortest lease that is safe with some faults. That lease has no headroom,
// so the sentence offers no flag to copy.
func leaseLimit(l report.Lease) string {
	faults := l.Faults
	if l.Partition {
		faults += " in a partition"
	}
	switch {
	case l.Undecided:
		return "The lease for " + faults + " is undecided."
	case l.Any:
		return "Even the shortest lease is safe with " + faults + "."
	case l.Value == "":
		return "No lease of up to " + l.Longest + " is safe with " + faults + "."
	}
	return "The shortest that is safe with " + faults + " is " + l.Value + ", with nothing to spare."
}

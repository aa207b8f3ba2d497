package describe

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// ConfirmLabel marks the fact whose text is a command.
const ConfirmLabel = "Confirm"

// Recommendation gives the settings that meet some requirements and what they change, or says
// why there are none. If that is undecided, the summary lists it with all else that is.
func Recommendation(r *report.Recommendation) (facts Facts) {
	if r == nil || r.Undecided {
		return nil
	}
	r = r.WithDetails()
	label := "Recommended"
	if r.ModelOnly {
		label = "Suggested"
	}
	switch {
	case r.Concession != nil:
		return concessionFacts(r)
	case r.Options == "" && r.Keep:
		return facts.With(label, keep(r))
	case r.Options == "" && r.Varied == nil:
		return facts.With(label, "Nothing, because "+r.Obstacle+".")
	case r.Options == "":
		return facts.With(label, "No setting meets "+requirements(r)+": "+r.Obstacle+".", r.Remedy.Advice, varied(r))
	case r.Conflict:
		return facts.With("Conflict", conflict(r), r.Remedy.Advice, varied(r))
	case r.Keep:
		facts = facts.With(label, keep(r), partition(r))
	case r.Trade:
		facts = facts.With("Trade", slices.Concat([]string{trade(r)}, optionChanges(r.Settings), []string{partition(r)})...)
	default:
		facts = facts.With(label, slices.Concat([]string{"For " + requirements(r) + ", use:"}, optionChanges(r.Settings),
			[]string{strings.TrimSpace(partition(r) + " No safety figure gets worse.")})...)
	}
	if r.ModelOnly {
		facts = facts.With("Untested", "This comes from the model alone, because no test runs a real client of this lock. Try it before you rely on it.")
	}
	if !r.Keep {
		facts = facts.With("Effect", FigureChanges(r)...).With("Also", append(alternatives(r), r.Remedy.Advice)...)
	}
	return facts.With("Still at risk", risks(r)...).With(ConfirmLabel, "lockcheck check "+r.Command)
}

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

// concession says which of lockcheck's own conditions the requirements rule out.
func concession(r *report.Recommendation) string {
	var costs []string
	if r.Concession.Headroom {
		costs = append(costs, fmt.Sprintf("have less than %d%% to spare", report.HeadroomPercent))
	}
	if r.Concession.Partition {
		costs = append(costs, "are unsafe in a partition")
	}
	return "only settings that " + series(costs, " and ") + " meet " + requirementsWith(r, "")
}

func concessionFacts(r *report.Recommendation) Facts {
	why := "Otherwise, " + r.Obstacle + "."
	if r.Conflict {
		why = "Otherwise, a takeover can need " + r.Availability.Longest + "."
	}
	lines := slices.Concat([]string{"If you accept that, use:"}, optionChanges(r.Concession.Settings), []string{why, r.Remedy.Advice})
	return Facts{}.With("Trade", lines...).With(ConfirmLabel, "lockcheck check "+r.Concession.Command)
}

// risks says what the settings do not cover.
func risks(r *report.Recommendation) (sentences []string) {
	if r.Caution != "" {
		sentences = append(sentences, prose.Sentence(r.Caution))
	}
	if r.Outage+r.MaxFailover == "" { // the request is about safety, and [Outages] has them
		return sentences
	}
	for _, same := range groupBy(r.Risks, func(risk report.OutageRisk) [2]string { return [2]string{risk.From, risk.Advice} }) {
		var kinds []report.OutageKind
		for _, risk := range same {
			kinds = append(kinds, risk.Kind)
		}
		sentences = append(sentences, same[0].Text(outageKinds(kinds)))
	}
	return sentences
}

func keep(r *report.Recommendation) string {
	if r.ModelOnly {
		return "Your settings already meet " + requirements(r) + "."
	}
	return "Your settings already meet " + requirements(r) + ": keep them."
}

// tradeCost says what the required takeover costs.
func tradeCost(r *report.Recommendation) string {
	worse := r.NoLongerSurvived != nil || slices.ContainsFunc(r.Figures, func(f report.FigureChange) bool { return f.Worse && f.Figure != "failover" })
	switch text := "a takeover within " + r.MaxFailover; {
	case !r.Shorter:
		return text + " lowers some of your present margins"
	case worse:
		return text + " needs shorter durations, which tolerate less"
	default:
		return text + " needs shorter durations"
	}
}

func trade(r *report.Recommendation) string {
	rest := *r
	rest.MaxFailover = ""
	text := prose.Sentence(tradeCost(r)) + " The smallest change"
	if r.Pause+r.Delay+r.Work+r.Outage != "" {
		text += " that also meets " + requirements(&rest)
	}
	return text + " is:"
}

// requirements names what was asked: "a pause of 5s with 20% to spare, and a takeover within 1m".
func requirements(r *report.Recommendation) string {
	return requirementsWith(r, fmt.Sprintf(" with %d%% to spare", report.HeadroomPercent))
}

func requirementsWith(r *report.Recommendation, spare string) string {
	var wanted []string
	for _, w := range [][2]string{{"a pause of ", r.Pause}, {"a delay of ", r.Delay}, {"work that takes ", r.Work}, {"an outage of ", r.Outage}} {
		if w[1] != "" {
			wanted = append(wanted, w[0]+w[1])
		}
	}
	switch {
	case wanted == nil && r.MaxFailover == "" && r.Partition:
		return "safety in a partition"
	case wanted == nil && r.MaxFailover == "":
		return "safety under these faults"
	case wanted == nil:
		return "a takeover within " + r.MaxFailover
	case r.MaxFailover == "":
		return series(wanted, " and ") + spare
	}
	return series(wanted, " and ") + spare + ", and a takeover within " + r.MaxFailover
}

func partition(r *report.Recommendation) string {
	if !r.Partition {
		return ""
	}
	return fmt.Sprintf("They are safe in a partition, with %d%% to spare.", report.HeadroomPercent)
}

func conflict(r *report.Recommendation) string {
	var conditions []string
	if r.Pause+r.Delay+r.Work+r.Outage != "" {
		conditions = append(conditions, "meets the rest")
	}
	if r.Partition {
		conditions = append(conditions, "is safe in a partition")
	}
	fastest := "the fastest"
	if conditions != nil {
		fastest += " that " + series(conditions, " and ")
	}
	return "No setting meets " + requirements(r) + ". With " + fastest + ", a takeover can need " + r.Availability.Longest + "."
}

// varied says which options the search tried, so that the user knows what else to look at.
func varied(r *report.Recommendation) string {
	text := "The search varied " + series(r.Varied, " and ")
	if r.Fixed != nil {
		text += ", but not " + phrase.Or(r.Fixed)
	}
	return text + "."
}

func optionChanges(settings []report.OptionChange) (lines []string) {
	for _, o := range settings {
		remark := "now " + o.Before
		if o.InEffect != "" {
			remark += ", which runs as " + o.InEffect
		} else if !o.Changed() {
			remark = "as now"
		}
		if o.Note != "" {
			remark += "; " + o.Note
		}
		lines = append(lines, "--"+o.Name+" "+o.After+" ("+remark+")")
	}
	return lines
}

// FigureChanges gives each figure with the present settings and with the recommended ones. Unless
// they are a trade, it leaves out those that stay, and outages that nobody asked about.
func FigureChanges(r *report.Recommendation) (lines []string) {
	figures := slices.DeleteFunc(slices.Clone(r.Figures), func(f report.FigureChange) bool {
		return !r.Trade && (f.Before == f.After || f.Figure == "outage" && r.Outage == "")
	})
	for _, same := range groupBy(figures, func(f report.FigureChange) report.FigureChange {
		f.Kind = ""
		if slices.Contains([]string{"freeze", "delay", "clock-jump"}, f.Figure) {
			f.Figure = "pause"
		}
		return f
	}) {
		f := same[0]
		remark := "now " + limit(f, "", f.Before)
		if f.Before == f.After {
			remark = "as now"
		} else if f.Worse {
			remark += "; worse"
		}
		lines = append(lines, figureName(r, same)+": "+limit(f, "under ", f.After)+" ("+remark+")")
	}
	if r.NoLongerSurvived != nil {
		lines = append(lines, "no longer safe from: "+strings.Join(r.NoLongerSurvived, ", ")+" (worse)")
	}
	return lines
}

// figureName names some figures that have the same values.
func figureName(r *report.Recommendation, same []report.FigureChange) string {
	var faults []string
	var kinds []report.OutageKind
	for _, f := range same {
		faults, kinds = append(faults, strings.ReplaceAll(f.Figure, "-", " ")), append(kinds, f.Kind)
	}
	switch f := same[0]; {
	case f.Figure == "failover":
		return "longest takeover"
	case f.Figure == "outage":
		return "outage survived if " + outageKinds(kinds)
	case f.Figure == "work" && r.Pause != "" && r.Delay != "": // this figure is for the requested faults
		return "safe work with your pause and delay"
	case f.Figure == "work" && r.Pause != "":
		return "safe work with your pause"
	case f.Figure == "work" && r.Delay != "":
		return "safe work with your delay"
	case f.Partition:
		return "safe " + series(faults, " or ") + " in a partition"
	}
	return "safe " + series(faults, " or ")
}

func limit(f report.FigureChange, under, value string) string {
	switch {
	case f.Figure == "failover":
		return value
	case value == "":
		return "any"
	case value == "0s" || value == "0%":
		return "none"
	}
	return under + value
}

// leaseLimit gives the exact lease that some faults need. It is no advice, so it has no flag.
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

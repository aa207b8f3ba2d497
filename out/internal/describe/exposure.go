package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

func byProminence(effects []report.FaultEffect) []report.FaultEffect {
	return slices.SortedStableFunc(slices.Values(effects), func(a, b report.FaultEffect) int { return words.CompareProminence(a.Kind, b.Kind) })
}

// breaking returns the faults that break the lock. It omits a suspended VM if it counts as a pause does.
func breaking(effects []report.FaultEffect) []report.FaultEffect {
	pause := report.EffectOf(effects, "pause")
	return slices.DeleteFunc(byProminence(report.WithOutcome(effects, report.Breaks)), func(e report.FaultEffect) bool {
		return e.Kind == "freeze" && pause.Outcome == report.Breaks && e.From == pause.From
	})
}

// harmOf says what some faults that break the lock can do, after "can".
func harmOf(r *report.Report, effects []report.FaultEffect) string {
	var harms []string
	data := true
	for _, e := range effects {
		property := cmp.Or(e.Property, r.Exposure.Property)
		harms, data = appendNew(harms, wording(r, property).Harm), data && words.LosesData(property)
	}
	if len(harms) > 1 && data {
		return "lose data"
	}
	return cmp.Or(phrase.Or(harms), wording(r, r.Exposure.Property).Harm)
}

// ownFaults names the faults of the check itself, apart from one kind, or returns "".
func ownFaults(r *report.Report, except string) string {
	own := slices.DeleteFunc(slices.Clone(r.Config.Faults), func(f report.Fault) bool {
		return f.Kind == except || report.EffectOf(r.Exposure.Faults, f.Kind).Outcome != ""
	})
	switch {
	case len(own) == 0:
		return ""
	case len(own) == 1 && slices.Contains([]string{"pause", "delay", "partition", "crash"}, own[0].Kind):
		return "your " + own[0].Kind
	}
	return "your faults"
}

// Except continues the [Answer] of a SAFE with the worst harm that it must not be taken to cover,
// and counts the other risks. It returns "" if no fault or job is known to break the lock.
func Except(r *report.Report) (clause string, more int) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe || len(breaking(e.Faults)) == 0 && (e.Reading == nil || e.Reading.Outcome != report.Breaks) {
		return "", 0
	}
	_, risks := Exposed(r, 0)
	return "outside this check, " + risks[0].Text, len(risks) - 1
}

func shortNames(r *report.Report, effects []report.FaultEffect) (names []string) {
	for _, f := range effects {
		switch w := faultOf(r, f.Kind); {
		case f.From == "":
			names = append(names, w.Short)
		case f.Kind == "delay":
			names = append(names, "a long delay")
		default:
			names = append(names, "a long "+w.Noun)
		}
	}
	return names
}

// A Risk is a harm that a SAFE does not cover, as a clause, with the flags that show it.
type Risk struct{ Text, Flags string }

func (r Risk) String() string {
	if r.Flags == "" {
		return r.Text
	}
	return r.Text + " (" + r.Flags + ")"
}

// blindJob is the condition of a claim that is not known to hold for a job that reads.
const blindJob = "the job writes without reading"

// lostUpdate says that a job which reads is not safe, and what to add. It fits on one line.
func lostUpdate(job *report.ReadingJob) string {
	if job.Flags == "" {
		return "A job that reads first can lose an update (--workload rmw)."
	}
	return "A job that reads first can lose an update. Fence its reads (" + job.Flags + ")."
}

// Exposed says what the jobs and the faults do that a SAFE left out, the worst harm first. To save
// rows, up to fold of the last faults share one. The two likeliest keep theirs.
func Exposed(r *report.Report, fold int) (heading string, risks []Risk) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe {
		return "", nil
	}
	if e.Reading != nil && e.Reading.Outcome == report.Breaks {
		risks = append(risks, Risk{"a job that reads first can lose an update", e.Reading.ShownBy})
	}
	broken := breaking(e.Faults)
	harmful := slices.Concat(broken, report.WithOutcome(e.Faults, report.Minor))
	shown := max(len(harmful)-fold, 2)
	if shown >= len(harmful)-1 {
		shown = len(harmful)
	}
	for _, f := range harmful[:shown] {
		name := faultOf(r, f.Kind).Short
		if f.From != "" {
			name += " of " + f.From
		}
		if f.Combined {
			name += ", with " + cmp.Or(ownFaults(r, f.Kind), "your faults") + ","
		}
		risks = append(risks, Risk{name + " can " + wording(r, cmp.Or(f.Property, e.Property)).Harm, f.Flags})
	}
	if more := len(harmful) - shown; more > 0 {
		risks = append(risks, Risk{prose.Plural(more, "more fault") + " can do harm", "--brief=false"})
	}
	if e.BothAct != nil {
		risks = append(risks, Risk{"two clients can still both act as holder", e.BothAct.Flags})
	}
	open := report.WithOutcome(e.Faults, report.NotDecided)
	reads := slices.ContainsFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return q.Name == "no-lost-update" })
	switch {
	case len(broken)+len(open) > 0 || e.Size != "" || len(e.Faults) == len(report.WithOutcome(e.Faults, report.NotModelled)):
	case r.CaveatList.HidesRuns():
		heading = "The model may miss a violation, so resolve its warning first."
	case !reads && e.Reading != nil && e.Reading.Outcome == report.Harmless: // it was tried under the check's faults only
		heading = "No other single fault can " + harmOf(r, nil) + " if " + blindJob + "."
	default:
		heading = "No other single fault in the model can " + harmOf(r, nil) + "."
	}
	if risks != nil {
		heading = strings.TrimSpace(heading + " But outside this check:")
	}
	return heading, risks
}

// Open says what the budget of the advice left undecided, and at which size the advice was found.
func Open(r *report.Report) Facts {
	e := cmp.Or(r.Exposure, &report.Exposure{})
	var topics []string
	command := "explain"
	showsFix := r.Result == nil || r.Result.Verdict != checker.Safe
	switch faults := report.WithOutcome(e.Faults, report.NotDecided); {
	case showsFix && e.FixUndecided:
		topics = append(topics, "whether "+e.Untried+" repairs it")
	case showsFix && e.Fix != nil && slices.ContainsFunc(e.Fix.Faults, func(f report.FaultEffect) bool {
		return f.Outcome == report.NotDecided && !slices.Contains(e.Fix.NotFor, f.Kind)
	}):
		topics = append(topics, "what the fix leaves")
	case len(faults) > 0:
		topics = append(topics, prose.Plural(len(faults), "other fault"))
	case e.Reading != nil && e.Reading.Outcome == report.NotDecided:
		topics = append(topics, "a job that reads")
	}
	open := func(l *report.FaultLimit) bool { return l != nil && l.Undecided }
	if open(r.Work) || open(r.Single) || r.Single == nil && r.Margin != nil && r.Margin.Limit != "" {
		if topics = append(topics, "a time limit"); len(topics) == 1 {
			command = "threshold"
		}
	}
	var facts Facts
	if topics != nil {
		facts = facts.With("Undecided", strings.Join(topics, ", and ")+"; run `lockcheck "+command+"`")
	}
	if e.Size != "" && (e.Fix != nil || e.Faults != nil || r.Remedies != nil || r.Single != nil || r.Bounded != nil) {
		facts = facts.With("Advice", "checked only with "+e.Size)
	}
	return facts
}

// Unmodelled names the faults about which a SAFE can say nothing, or returns "".
func Unmodelled(r *report.Report) string {
	if r.Exposure == nil || r.Result.Verdict != checker.Safe {
		return ""
	}
	absent := report.WithOutcome(r.Exposure.Faults, report.NotModelled)
	ofStore := slices.DeleteFunc(words.Faults(""), func(f words.Fault) bool { return !f.OfStore })
	others := slices.DeleteFunc(slices.Clone(absent), func(e report.FaultEffect) bool { return words.FaultOf("", e.Kind).OfStore })
	names := shortNames(r, absent)
	if len(absent)-len(others) == len(ofStore) {
		names = append(shortNames(r, others), "failures of "+words.Store(r.Backend))
	}
	if names == nil {
		return ""
	}
	return "the model lacks " + phrase.And(names)
}

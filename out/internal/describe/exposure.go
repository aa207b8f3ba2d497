package describe

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// byProminence returns a sorted copy of effects, in which the faults that matter most come first.
func byProminence(effects []report.FaultEffect) []report.FaultEffect {
	return slices.SortedStableFunc(slices.Values(effects), func(a, b report.FaultEffect) int {
		return words.CompareProminence(a.Kind, b.Kind)
	})
}

// kindsOf returns the fault kind of each effect.
func kindsOf(effects []report.FaultEffect) (kinds []string) {
	for _, effect := range effects {
		kinds = append(kinds, effect.Kind)
	}
	return kinds
}

// breaking returns the faults that break the lock, the most prominent first. It omits a suspended
// VM ("freeze") if a pause of the same length breaks the lock too, because that is no further risk.
func breaking(effects []report.FaultEffect) []report.FaultEffect {
	broken := byProminence(report.WithOutcome(effects, report.Breaks))
	pause := report.EffectOf(effects, "pause")
	if pause.Outcome != report.Breaks {
		return broken
	}
	return slices.DeleteFunc(broken, func(e report.FaultEffect) bool { return e.Kind == "freeze" && e.From == pause.From })
}

// losesUpdate reports whether a job that reads first is known to be unsafe. job may be nil.
func losesUpdate(job *report.ReadingJob) bool { return job != nil && job.Outcome == report.Breaks }

// harmOf says what some faults that break the lock can do, as a phrase that follows "can". Several
// ways to lose data are summed up. Without faults, it gives the harm of the most severe property.
func harmOf(r *report.Report, effects []report.FaultEffect) string {
	var properties, harms []string
	for _, effect := range effects {
		property := cmp.Or(effect.Property, r.Exposure.Property)
		properties = append(properties, property)
		harms = appendNew(harms, wording(r, property).Harm)
	}

	if len(harms) > 1 && every(properties, words.LosesData) {
		return "lose data"
	}
	return cmp.Or(phrase.Or(harms), wording(r, r.Exposure.Property).Harm)
}

// accompanyingFaults names the faults of the user's check that a further kind of fault needs
// to break the lock: "your pause", or "your faults".
func accompanyingFaults(r *report.Report, further string) string {
	own := filter(r.Config.Faults, func(f report.Fault) bool {
		listedSeparately := report.EffectOf(r.Exposure.Faults, f.Kind).Outcome != ""
		return f.Kind != further && !listedSeparately
	})

	plainNouns := []string{"pause", "delay", "partition", "crash"} // unlike "loss", these read well after "your"
	if len(own) == 1 && slices.Contains(plainNouns, own[0].Kind) {
		return "your " + own[0].Kind
	}
	return "your faults"
}

// worstRisk continues the [Answer] of a SAFE with the worst harm that it must not be taken to cover,
// and counts the other risks. It returns "" if no fault or job is known to break the lock.
func worstRisk(r *report.Report) (clause string, more int) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe {
		return "", 0
	}
	faultBreaks := len(breaking(e.Faults)) > 0 || e.FurtherPause != nil && e.FurtherPause.Outcome == report.Breaks
	jobBreaks := losesUpdate(e.Reading) || crossesResources(e)
	if !faultBreaks && !jobBreaks && !extraClientBreaks(e) {
		return "", 0
	}

	_, risks := risksOutside(r)
	return "outside this check, " + risks[0].Text, len(risks) - 1
}

// shortNames names faults in a few words each. A fault that does harm only from some length
// is called "long", so that the text does not claim that every such fault does.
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
type Risk struct {
	Text, Flags string
	isFault     bool   // it is that of one further fault
	cause, harm string // of a fault: the parts of Text before and after "can"
}

// faultRisk returns the risk of one further fault. aside is what it needs beside itself, or "".
func faultRisk(name, aside, harm, flags string) Risk {
	risk := Risk{Text: name + " can " + harm, Flags: flags, isFault: true, cause: name, harm: harm}
	if aside != "" {
		risk.cause = name + ", " + aside
		risk.Text = risk.cause + ", can " + harm
	}
	return risk
}

func (r Risk) String() string {
	if r.Flags == "" {
		return r.Text
	}
	return r.Text + " (" + r.Flags + ")"
}

// happensTwice ends a clause about two holders with what that means for work that storage cannot reject.
const happensTwice = ": a payment or email can happen twice"

// blindJob is the condition of a claim that is not known to hold for a job that reads.
const blindJob = "the job writes without reading"

// readingRisk says, as a clause, that a job which reads is not safe. If its writes are fenced it
// names the read as the cause, or it would seem to contradict the advice to fence.
func readingRisk(job *report.ReadingJob) string {
	if job.UnfencedRead {
		return "an unfenced read can cause a lost update"
	}
	return "a job that reads first can lose an update"
}

// lostUpdate says that a job which reads is not safe, and what to add. It fits on one line.
func lostUpdate(job *report.ReadingJob) string {
	if job.Flags == "" {
		return "A job that reads first can lose an update (--workload rmw)."
	}
	return "A job that reads first can lose an update. " + fenceReads(job)
}

func fenceReads(job *report.ReadingJob) string { return "Fence the job's reads (" + job.Flags + ")." }

// risksOutside lists the risks from the jobs and faults that a SAFE left out, the worst first, with a
// heading.
func risksOutside(r *report.Report) (heading string, risks []Risk) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe {
		return "", nil
	}

	if losesUpdate(e.Reading) {
		risks = append(risks, Risk{Text: readingRisk(e.Reading), Flags: e.Reading.ShownBy})
	}
	if extraClientBreaks(e) { // it needs no further fault, so it comes before those
		risks = append(risks, extraClientRisk(r))
	}
	if crossesResources(e) {
		risks = append(risks, crossResourceRisk(e))
	}
	risks = append(risks, faultRisks(r)...)
	if e.ExtraClient != nil && !extraClientBreaks(e) {
		risks = append(risks, extraClientRisk(r))
	}
	if e.BothActWithoutFault {
		risks = append(risks, Risk{Text: "two clients can act as holder without any fault" + happensTwice, Flags: e.BothAct.Flags})
	} else if e.BothAct != nil {
		risks = append(risks, Risk{Text: "two clients can still both act as holder" + happensTwice, Flags: e.BothAct.Flags})
	}

	heading = noOtherFault(r)
	if risks != nil {
		heading = joined(heading, "But outside this check:")
	}
	return heading, risks
}

// extraClientBreaks reports whether one more client is known to cause the most severe harm.
func extraClientBreaks(e *report.Exposure) bool {
	return e.ExtraClient != nil && e.ExtraClient.Outcome == report.Breaks
}

// extraClientRisk names the harm that one more client is known to cause.
func extraClientRisk(r *report.Report) Risk {
	effect := r.Exposure.ExtraClient
	return Risk{Text: "one more client can " + wording(r, effect.Property).Harm, Flags: effect.Flags}
}

// faultRisks returns a risk for each fault outside the check that does harm.
func faultRisks(r *report.Report) (risks []Risk) {
	e := r.Exposure
	broken := breaking(e.Faults)
	if isTimedSafe(r) { // it names every fault
		broken = byProminence(report.WithOutcome(e.Faults, report.Breaks))
	}
	if e.FurtherPause != nil { // it is the likeliest fault of all
		risks = append(risks, furtherPauseRisk(r))
	}
	harmful := slices.Concat(broken, report.WithOutcome(e.Faults, report.Minor))
	for _, fault := range harmful {
		name := faultOf(r, fault.Kind).Short
		if fault.From != "" {
			name = faultOf(r, fault.Kind).WithSize(fault.From)
		}
		aside := ""
		if fault.Combined {
			aside = "with " + accompanyingFaults(r, fault.Kind)
		}
		harm := wording(r, cmp.Or(fault.Property, e.Property)).Harm
		risks = append(risks, faultRisk(name, aside, harm, fault.Flags))
	}
	return risks
}

// furtherPauseRisk names the harm that one more pause than the check allows is known to cause.
func furtherPauseRisk(r *report.Report) Risk {
	name := "one more pause"
	isSinglePause := func(f report.Fault) bool { return f.Kind == "pause" && f.Budget != nil && *f.Budget == 1 }
	if slices.ContainsFunc(r.Config.Faults, isSinglePause) {
		name = "a second pause"
	}
	effect := r.Exposure.FurtherPause
	return faultRisk(name, "", wording(r, effect.Property).Harm, effect.Flags)
}

// noOtherFault says that no single fault outside a SAFE check breaks the lock. It returns "" unless
// the model has such faults, and searches of the requested size have ruled out each.
func noOtherFault(r *report.Report) string {
	e := r.Exposure
	count := func(outcome report.Outcome) int { return len(report.WithOutcome(e.Faults, outcome)) }
	someMayBreak := count(report.Breaks) > 0 || count(report.NotDecided) > 0 || e.FurtherPause != nil
	noneModelled := count(report.NotModelled) == len(e.Faults)
	checkedSmaller := e.Size != ""
	if someMayBreak || noneModelled || checkedSmaller {
		return ""
	}
	if r.CaveatList.HidesRuns() {
		return "The model may miss a violation, so resolve its warning first."
	}

	// A job that reads was tried only under the check's own faults. If it passed, no risk
	// mentions it, so this claim about other faults must exclude it.
	ownJobReads := slices.ContainsFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return q.Name == "no-lost-update" })
	readingPassed := e.Reading != nil && e.Reading.Outcome == report.Harmless
	if readingPassed && !ownJobReads {
		return "No other single fault in the model can " + harmOf(r, nil) + " if " + blindJob + "."
	}
	return "No other single fault in the model can " + harmOf(r, nil) + "."
}

// undecidedFacts says what the advice left undecided when its budget ran out, and which command decides
// that. It also says if the advice was found on a smaller check than the user asked for.
func undecidedFacts(r *report.Report) (facts Facts) {
	e := cmp.Or(r.Exposure, &report.Exposure{})

	timeLimit := undecidedTimeLimit(r)
	topic := undecidedAdvice(r, e)
	switch {
	case topic != "" && r.GoModel:
		var kinds []string
		for _, effect := range report.WithOutcome(e.Faults, report.NotDecided) {
			kinds = append(kinds, effect.Kind)
		}
		facts = facts.With("Undecided", topic+"; add "+phrase.Or(kinds)+" to verify.Faults")
	case topic != "" && timeLimit != "":
		facts = undecided(r, topic+", and "+timeLimit, "explain", r.ExplainCommand)
	case topic != "":
		facts = undecided(r, topic, "explain", r.ExplainCommand)
	case timeLimit != "":
		facts = undecided(r, timeLimit, "threshold", r.ThresholdCommand)
	}

	if order := e.CrossResource; order != nil && order.Outcome == report.NotDecided {
		facts = facts.With("Undecided", "the order of writes to different resources; use "+order.Flags)
	}

	if topics := adviceTopics(r, e); topics != nil && e.Size != "" {
		facts = facts.With("Advice", phrase.And(topics)+" were checked only with "+e.Size)
	}
	return facts
}

// undecided names an open question, and the command that takes it up if its arguments are known.
func undecided(r *report.Report, topic, command, arguments string) Facts {
	facts := Facts{}.With("Undecided", topic)
	if arguments == "" {
		return facts
	}
	return facts.WithCommands("Decide", "lockcheck "+command+" "+Spell(r, arguments))
}

// adviceTopics names what the further searches of a result have tried.
func adviceTopics(r *report.Report, e *report.Exposure) (topics []string) {
	hasSmallLimit := r.Result != nil && followsCheck(r.Result) && (r.Margin != nil || r.Work != nil)
	if r.Single != nil || r.Bounded != nil || e.Enough != nil || hasSmallLimit {
		topics = append(topics, "durations")
	}
	if e.Fix != nil {
		topics = append(topics, "repairs")
	}
	if e.Faults != nil {
		topics = append(topics, "other faults")
	}
	return topics
}

// undecidedAdvice names the most important undecided question about repairs, faults and jobs, or returns "".
func undecidedAdvice(r *report.Report, e *report.Exposure) string {
	showsFix := r.Result == nil || r.Result.Verdict != checker.Safe
	faults := byProminence(e.UndecidedFaults(false))
	switch {
	case showsFix && e.FixUndecided:
		return "whether " + e.Untried + " repairs it"
	case showsFix && e.Fix != nil && e.Fix.RestUndecided:
		return "whether the fix leaves another violation, which Verify does not check"
	case showsFix && len(e.UndecidedFaults(true)) > 0:
		return "whether the fix withstands " + phrase.Or(shortNames(r, byProminence(e.UndecidedFaults(true))))
	case len(faults) > 0:
		return "the effect of " + phrase.Or(shortNames(r, faults))
	case e.Reading != nil && e.Reading.Outcome == report.NotDecided:
		return "a job that reads"
	}
	return ""
}

// undecidedTimeLimit names the question of a search for the longest safe fault or work that ended early, or returns "".
func undecidedTimeLimit(r *report.Report) string {
	if r.Config.Timing != "bounded" { // its text has no such limit
		return ""
	}
	faultIsOpen := r.Margin != nil && r.Margin.Limit != ""
	if r.Single != nil { // the limit for a single fault takes the place of the margin
		faultIsOpen = r.Single.Undecided
	}
	switch {
	case faultIsOpen:
		return "up to which duration the lock is safe"
	case r.Work != nil && r.Work.Undecided: // the result may give the fault's limit
		return "how long the work may take"
	}
	return ""
}

// unmodelledFaults names the faults that the model lacks, about which a SAFE says nothing, or returns "".
func unmodelledFaults(f form, r *report.Report) string {
	if r.Exposure == nil || r.Result.Verdict != checker.Safe {
		return ""
	}
	absent := report.WithOutcome(r.Exposure.Faults, report.NotModelled)
	if len(absent) == 0 {
		return ""
	}
	names := pluralNames(r, absent)

	// If the model lacks every fault of the lock's store, one phrase stands for them all.
	storeFaults := filter(words.Faults(""), func(fault words.Fault) bool { return fault.OfStore })
	absentElsewhere := filter(absent, func(e report.FaultEffect) bool { return !words.FaultOf("", e.Kind).OfStore })
	if len(absent)-len(absentElsewhere) == len(storeFaults) {
		names = append(pluralNames(r, absentElsewhere), "failures of "+words.Store(r.Backend))
	}
	return f.leftOut(names)
}

func pluralNames(r *report.Report, effects []report.FaultEffect) (names []string) {
	for _, effect := range effects {
		names = append(names, faultOf(r, effect.Kind).Plural)
	}
	return names
}

package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// This file words the headline and the sentences of an [Answer].

// headlineClause returns the clause of a [Headline]: what can go wrong, or from what the lock is safe.
func headlineClause(r *report.Report) string {
	res := r.Result
	switch q := r.Violation(); {
	case q != nil:
		return Failing(r, q)
	case res.Verdict == checker.Safe:
		return safeScope(r)
	case res.HasGap():
		return report.GapText(res.Gaps)
	case res.Verdict == checker.Unsafe:
		return "a property is violated"
	case r.Run != nil:
		return "this run violates nothing, which says nothing about other runs"
	case r.Walks != nil:
		return "random runs found no violation, which proves nothing"
	case lacksOnlyLiveness(res):
		return "safety is proved for any number of clients, but whether it can get stuck is not decided"
	case res.Proof != nil:
		return "neither proved nor refuted for any number of clients"
	case onlyUnreached(res):
		return "no violation, but a required situation never occurs"
	}
	return "no violation so far, but the check could not finish"
}

// leadCause is the [Cause] of the violation that a result shows. If that needs no fault although
// its run has one, it says so, because the reader would blame that fault.
func leadCause(r *report.Report) string {
	shown := r.Violation()
	if !r.Faultless.Violated || r.Faultless.Property != shown.Name {
		return joined(withDrift(r, Cause(r, shown)), onlyIf(r))
	}

	faultless := "This happens without any fault" + Setting(r, " (--faults none)", "")
	if cmp.Or(r.FaultlessRun, r).IgnoredTimers {
		faultless += " if the model's timers may fire at any time"
	}
	faultless = withDrift(r, faultless)
	if !shown.IsShortest() {
		return faultless + ", but the run below has one."
	}
	return faultless + ", but the shortest run has one."
}

// withDrift adds a timed check's clock drift to the cause of its violation. Drift is no fault, so no step of the run shows it.
func withDrift(r *report.Report, cause string) string {
	drifts := func(d report.Duration) bool { return d.Flag == "drift" && d.Value != "0%" && !d.Unused }
	i := slices.IndexFunc(r.Config.Durations, drifts)
	isAboutSafety := cause != "" && requirementOf(r, r.Violation().Name) == nil // an outage and a takeover have no drift
	if i < 0 || r.Config.Timing != "bounded" || !isAboutSafety {
		return cause
	}
	return "With a clock drift of " + r.Config.Durations[i].Value + ", " + prose.Uncapitalize(cause)
}

// onlyIf gives the condition of an UNSAFE as a sentence. It returns "" if there is none, or if the cause
// already says that each fault lasts.
func onlyIf(r *report.Report) string {
	if r.OnlyIf == "" || allFaultsLast(r, r.Violation().Trace) {
		return ""
	}
	return "That happens only if " + r.OnlyIf + "."
}

// allFaultsLast reports whether a trace has faults, and each is a [lastingFault].
func allFaultsLast(r *report.Report, trace *checker.Trace) (hasFault bool) {
	if trace == nil {
		return false
	}
	for i, step := range trace.Steps {
		if step.Fault == "" {
			continue
		}
		if lastingFault(r, trace, i) == "" {
			return false
		}
		hasFault = true
	}
	return hasFault
}

// faultlessHarm names a harm that needs no fault, if a result shows another one. Otherwise it returns "".
func faultlessHarm(r *report.Report) string {
	if !r.Faultless.Violated || r.Faultless.Property == r.Violation().Name {
		return ""
	}
	if flaw := r.FurtherFlaw(r.Faultless.Property); flaw != nil { // it says which faults it takes
		return ""
	}
	harm := prose.OneLine(wording(r, r.Faultless.Property).Fails)
	return "Even without a fault, " + harm + Setting(r, " (--faults none)", `; see verify.Faults("none")`) + "."
}

// wording returns the phrases that describe a property. A user's model may give a standard name
// another meaning, so its phrases come from its own annotations.
func wording(r *report.Report, property string) words.Property {
	if isObserversAssertion(r, property) {
		return words.UnlockedWrite()
	}
	if isStartersRelease(r, property) {
		return words.IdleRelease()
	}
	standard, ok := words.PropertyOf(r.Model.File, property)
	isFairGoal := r.GoModel && r.Config.Fair && r.Meanings[property].Says != standard.Holds
	if ok && (r.Library || r.GoModel) && !isFairGoal { // a Go model has no annotations, so it speaks through names
		return standard
	}

	meaning := r.Meanings[property]
	undescribed := r.GoModel && meaning.Says == ""
	if meaning.Expression || undescribed { // source code does not fit into a sentence
		meaning.Says = "the property " + property + " holds"
	}
	return words.Property{
		Holds: meaning.Says,
		Fails: cmp.Or(meaning.Broken, property+" is violated"),
		Harm:  "violate " + property,
	}
}

// Failing says what a violation means, as a clause.
func Failing(r *report.Report, q *checker.PropertyResult) string {
	if required := requirementOf(r, q.Name); required != nil {
		return "for availability: " + missedRequirement(*required)
	}

	switch {
	case q.Kind == "deadlock":
		return "a run can reach a state that it cannot leave " + scene.Unaided
	case q.Kind == "run-time":
		return "the model has a run-time error"
	case q.Trace != nil && q.Trace.Why.Failure != nil && !report.WritesWithoutLock(*q) && !isStartersRelease(r, q.Name):
		return "the model's assertion fails: " + q.Name
	}
	return prose.OneLine(wording(r, q.Name).Fails)
}

// missesRequirement reports whether the violation that a report shows is one of availability. Its
// [Answer] then continues the verdict without a colon: "UNSAFE for availability".
func missesRequirement(r *report.Report) bool {
	return r.Violation() != nil && requirementOf(r, r.Violation().Name) != nil
}

// requirementOf returns the --outage or --max-failover requirement that a property decides, or nil.
func requirementOf(r *report.Report, property string) *report.Requirement {
	for i := range r.Requirements {
		if r.Requirements[i].Property == property {
			return &r.Requirements[i]
		}
	}
	return nil
}

// missedRequirement says what can happen to a lock that misses a requirement, as a clause.
func missedRequirement(q report.Requirement) string {
	if q.Flag == "outage" {
		return "the holder can lose the lock in an outage of " + q.Value
	}
	if q.Availability != nil && q.Availability.WorstWait().OfOtherClient {
		return "a client's crash can block the lock for more than " + q.Value
	}
	return "taking over from a dead holder can take more than " + q.Value
}

// onlyAvailability reports whether the check covers only an outage or a takeover, and so says
// nothing about data. Its model is then that of a product's renewal and retry loops.
func onlyAvailability(r *report.Report) bool {
	return len(r.Result.Properties) > 0 && requirementOf(r, r.Result.Properties[0].Name) != nil
}

// safeScope says what a SAFE covers and what weakens it, because many readers stop at its first line.
func safeScope(r *report.Report) string {
	if onlyAvailability(r) {
		return "for availability only: " + separateChecks(r, nil)
	}

	scope := checkedScope(r)
	if r.Result.Proof != nil {
		scope = "for any number of clients" + guessedType(r.Result) + ", " + scope
	}
	narrowed := narrowedQuestion(r)
	if narrowed != "" {
		scope = narrowed + " " + scope
	}

	if r.Vacuous == "" {
		scope += assumedScope(r)
	}

	mark := r.Qualifier.Mark
	switch {
	case answerExplainsVacuity(r):
		return scope + ", but vacuous: " + r.Vacuous
	case r.Vacuous != "":
		return scope + ", but vacuous: no race ever occurs"
	case mark == report.NotApplicable:
		return immuneScope(r)
	case mark == report.Untested || mark == report.Partial:
		return scope + ", but " + r.Qualifier.Why
	case mark == report.Restricted:
		return scope + ", with a restriction: " + r.Qualifier.Why
	}
	return scope
}

// IfReadsAreFenced is the condition of a fenced lock that was checked with a job that only writes.
const IfReadsAreFenced = "if any read is fenced too"

// assumedScope continues [safeScope] with the assumptions that most users' locks differ in, or returns "".
func assumedScope(r *report.Report) (text string) {
	if r.ExampleLease != "" {
		text += ", with an example lease of " + r.ExampleLease
		if flag := leaseFlag(r); flag != "" {
			text += " (--" + flag + ")"
		}
	}
	text += ifLeaderStops(r)
	if r.NeedsFencedReads && uncheckedData(r) == "" {
		text += ", " + IfReadsAreFenced
	}
	return text
}

// headlineHasAssumptions reports whether the headline of a report has its [assumedScope].
func headlineHasAssumptions(r *report.Report) bool {
	isPlainSafe := r.Result.Verdict == checker.Safe && r.Vacuous == "" && r.Qualifier.Mark != report.NotApplicable
	return isPlainSafe && !onlyAvailability(r)
}

// leaseFlag returns the flag of a report's lease, or "".
func leaseFlag(r *report.Report) string {
	for _, d := range r.Config.Durations {
		if d.Role == report.LeaseRole {
			return d.Flag
		}
	}
	return ""
}

// immuneScope is [safeScope] for faults that do not apply to the lock. An outage or a dead holder
// does affect it, so the requirements come first.
func immuneScope(r *report.Report) string {
	var conditions []string
	for _, condition := range r.OtherConditions {
		if condition.ExemptsFault {
			conditions = appendNew(conditions, condition.Text)
		}
	}
	immune := " cannot affect this lock" + provided(conditions)
	if requirements := separateChecks(r, nil); requirements != "" {
		return "for " + requirements + "; " + phrase.And(faultNames(r)) + immune
	}
	return "because these faults" + immune
}

// faultNames names the faults of a check without their bounds: "a clock jump".
func faultNames(r *report.Report) (names []string) {
	for _, fault := range r.Config.Faults {
		names = append(names, faultOf(r, fault.Kind).Name)
	}
	return names
}

// narrowedQuestion opens the answer of a SAFE whose request leaves lost data unchecked, or returns "".
// The faults of the check complete it.
func narrowedQuestion(r *report.Report) string {
	unchecked := uncheckedData(r)
	if unchecked == "" {
		return ""
	}
	var checked []string
	for _, q := range r.Result.Properties {
		if q.Kind != "run-time" && q.Kind != "assert" || len(checked) == 0 {
			checked = append(checked, q.Name)
		}
	}
	return unchecked + ": only " + phrase.And(checked) + " " + prose.Verb(len(checked), "was", "were") + ","
}

// answerNamesProperties reports whether the [Answer] of a SAFE says which properties alone were checked.
func answerNamesProperties(r *report.Report) bool {
	isImmune := r.Vacuous == "" && r.Qualifier.Mark == report.NotApplicable
	statesScope := r.Result.Verdict == checker.Safe && !onlyAvailability(r) && !isImmune
	return statesScope && narrowedQuestion(r) != ""
}

// uncheckedData says which kinds of lost data the request's own choice of properties omits, as a
// clause, or returns "".
func uncheckedData(r *report.Report) string {
	omitted := omittedDataLoss(r)
	checksSome := slices.ContainsFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return words.LosesData(q.Name) })
	switch {
	case omitted == nil:
		return ""
	case checksSome:
		return phrase.And(omitted) + " " + prose.Verb(len(omitted), "was", "were") + " not checked"
	}
	return "data loss was not checked"
}

func omittedDataLoss(r *report.Report) (omitted []string) {
	for _, s := range r.Skipped {
		if s.Deselected && words.LosesData(s.Name) {
			omitted = append(omitted, s.Name)
		}
	}
	return omitted
}

// checkedScope names the faults and requirements of a check, as a phrase that follows "SAFE".
func checkedScope(r *report.Report) string {
	const maxListed = 3
	config := &r.Config
	allEnabled := len(config.FaultsOff) == 0
	if allEnabled && len(config.Faults) == 0 { // the model has no faults
		return "in every reachable state"
	}

	// A timed check always lists its faults, because it covers each only up to some length.
	faults := checkedFaults(r)
	timed := config.Timing == "bounded"
	if allEnabled && !timed && len(faults) > maxListed {
		faults = []string{"every fault that the model has"}
	}

	covered := separateChecks(r, faults)
	switch {
	case covered == "":
		return "when nothing fails"
	case r.Result.Proof != nil: // it follows "for any number of clients"
		return "with " + covered
	}
	return "for " + covered
}

// checkedFaults names each fault of a check with its bounds: "one client pause of up to 45s".
func checkedFaults(r *report.Report) (names []string) {
	for _, fault := range r.Config.Faults {
		name := countedFault(faultOf(r, fault.Kind), fault.Budget)
		switch {
		case fault.Length != "" && fault.Kind == "freeze":
			name += " (up to " + fault.Length + ")"
		case fault.Length != "":
			name += " of up to " + fault.Length
		}
		mayRepeat := fault.Budget == nil || *fault.Budget > 1
		if fault.Length != "" && fault.Kind == "clock-jump" && mayRepeat {
			name += " " + jumpBound(r)
		}
		names = append(names, name)
	}
	return names
}

// countedFault names a fault that can occur budget times. A nil budget is unlimited.
func countedFault(fault words.Fault, budget *int) string {
	switch {
	case budget == nil:
		return fault.Plural
	case fault.Lasting: // a lasting condition is no event, so its budget counts steps
		return "only " + prose.Plural(*budget, "step") + " of " + fault.Short
	case *budget == 1:
		return "one " + fault.Noun + fault.Aside
	}
	return fmt.Sprintf("up to %d %s", *budget, fault.Plural)
}

// faultOf describes a fault in the terms of a report's lock.
func faultOf(r *report.Report, kind string) words.Fault {
	f := words.FaultOf(r.Backend, kind)
	f.What = cmp.Or(r.OwnFaults[kind], f.What)
	return f
}

// Cause says which faults a violation takes: "All it takes is a client pause." Unless searches have
// shown that those are needed, it only names those of the run. It returns "" if there is no trace, or
// the model has no faults.
func Cause(r *report.Report, q *checker.PropertyResult) string {
	if q == nil || q.Trace == nil {
		return ""
	}
	if len(r.Config.Faults) == 0 && len(r.Config.FaultsOff) == 0 {
		return ""
	}

	// The answer has named the outage or the dead holder, so say what follows from it.
	if required := requirementOf(r, q.Name); required != nil {
		if required.Outage != nil {
			return "That means downtime. An unfenced holder that works on can also overwrite data."
		}
		return "That means downtime. It says nothing about your data."
	}

	faults := faultsInTrace(r, q.Trace, func(string) bool { return true })
	if len(faults) == 0 {
		if r.IgnoredTimers {
			return "This needs no fault if the model's timers may fire at any time."
		}
		if timesOutForever(q.Trace) {
			return "This needs no fault, because in this check any attempt may time out."
		}
		return "This happens without any fault."
	}

	if r.FaultlessUndecided {
		return "This run has " + phrase.And(faults) + ". The search without faults did not finish."
	}
	if r.NeededFaults == nil {
		return "The counterexample has " + phrase.And(faults) + "."
	}

	isNeeded := func(kind string) bool { return slices.Contains(r.NeededFaults, kind) }
	text := "All it takes is " + phrase.And(faultsInTrace(r, q.Trace, isNeeded))
	if others := faultsInTrace(r, q.Trace, func(kind string) bool { return !isNeeded(kind) }); others != nil {
		text += ", although this run also has " + phrase.And(others)
	}
	return text + "."
}

// timesOutForever reports whether a run ends in a loop in which an attempt to acquire the lock times out.
func timesOutForever(trace *checker.Trace) bool {
	timesOut := func(step checker.Step) bool { return slices.Contains(step.Roles, "attempt-timeout") }
	return trace.Loop != nil && slices.ContainsFunc(trace.Steps[*trace.Loop:], timesOut)
}

// faultsInTrace names and counts some kinds of fault of a trace, in the order in which they first occur.
// A [lastingFault] comes last.
func faultsInTrace(r *report.Report, trace *checker.Trace, wanted func(kind string) bool) (names []string) {
	var kinds []string
	count := map[string]int{}
	var lasting []string
	for i, step := range trace.Steps {
		if step.Fault == "" || !wanted(step.Fault) {
			continue
		}
		if name := lastingFault(r, trace, i); name != "" {
			lasting = appendNew(lasting, name)
		} else {
			kinds = appendNew(kinds, step.Fault)
			count[step.Fault]++
		}
	}

	for _, kind := range kinds {
		fault := faultOf(r, kind)
		if count[kind] == 1 {
			names = append(names, fault.Name)
		} else {
			names = append(names, fmt.Sprintf("%d %s", count[kind], fault.Plural))
		}
	}
	return append(names, lasting...)
}

// lastingFault names the fault at index i of a trace, if it lasts until a lease or session expires.
// A lock that survives one lost renewal would otherwise seem to fail after it.
func lastingFault(r *report.Report, trace *checker.Trace, i int) string {
	expires := func(step checker.Step) bool { return slices.Contains(step.Roles, "expire") }
	if r.Config.Timing == "bounded" || trace.Steps[i].Fault == "" || !slices.ContainsFunc(trace.Steps[i:], expires) {
		return ""
	}

	step := &trace.Steps[i]
	verb := "losing"
	if step.Fault == "delay" {
		verb = "delaying"
	}
	switch {
	case slices.Contains(step.Roles, "all-keep-alives"):
		return verb + " a client's keep-alives for a whole session"
	case slices.Contains(step.Roles, "all-renewals"):
		return verb + " a client's renewals until its lease ends"
	}
	return ""
}

// promiseSentences says what a SAFE guarantees, and warns of what a reader might wrongly infer from it.
func promiseSentences(r *report.Report) []string {
	if r.Result.Verdict != checker.Safe || onlyAvailability(r) || r.Vacuous == report.Unjudged {
		return nil
	}

	// Plain Murphi has no annotations that put its properties into words.
	guarantees := mainGuarantees(r)
	annotated := len(guarantees) > 0 && r.Model.Title != ""
	described := r.GoModel && r.Meanings[r.Result.Properties[0].Name].Says != ""
	if !r.Library && !annotated && !described {
		return []string{allTestedHold(r) + "."}
	}

	// Below a warning that another fault loses data, the bare promise would seem to deny it.
	promise := strings.Join(guarantees, ", and ")
	warning, _ := worstRisk(r)
	if promise != "" && warning != "" {
		promise = "SAFE means that " + promise
	}
	sentences := nonEmpty(prose.Sentence(promise))

	exposure := cmp.Or(r.Exposure, &report.Exposure{})
	if exposure.Fenced && exposure.Reading.Untested() {
		sentences = append(sentences, "A job that reads first is untested, and needs the token checked on reads too.")
	}

	twoHolders := slices.ContainsFunc(r.Result.Covers, func(c checker.CoverResult) bool {
		return c.Name == words.TwoBelievers && c.Reached
	})
	listedAsRisk := exposure.BothAct != nil
	if twoHolders && !listedAsRisk {
		sentences = append(sentences, "Two clients can still both act as holder"+happensTwice+".")
	}
	return sentences
}

// mainGuarantees says what the most severe property guarantees, and those about lost updates and fair runs.
func mainGuarantees(r *report.Report) (clauses []string) {
	for i, q := range r.Result.Properties {
		isFairGoal := r.GoModel && r.Config.Fair && q.Kind == "liveness"
		isMain := i == 0 || q.Name == "no-lost-update" && whyUntested(r)(q) == "" || q.Kind == checker.KindLeadsTo || isFairGoal
		if holds := wording(r, q.Name).Holds; isMain && holds != "" {
			clauses = append(clauses, holds)
		}
	}
	return clauses
}

// ModelName names what was checked.
func ModelName(m report.Model) string { return strings.Join(nonEmpty(m.Name, m.Title), ": ") }

// searchedText says in one line on which model, and at which size, a SAFE was checked.
func searchedText(f form, r *report.Report) string {
	model := checkedModel(r)
	text := cmp.Or(model.Title, model.Name)
	switch sizes := checkedSizes(r); {
	case len(sizes) == 0:
		text += ": every order of events"
	case f == brief:
		text += ", for " + phrase.And(sizes)
	default:
		text += ": every order of events for " + phrase.And(sizes)
	}

	readsUntested := r.Exposure != nil && r.Exposure.Reading.Untested()
	if readsUntested && !r.Exposure.Fenced { // for a fenced lock, [promiseSentences] has this warning
		text += " that write without reading"
	}

	if r.Config.Rounds != "" {
		text += ", with at most " + r.Config.Rounds + " acquisitions each"
	}
	for _, alike := range groupBy(r.Result.Shortfalls, report.ShortfallExtent) {
		var searches []string
		for _, shortfall := range alike {
			searches = append(searches, shortfall.With)
		}
		text += "; also " + strings.Join(searches, ", and ") + report.ShortfallExtent(alike[0])
	}
	return text
}

// checkedSizes returns phrases such as "2 clients" and "1 node". That of "lockcheck prove" has only the nodes.
func checkedSizes(r *report.Report) (sizes []string) {
	for _, param := range r.Config.Params {
		if param.Flag == "clients" && followsCheck(r.Result) {
			sizes = append(sizes, "any number of clients")
		}
		boundsClients := param.Flag == "clients" && r.Result.Proof == nil
		if !boundsClients && param.Flag != "nodes" {
			continue
		}
		noun := param.Flag
		if param.Value == "1" {
			noun = strings.TrimSuffix(noun, "s")
		}
		sizes = append(sizes, param.Value+" "+noun)
	}
	return sizes
}

package report

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// Evidence is what a request needs decided, and what its searches have found so far.
type Evidence struct {
	Model Model
	// Durations says whether the properties must also hold with durations that Own ignores.
	Durations Need
	// MustHold names the properties that a gate relies on, even beside an UNSAFE.
	MustHold []string
	// Own is the result of the request's own search, which lists every property to decide.
	Own *checker.Result
	// Replayed are violations that searches with fewer faults have found, with traces in Own's model.
	Replayed []checker.PropertyResult
	// Further holds the results of related searches, in the order in which they ran.
	Further []Finding
	// Hidden is the result of a variation that has a violation which a default of the request hides, or nil.
	// See [checker.Result.Varied].
	Hidden *checker.Result
	// Stopped is the limit that has ended a search which any pass needs, or nil.
	Stopped *checker.Limit
}

// Need says how far a verdict depends on a search.
type Need uint8

// The needs.
const (
	NotNeeded  Need = iota
	BestEffort      // the search may give up at a size that lockcheck chooses
	Required        // only the user's limits may end it
)

// A Finding is the result of a search that is related to a request.
type Finding struct {
	Result *checker.Result // nil if the search did not run
	// OfDurations says that it is about the request with its durations, and not as it was made.
	OfDurations bool
	Runs        Runs // compared with those of that request
	// GaveUp says that the search ended early, but not at a signal or a limit of the user's.
	GaveUp bool
}

// Runs compares the runs of a search with those of the request that it is about.
type Runs uint8

// The relations.
const (
	SameRuns  Runs = iota
	FewerRuns      // as with fewer faults; only its violations count
	MoreRuns       // as with faults of any length; only what holds in it counts
	// OtherRuns are those of another model with other properties, such as the client's loop for --outage.
	// Such findings are not mixed with other kinds.
	OtherRuns
)

// Decide turns evidence into a result. It runs no search, and does not change its argument.
//
// A property holds only if each needed search has shown that, so a missing outcome leaves it
// undecided. If a further search has a more severe violation than the request's own, Decide
// starts from that search's result, and source is its index in e.Further. Otherwise source is -1.
func Decide(e Evidence) (res *checker.Result, source int) {
	if e.Own == nil {
		return &checker.Result{Verdict: checker.Incomplete}, -1
	}
	if len(e.Further) > 0 && e.Further[0].Runs == OtherRuns {
		return e.worstOfModels()
	}

	e.Own = withReplayed(e.Own, e.Replayed)
	res, source = e.decideSearches()
	switch {
	case e.Hidden != nil:
		res = withViolation(res, e.Hidden)
	case e.Stopped != nil:
		res = endedAt(res, e.Stopped)
	}
	return res, source
}

// decideSearches is [Decide] for the searches of the request's own model and settings.
func (e Evidence) decideSearches() (res *checker.Result, source int) {
	source = e.worstFinding()
	if e.overturns(source) {
		return e.resultOf(source), source
	}

	res = e.asAsked(source)
	if e.needsDurations(res) {
		e.applyDurations(res)
	}
	res.Verdict = verdictOf(res)
	return res, source
}

// overturns reports whether the most severe violation is in a search with the durations.
func (e Evidence) overturns(source int) bool { return source >= 0 && e.Further[source].OfDurations }

// asAsked returns all that is known of the request as it was made, without its durations. source is
// the index of the most severe finding, or -1.
func (e Evidence) asAsked(source int) *checker.Result {
	res := new(*e.Own)
	if source >= 0 && !e.overturns(source) {
		res = e.resultOf(source)
	}

	res.Properties = slices.Clone(res.Properties)
	for i, p := range res.Properties {
		if p.Decision == checker.Undecided && e.holdsAsAsked(p.Name) {
			res.Properties[i].Decision = checker.Holds
		}
	}
	return res
}

// resultOf returns the result of a finding. If a later search was interrupted, so is that result,
// or a cache or a baseline would take it for all that can be known.
func (e Evidence) resultOf(source int) *checker.Result {
	res := new(*e.Further[source].Result)
	if e.Further[source].Runs == FewerRuns {
		e.dropUnproved(res, e.Further[source].OfDurations)
	}

	last := e.Further[len(e.Further)-1].Result
	if res.Limit != nil && last != nil && last.CutShort() {
		res.Limit = &checker.Limit{Kind: last.Limit.Kind, Value: last.Limit.Value, Depth: res.Limit.Depth}
	}
	return res
}

// dropUnproved makes each property undecided that holds only in res, a search with fewer runs. If a
// crash alone loses no data, for example, a crash and a pause together still may.
func (e Evidence) dropUnproved(res *checker.Result, ofDurations bool) {
	res.Properties = slices.Clone(res.Properties)
	for i, p := range res.Properties {
		proved := e.Own.Decision(p.Name) == checker.Holds || e.holdsAsAsked(p.Name)
		if ofDurations {
			proved = e.holdsWithDurations(p.Name)
		}
		if p.Decision == checker.Holds && !proved {
			res.Properties[i].Decision = checker.Undecided
			res.Limit = cmp.Or(res.Limit, Undecided("only some of the runs were searched"))
		}
	}
}

// verdictOf returns SAFE only if the search was complete and no property is undecided. Without
// the first condition, a required cover that is never reached would pass.
func verdictOf(res *checker.Result) checker.Verdict {
	switch {
	case res.Verdict == checker.Unsafe:
		return checker.Unsafe
	case res.Verdict == checker.Safe && !hasDecision(res, checker.Undecided):
		return checker.Safe
	}
	return checker.Incomplete
}

// AwaitsDurations reports whether a further search with the durations could still change the result.
func (e Evidence) AwaitsDurations() bool {
	res, source := Decide(e)
	if e.Own == nil || !e.needsDurations(e.asAsked(source)) {
		return false
	}
	if !e.overturns(source) {
		return res.Durations == checker.DurationsUndecided
	}
	// A lesser harm settles the verdict, but not whether data is lost.
	return e.dataDecision(res) == checker.Undecided && slices.ContainsFunc(res.Properties, e.Model.guardsData)
}

// needsDurations reports whether a result of [Evidence.asAsked] makes a promise that durations could
// break. An UNSAFE makes one only if it says that the data is safe, or that one of MustHold holds.
func (e Evidence) needsDurations(asked *checker.Result) bool {
	switch {
	case e.Durations == NotNeeded:
		return false
	case asked.Verdict == checker.Unsafe:
		holds := func(property string) bool { return asked.Decision(property) == checker.Holds }
		return e.dataDecision(asked) == checker.Holds || slices.ContainsFunc(e.MustHold, holds)
	}
	return hasDecision(asked, checker.Holds)
}

// applyDurations sets res.Durations, and makes each property undecided that holds in the untimed
// search but is not known to hold with the durations.
func (e Evidence) applyDurations(res *checker.Result) {
	last := e.lastWithDurations()
	confirmed := !slices.ContainsFunc(res.Properties, e.isUnconfirmed)
	switch {
	case confirmed && last.Runs == MoreRuns:
		res.Durations = checker.DurationsCovered
		return
	case confirmed:
		res.Durations = checker.DurationsChecked
		return
	case e.Durations == BestEffort && last.GaveUp: // the user did not ask about a model's defaults
		res.Durations = checker.DurationsUntested
		return
	}

	for i, p := range res.Properties {
		if e.isUnconfirmed(p) {
			res.Properties[i].Decision = checker.Undecided
		}
	}
	if last.isComplete() { // it violates those properties, but they are less severe than the one shown
		res.Durations = checker.DurationsChecked
		return
	}

	res.Durations = checker.DurationsUndecided
	res.Limit = Undecided("the check with the durations did not finish")
	if last.Result != nil && last.Result.Limit != nil {
		res.Limit = new(*last.Result.Limit)
	}
}

// lastWithDurations returns the latest finding about the durations, or the zero Finding.
func (e Evidence) lastWithDurations() Finding {
	for _, f := range slices.Backward(e.Further) {
		if f.OfDurations {
			return f
		}
	}
	return Finding{}
}

// isUnconfirmed reports whether a property holds without the durations, and has yet to be shown
// with them. A timed search checks neither liveness nor deadlocks, so those need no confirmation.
func (e Evidence) isUnconfirmed(p checker.PropertyResult) bool {
	hasTimedForm := p.Kind != "liveness" && p.Kind != "deadlock"
	return p.Decision == checker.Holds && hasTimedForm && !e.holdsWithDurations(p.Name)
}

// holdsAsAsked reports whether a further search proves a property for the request as it was made, so
// that it holds although the request's own search left it undecided.
func (e Evidence) holdsAsAsked(property string) bool {
	return slices.ContainsFunc(e.Further, func(f Finding) bool { return !f.OfDurations && f.proves(property) })
}

// holdsWithDurations reports whether a further search shows that the durations keep a property.
func (e Evidence) holdsWithDurations(property string) bool {
	return slices.ContainsFunc(e.Further, func(f Finding) bool {
		// A model may declare a property only for untimed checks, so a complete search need not list it.
		unrefuted := f.isComplete() && f.Result.Decision(property) != checker.Violated
		return f.OfDurations && (f.proves(property) || unrefuted)
	})
}

// proves reports whether a property holds in a search that has every run of the request.
func (f Finding) proves(property string) bool {
	return f.Result != nil && f.Runs != FewerRuns && f.Result.Decision(property) == checker.Holds
}

// isComplete reports whether the search has the runs of its request, and decided all its properties.
func (f Finding) isComplete() bool {
	if f.Result == nil || f.Runs != SameRuns {
		return false
	}
	return f.Result.Verdict != checker.Incomplete && !hasDecision(f.Result, checker.Undecided)
}

// worstFinding returns the index of the finding with the most severe violation, or -1 if none is
// worse than the request's own. Among equals it takes the shortest, and then the most complete.
func (e Evidence) worstFinding() int {
	own, _ := e.worstViolation(e.Own)
	best := -1
	var bestSeverity, bestSteps int
	for i, f := range e.Further {
		if f.Result == nil || f.Runs == MoreRuns {
			continue
		}
		severity, steps := e.worstViolation(f.Result)
		order := cmp.Or(severity-bestSeverity, bestSteps-steps)
		continuesBest := order == 0 && f.Runs == SameRuns
		if severity > own && (order > 0 || continuesBest) {
			best = i
			bestSeverity, bestSteps = severity, steps
		}
	}
	return best
}

// worstViolation returns the severity and length of the worst violation in res, or 0 if it has none.
func (e Evidence) worstViolation(res *checker.Result) (severity, steps int) {
	for _, p := range res.Properties {
		if p.Decision == checker.Violated && e.severity(p) > severity {
			severity, steps = e.severity(p), p.Depth
		}
	}
	return severity, steps
}

// severity ranks a violation with a positive number, in three tiers: lost data, then a model's own
// invariants, which may stand for lost data, then the lesser harms. Within a tier, the property that
// the request lists earlier is the more severe. One of MustHold outranks them all, since it fails a gate.
func (e Evidence) severity(p checker.PropertyResult) int {
	all := e.Own.Properties
	position := slices.IndexFunc(all, func(q checker.PropertyResult) bool { return q.Name == p.Name })
	withinTier := 1
	if position >= 0 {
		withinTier += len(all) - position
	}

	tierSize := len(all) + 1
	switch {
	case slices.Contains(e.MustHold, p.Name):
		return 3*tierSize + withinTier
	case words.LosesData(p.Name), WritesWithoutLock(p):
		return 2*tierSize + withinTier
	case e.Model.guardsData(p):
		return tierSize + withinTier
	}
	return withinTier
}

// DataDecision says whether the properties that guard data hold in the request's own search.
func (e Evidence) DataDecision() checker.Decision { return e.dataDecision(e.Own) }

// dataDecision says whether the properties that guard data hold in res. It is undecided if there are
// none.
func (e Evidence) dataDecision(res *checker.Result) checker.Decision {
	some := func(d checker.Decision) bool {
		return slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Decision == d && e.Model.guardsData(p) })
	}
	switch {
	case some(checker.Violated):
		return checker.Violated
	case some(checker.Holds) && !some(checker.Undecided):
		return checker.Holds
	}
	return checker.Undecided
}

func hasDecision(res *checker.Result, d checker.Decision) bool {
	return slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Decision == d })
}

// UndecidedDataLoss returns the undecided properties about lost data, or nil if one is violated already.
func UndecidedDataLoss(res *checker.Result) (undecided []string) {
	for _, q := range res.Properties {
		switch {
		case !words.LosesData(q.Name):
		case q.Decision == checker.Violated:
			return nil
		case q.Decision == checker.Undecided:
			undecided = append(undecided, q.Name)
		}
	}
	return undecided
}

// Witness chooses a counterexample for a check among the reports of subsets of its faults. It returns
// the index of the report that [Decide] prefers, among those that show a violation of the
// property, or -1 if none does. A report may be nil.
func Witness(property string, subsets []*Report) int {
	undecided := &checker.Result{Properties: []checker.PropertyResult{{Name: property}}}
	evidence := Evidence{Own: undecided}
	for _, subset := range subsets {
		finding := Finding{Runs: FewerRuns}
		showsProperty := subset != nil && subset.Violation() != nil && subset.Violation().Name == property
		if showsProperty {
			finding.Result = &checker.Result{Properties: []checker.PropertyResult{*subset.Violation()}}
		}
		evidence.Further = append(evidence.Further, finding) // even if empty, so that the indexes match
	}

	_, source := Decide(evidence)
	return source
}

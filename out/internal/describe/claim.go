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

// verdictWord returns SAFE, UNSAFE or INCOMPLETE.
func verdictWord(r *report.Report) string { return strings.ToUpper(r.Result.Verdict.String()) }

// claimSentences states the verdict in the model's terms. It needs neither repairs nor margin, and leaves the
// meaning of a violation to [Answer].
func claimSentences(r *report.Report) []string { return append(verdictClaim(r), Requirements(r)...) }

// violatedAfter completes a sentence that starts with the name of a violated property.
func violatedAfter(q *checker.PropertyResult) string {
	return fmt.Sprintf("is violated after %s, %s.", prose.Plural(len(q.Trace.Steps), "step"), scene.FaultCount(q.Trace))
}

// verdictClaim is [claimSentences] without the requirements.
func verdictClaim(r *report.Report) []string {
	res := r.Result
	switch q := r.Paced(r.Violation()); {
	case q != nil:
		first := q.Name + " " + violatedAfter(q)
		if scene.Counterexample(r) == nil {
			return nonEmpty(first, countText(r, q))
		}
		if r.GoModel { // no format may hide that the data is safe
			return nonEmpty(first, scene.StuckText(q.Trace), ModelHint(r, q), scene.LoopText(q.Trace), aboutMostSevere(r, r.Violation()), Start(r, q))
		}
		return nonEmpty(first, scene.StuckText(q.Trace), ModelHint(r, q), scene.LoopText(q.Trace), countText(r, q), Longer(r, r.Violation()), refutation(res.Proof))
	case res.HasGap():
		return []string{prose.Sentence(report.GapText(res.Gaps)), foundNothing(r)}
	case res.Proof != nil && res.Verdict != checker.Unsafe:
		return proofClaim(res)
	case res.Verdict == checker.Safe:
		return []string{fmt.Sprintf("%s in %s (%s).", allTestedHold(r), safeStates(r), searchCounts(res))}
	case res.Verdict == checker.Unsafe:
		return nil
	case r.Run != nil:
		text := "A run of " + prose.Plural(len(r.Run.Steps), "step")
		if len(r.Run.Steps) > 0 {
			text += ", " + scene.FaultCount(r.Run)
		}
		if res.Limit != nil {
			text += "; " + report.LimitText(res.Limit)
		}
		return []string{text + "."}
	case r.GoModel && onlyUnreached(res):
		return []string{"Declared Reachable, but never reached: " + coverNames(res, false) + ".", boundedClaim(res)}
	case res.Limit == nil:
		return []string{"The search did not finish."}
	}
	return []string{prose.Sentence(report.LimitText(res.Limit)), boundedClaim(res)}
}

// foundNothing says what the searches of a result with a gap have shown.
func foundNothing(r *report.Report) string {
	if slices.ContainsFunc(r.Requirements, func(q report.Requirement) bool { return q.Verdict == checker.Incomplete }) {
		return "No search shows that every takeover is in time, or that one must be late."
	}
	return "Apart from that, the check found no violation " + checkedScope(r) + "."
}

// Start says in which of a Go model's start states a trace begins, or returns "" if there is only one.
func Start(r *report.Report, q *checker.PropertyResult) string {
	if !r.GoModel || q.Trace.StartRule == "" {
		return ""
	}
	return "The run starts with " + q.Trace.StartRule + "."
}

// onlyUnreached reports whether a search finished, and is incomplete only because of an unreached cover.
func onlyUnreached(res *checker.Result) bool {
	return res.Limit != nil && res.Limit.Kind == checker.LimitCovers
}

// circumstancesOf returns what a brief result says between the [Cause] and the trace, or in place
// of a trace.
func circumstancesOf(r *report.Report) []string {
	q := r.Violation()
	switch {
	case r.Result.HasGap(): // the headline has its gaps
		return append([]string{foundNothing(r)}, Requirements(r)...)
	case q == nil:
		return claimSentences(r)
	}
	reason := ""
	switch {
	case q.Kind == "deadlock":
		reason = "If a run may end here, use " + Setting(r, "--deadlock off", "checker.DeadlockOff") + "."
	case r.Meanings[q.Name].Broken == "" || q.Trace.Why.Failure != nil:
		reason = Reason(q)
	}
	return append(nonEmpty(scene.StuckText(q.Trace), ModelHint(r, q), scene.LoopText(q.Trace), countText(r, q), refutation(r.Result.Proof), reason, aboutMostSevere(r, q), Start(r, q)), requirementFigures(r)...)
}

// aboutMostSevere returns the sentence of [mostSevere].
func aboutMostSevere(r *report.Report, shown *checker.PropertyResult) string {
	sentence, _ := mostSevere(r, shown)
	return sentence
}

// mostSevere says what becomes of the most severe property where a lesser violation is shown, and
// whether that sentence says that it holds. The sentence may be empty.
func mostSevere(r *report.Report, shown *checker.PropertyResult) (sentence string, holds bool) {
	first := &r.Result.Properties[0]
	w, mayLoseData := wording(r, first.Name), words.LosesData(first.Name) && first.Decision == checker.Undecided
	undecided := report.UndecidedDataLoss(r.Result)
	switch {
	case first == shown || r.Origin != "" || r.Meanings[first.Name].Broken == "" && !mayLoseData && !r.GoModel || onlyAvailability(r):
		return "", false
	case report.FailsStep(*shown): // a step that fails ends its run, so nothing is known to hold
		return "", false
	case first.Decision == checker.Holds && undecided != nil: // the promise would seem to cover all data
		return notDecided(r, undecided), false
	case first.Decision == checker.Holds && r.GoModel && coverNames(r.Result, false) != "": // it may hold because nothing happens
		return "", false
	case first.Decision == checker.Holds && words.LosesData(shown.Name): // the promise would seem to contradict the headline
		return "", false
	case first.Decision == checker.Holds && r.Library && len(r.Config.Faults) == 0 && r.Config.Timing != "bounded": // nothing tested it
		return "", false
	case first.Decision == checker.Holds:
		return stillHolds(r, w), true
	case r.FurtherFlaw(first.Name) != nil:
		return "", false
	case first.Decision == checker.Violated:
		return "In another run, " + Failing(r, first) + ".", false
	case mayLoseData && undecided != nil:
		return notDecided(r, undecided), false
	}
	return notDecided(r, []string{first.Name}), false
}

// stillHolds says that a property holds although another one is violated, and what it was checked with.
func stillHolds(r *report.Report, property words.Property) string {
	const maxListed = 3
	scope := "when nothing fails"
	if faults := checkedFaults(r); len(faults) > maxListed {
		scope = "despite the faults of this check"
	} else if faults != nil {
		scope = "despite " + phrase.And(faults)
	}

	opening := "Even so"
	if i := slices.IndexFunc(r.Config.Params, func(p report.Param) bool { return p.Flag == "guard" && p.Value != "none" }); i >= 0 {
		opening = "With storage's check (" + Spell(r, "--guard "+r.Config.Params[i].Value) + ")"
		if r.Library && r.Config.Params[i].Value == "reject-lower" {
			opening = "With fencing"
		}
	}
	return opening + ", " + property.Holds + " " + scope + "."
}

// notDecided says that some properties are undecided, and how to decide only those. Deciding all
// properties can take many times as long.
func notDecided(r *report.Report, properties []string) string {
	harm := "data can be lost"
	if len(properties) == 1 {
		harm = wording(r, properties[0]).Fails
	}
	text := "Whether " + harm + " is not decided"
	if r.Result.AwaitsProof() {
		text += " for any number of clients"
	}

	switch limit := r.Result.Limit; {
	case limit == nil:
		return text + "."
	case hasBrokenTokens(r.Result):
		return text + ", because " + words.WhyOnlySmallTokens(r.Result.PlainCounter) + "."
	case limit.Kind != checker.LimitBudget: // no property lifts it
		return text + ": " + report.LimitText(limit) + "."
	}
	flags := "--property " + strings.Join(properties, " --property ")
	option := `verify.Properties("` + strings.Join(properties, `", "`) + `")`
	return text + "; add " + Setting(r, flags, option) + "."
}

// safeStates says where the properties of a SAFE result hold.
func safeStates(r *report.Report) string {
	if r.Config.Fair {
		return "every reachable state and fair run"
	}
	return "every reachable state"
}

// hasBrokenTokens reports whether a search has left its properties undecided only because the model breaks the rules of its token's type.
func hasBrokenTokens(res *checker.Result) bool {
	return res.PlainTypes != nil && res.Limit != nil && res.Limit.Kind == checker.LimitTokens
}

func nonEmpty(texts ...string) []string {
	return slices.DeleteFunc(texts, func(s string) bool { return s == "" })
}

// boundedClaim states what a search that stopped at a limit has still shown.
func boundedClaim(res *checker.Result) string {
	size := prose.Plural(res.States, "state") + ", " + prose.Plural(res.Transitions, "transition") + "."
	switch l := res.Limit; {
	case l.Kind == checker.LimitWalks, l.Kind == checker.LimitOneRun:
		return "Nothing is claimed."
	case l.Kind == checker.LimitCovers:
		return "Every reachable state was visited and nothing is violated: " + size
	case l.Kind == checker.LimitTokens:
		return "What is claimed: no violation within at most that many tokens; " + size
	case l.Depth < 0:
		return "Nothing is claimed; " + size
	}
	return fmt.Sprintf("What is claimed: no violation within %s of the start; %s", prose.Plural(res.Limit.Depth, "step"), size)
}

// allHold says that the properties of a SAFE result hold.
func allHold(res *checker.Result) string {
	n := len(res.Properties)
	switch n {
	case 0:
		return "No property was selected; no run-time error"
	case 1:
		return res.Properties[0].Name + " holds"
	case 2:
		return "Both properties hold"
	}
	return fmt.Sprintf("All %d properties hold", n)
}

// allTestedHold is [allHold] without the properties that are [whyUntested].
func allTestedHold(r *report.Report) string {
	untested := whyUntested(r)
	tested := filter(r.Result.Properties, func(q checker.PropertyResult) bool { return untested(q) == "" })
	return allHold(&checker.Result{Properties: tested})
}

// whyUntested returns a function that says why the search could not have violated a property that it
// reports as holding, or returns "". One serves all properties, of which a model may have thousands.
func whyUntested(r *report.Report) func(checker.PropertyResult) string {
	writesWithoutLock := slices.ContainsFunc(r.Result.Properties, report.WritesWithoutLock)
	failsStep := slices.ContainsFunc(r.Result.Properties, report.FailsStep)
	return func(q checker.PropertyResult) string {
		needed := r.Meanings[q.Name].MinClients
		switch {
		case q.Decision != checker.Holds:
			return ""
		case r.Clients > 0 && r.Clients < needed && r.Result.Proof == nil:
			return fmt.Sprintf("untested: it needs --clients %d", needed)
		case writesWithoutLock:
			return "untested beyond the write without the lock"
		case failsStep: // the error ends a run, or the property's own evaluation
			return "untested beyond the run-time error"
		}
		return ""
	}
}

// searchCounts returns the size of a search.
func searchCounts(res *checker.Result) string {
	if res.Proof != nil && res.Verdict != checker.Unsafe && !followsCheck(res) {
		return prose.Plural(res.States, "abstract state")
	}
	text := prose.Plural(res.States, "state")
	if res.Zones > 0 {
		text += ", " + prose.Plural(res.Zones, "zone")
	}
	if res.Leapt { // the depth is only that of the exact search before the leaps
		return fmt.Sprintf("at most %s, %s, with leaps over polls", text, prose.Plural(res.Transitions, "transition"))
	}
	return fmt.Sprintf("%s, %s, depth %d", text, prose.Plural(res.Transitions, "transition"), res.Depth)
}

// Meaning says what a property guarantees, or "" if that is unknown.
func Meaning(r *report.Report, q checker.PropertyResult) string {
	switch q.Kind {
	case "run-time":
		return "the model itself runs without an error"
	case "deadlock":
		return "no run ends in a deadlock"
	}
	if q.Kind == "assert" && words.IsWriteWithoutLock(q.Name) {
		return words.UnlockedWrite().Holds
	}
	if isStartersRelease(r, q.Name) && r.Meanings[q.Name].Says == "" {
		return words.IdleRelease().Holds
	}
	return r.Meanings[q.Name].Says
}

// decisionText says whether a property holds. untested is from [whyUntested].
func decisionText(r *report.Report, q checker.PropertyResult, untested string) string {
	switch q.Decision {
	case checker.Holds:
		return cmp.Or(untested, strings.TrimSpace("holds "+onlyWith(r.Result, q)))
	case checker.Violated:
		return "VIOLATED after " + prose.Plural(q.Depth, "step")
	}
	return "undecided"
}

// Command returns the command line that repeats the check, or "".
func Command(r *report.Report) string {
	switch {
	case r.Command == "":
		return ""
	case r.Next > 0:
		return fmt.Sprintf("%s --next=%d", CheckCommand(r, r.Command), r.Next)
	}
	return CheckCommand(r, r.Command)
}

// WithWarnings appends the warnings about a user's model to a format's only free text.
func WithWarnings(text string, r *report.Report) string {
	if warnings := r.CaveatList.Warnings(); len(warnings) > 0 {
		return strings.TrimSuffix(text, ".") + ". " + strings.Join(warnings.Texts(), " ")
	}
	return text
}

// NoTrace explains why a report has no trace to draw.
func NoTrace(r *report.Report) string {
	if q := r.Violation(); q != nil && q.Shortest != nil {
		return r.Model.Name + ": " + noNext(r, q)
	}
	return fmt.Sprintf("%s is %s: there is no counterexample to show.", Subject(r), verdictWord(r))
}

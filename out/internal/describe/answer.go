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
)

// This file answers the user's question in their words. Every format opens with it.

// Answer returns the clause that follows the verdict: what can go wrong, or from what the
// lock is safe. It needs only the result of the search.
func Answer(r *report.Report) string {
	res := r.Result
	switch q := r.Violation(); {
	case q != nil:
		return Failing(r, q)
	case res.Verdict == checker.Safe:
		return safeScope(r)
	case res.Verdict == checker.Unsafe:
		return "a property is violated"
	case r.Run != nil:
		return "this run violates nothing, which says nothing about other runs"
	case r.Walks != nil:
		return "random runs found no violation, which proves nothing"
	case res.Proof != nil:
		return "neither proved nor refuted for any number of clients"
	case onlyUnreached(res):
		return "no violation, but a required situation never occurs"
	}
	return "no violation so far, but the check could not finish"
}

// Lead is the [Answer] of a whole result. A harm that needs no fault comes before that of the counterexample.
func Lead(r *report.Report) string {
	if r.Faultless.Violated && r.Faultless.Property != r.Violation().Name {
		return prose.OneLine(wording(r, r.Faultless.Property).Fails)
	}
	return Answer(r)
}

// LeadCause is the [Cause] of the harm that [Lead] names.
func LeadCause(r *report.Report) string {
	const faultless = "This happens without any fault (--faults none)"
	switch q := r.Violation(); {
	case !r.Faultless.Violated:
		return Cause(r, q)
	case r.Faultless.Property == q.Name && q.FoundWith != "":
		return faultless + ", but the run below has one."
	case r.Faultless.Property == q.Name:
		return faultless + ", but the shortest run has one."
	default:
		return faultless + ". The run below has a fault, and shows another harm: " + Failing(r, q) + "."
	}
}

// wording says what a property means for the user. A model of their own speaks through its annotations.
func wording(r *report.Report, name string) words.Property {
	if p, ok := words.PropertyOf(r.Model.File, name); ok && r.Library {
		return p
	}
	m := r.Meanings[name]
	if m.Expression {
		m.Says = "the property " + name + " holds"
	}
	return words.Property{Holds: m.Says, Fails: cmp.Or(m.Broken, name+" is violated"), Harm: "violate " + name}
}

// Failing says what a violation means, as a clause.
func Failing(r *report.Report, q *checker.PropertyResult) string {
	switch {
	case requirementOf(r, q.Name) != nil:
		return "for availability: " + missed(*requirementOf(r, q.Name))
	case q.Kind == "deadlock":
		return "a run can reach a state that no step leaves"
	case q.Kind == "run-time":
		return "the model has a run-time error"
	case q.Trace != nil && q.Trace.Why.Failure != nil:
		return "the model's assertion fails: " + q.Name
	}
	return prose.OneLine(wording(r, q.Name).Fails)
}

// MissesRequirement reports whether the violation that a report shows is one of availability.
func MissesRequirement(r *report.Report) bool {
	return r.Violation() != nil && requirementOf(r, r.Violation().Name) != nil
}

func requirementOf(r *report.Report, property string) *report.Requirement {
	if i := slices.IndexFunc(r.Requirements, func(q report.Requirement) bool { return q.Property == property }); i >= 0 {
		return &r.Requirements[i]
	}
	return nil
}

func missed(q report.Requirement) string {
	if q.Flag == "outage" {
		return "the holder can lose the lock in an outage of " + q.Value
	}
	return "taking over from a dead holder can take more than " + q.Value
}

// onlyAvailability reports whether the model of a report is a product's loop.
func onlyAvailability(r *report.Report) bool {
	return len(r.Result.Properties) > 0 && requirementOf(r, r.Result.Properties[0].Name) != nil
}

// safeScope says what a SAFE covers, because many readers stop at its first line.
func safeScope(r *report.Report) string {
	var covered []string
	for _, q := range r.Requirements {
		covered = append(covered, map[bool]string{true: "an outage of ", false: "a takeover within "}[q.Flag == "outage"]+q.Value)
	}
	c := &r.Config
	switch {
	case onlyAvailability(r):
		return "for availability only: " + phrase.And(covered)
	case len(c.Faults) > 3 && len(c.FaultsOff) == 0 && c.Timing != "bounded":
		covered = slices.Insert(covered, 0, "every fault that the model has")
	default:
		covered = slices.Concat(checkedFaults(r), covered)
	}
	scope := "for " + phrase.And(covered)
	if r.Result.Proof != nil {
		scope = "with " + phrase.And(covered)
	}
	switch {
	case len(c.Faults) > 0:
	case len(c.FaultsOff) == 0:
		scope = "in every reachable state"
	case covered == nil:
		scope = "when nothing fails"
	}
	if r.Result.Proof != nil {
		scope = "for any number of clients, " + scope
	}
	switch mark := r.Qualifier.Mark; {
	case r.Vacuous == report.NoWrite || r.Vacuous == report.OneClient:
		return scope + ", but vacuous: " + r.Vacuous
	case r.Vacuous != "":
		return scope + ", but vacuous: no race ever occurs"
	case mark == report.NotApplicable && r.Qualifier.ActsAs != "":
		return "unless the fault also causes " + faultOf(r, r.Qualifier.ActsAs).Name + ", which it can"
	case mark == report.NotApplicable:
		return "because these faults cannot affect this lock"
	case mark == report.Untested || mark == report.Partial:
		return scope + ", but " + r.Qualifier.Why
	case mark == report.Restricted:
		return scope + ", with a restriction: " + r.Qualifier.Why
	}
	return scope
}

func checkedFaults(r *report.Report) (names []string) {
	for _, f := range r.Config.Faults {
		w := faultOf(r, f.Kind)
		name := w.Plural
		if f.Budget != nil && w.Lasting {
			name = "only " + prose.Plural(*f.Budget, "step") + " of " + w.Short
		} else if f.Budget != nil && *f.Budget == 1 {
			name = "one " + w.Noun + w.Aside
		} else if f.Budget != nil {
			name = fmt.Sprintf("up to %d %s", *f.Budget, w.Plural)
		}
		if f.Length != "" {
			name += " of up to " + f.Length
		}
		names = append(names, name)
	}
	return names
}

// faultOf describes a fault in the terms of a report's lock.
func faultOf(r *report.Report, kind string) words.Fault {
	f := words.FaultOf(r.Backend, kind)
	f.What = cmp.Or(r.OwnFaults[kind], f.What)
	return f
}

// Cause says what a violation takes, or returns "". Like [Answer], it needs no further search.
func Cause(r *report.Report, q *checker.PropertyResult) string {
	if q == nil || q.Trace == nil || len(r.Config.Faults)+len(r.Config.FaultsOff) == 0 {
		return ""
	}
	if required := requirementOf(r, q.Name); required != nil && required.Outage != nil {
		return "That means downtime. An unfenced holder that works on can also overwrite data."
	} else if required != nil {
		return "That means downtime. It says nothing about your data."
	}
	var kinds, names []string
	count := map[string]int{}
	for _, s := range q.Trace.Steps {
		if count[s.Fault]++; s.Fault != "" && count[s.Fault] == 1 {
			kinds = append(kinds, s.Fault)
		}
	}
	for _, kind := range kinds {
		if f := faultOf(r, kind); count[kind] == 1 {
			names = append(names, f.Name)
		} else {
			names = append(names, fmt.Sprintf("%d %s", count[kind], f.Plural))
		}
	}
	switch faults := phrase.And(names); {
	case names == nil && r.IgnoredTimers:
		return "This needs no fault if the model's timers may fire at any time."
	case names == nil:
		return "This happens without any fault."
	case r.Config.Timing == "any" && len(r.CaveatList.Of(report.CaveatIgnored)) > 0 && count["pause"]+count["freeze"]+count["delay"] > 0:
		return "All it takes is " + faults + ", which can have any length in this check."
	default:
		return "All it takes is " + faults + "."
	}
}

// Promise says what a SAFE guarantees, and what a reader might wrongly add to that.
func Promise(r *report.Report) []string {
	if r.Result.Verdict != checker.Safe || onlyAvailability(r) {
		return nil
	}
	var holds []string
	for i, q := range r.Result.Properties {
		if text := wording(r, q.Name).Holds; text != "" && (i == 0 || q.Kind == checker.KindLeadsTo) {
			holds = append(holds, text)
		}
	}
	if !r.Library && (holds == nil || r.Model.Title == "") { // plain Murphi has only expressions
		return []string{AllHold(r.Result) + "."}
	}
	promise := strings.Join(holds, ", and ")
	if except, _ := Except(r); promise != "" && except != "" { // it must not seem to deny the exceptions
		promise = "SAFE means that " + promise
	}
	sentences := nonEmpty(prose.Sentence(promise))
	e := cmp.Or(r.Exposure, &report.Exposure{})
	if e.Reading.Untested() && e.Fenced {
		sentences = append(sentences, "A job that reads first is untested, and needs the token checked on reads too.")
	}
	if e.BothAct == nil && slices.ContainsFunc(r.Result.Covers, func(c checker.CoverResult) bool { return c.Name == "two believers" && c.Reached }) {
		sentences = append(sentences, "Two clients can still both act as holder, so an email could be sent twice.")
	}
	return sentences
}

// Caveats returns those of a result as sentences.
func Caveats(r *report.Report) []string {
	if r.Vacuous == "" {
		return r.Caveats
	}
	return append([]string{"This is vacuous: " + r.Vacuous + "."}, r.Caveats...)
}

// Conditions sorts the caveats of a result under a few labels. It omits only those that [Answer] has said.
func Conditions(r *report.Report) Facts {
	texts := map[string][]string{}
	list := r.CaveatList
	if list == nil { // a program made the report
		for _, text := range Caveats(r) {
			list = append(list, report.Caveat{Text: text})
		}
	}
	for _, c := range list {
		label, text := "Note", cmp.Or(c.Brief, c.Text)
		if c.Kind == report.CaveatIgnored && r.Bounded != nil { // the timed result uses the durations
			continue
		}
		if c.Kind == report.CaveatRestricted && r.Result != nil && r.Result.Verdict == checker.Safe && r.Vacuous == "" && r.Qualifier.Mark == report.Restricted && !onlyAvailability(r) {
			continue
		}
		switch c.Kind {
		case report.CaveatAssumed, report.CaveatPrecondition, report.CaveatRestricted, report.CaveatConfig:
			label = "Assumes"
		case report.CaveatUntested:
			label = "Untested"
		case report.CaveatVacuous:
			label = "Vacuous"
		case report.CaveatIgnored:
			label = "Ignored"
		case report.CaveatSliced: // about the counts, which only the long result has
			continue
		}
		if label != "Note" && !strings.Contains(text, ". ") {
			text = strings.TrimSuffix(text, ".")
		}
		texts[label] = append(texts[label], text)
	}
	var facts Facts
	for _, label := range []string{"Vacuous", "Untested", "Assumes", "Ignored", "Note"} {
		facts = facts.With(label, texts[label]...)
	}
	return facts
}

// Unchecked names what a timed SAFE or a proof cannot decide, or returns "".
func Unchecked(r *report.Report) string {
	if r.Result.Verdict != checker.Safe {
		return ""
	}
	return skipped(r)
}

func skipped(r *report.Report) string {
	for _, s := range r.Skipped {
		if s.Flags != "" {
			return "whether " + wording(r, s.Name).Fails + "; that needs " + s.Flags
		}
	}
	return ""
}

// ModelName names what was checked.
func ModelName(m report.Model) string { return strings.Join(nonEmpty(m.Name, m.Title), ": ") }

// Searched says in one line what a SAFE was checked on.
func Searched(r *report.Report) string {
	text := cmp.Or(r.Model.Title, r.Model.Name) + ": every order of events"
	var sizes []string
	for _, p := range r.Config.Params {
		if p.Flag == "clients" && r.Result.Proof == nil || p.Flag == "nodes" {
			sizes = append(sizes, p.Value+" "+strings.TrimSuffix(p.Flag, map[bool]string{true: "s"}[p.Value == "1"]))
		}
	}
	if sizes != nil {
		text += " for " + phrase.And(sizes)
	}
	if e := r.Exposure; e != nil && e.Reading.Untested() && !e.Fenced { // [Promise] says so of a fenced lock
		text += " that write without reading"
	}
	if r.Config.Rounds != "" {
		text += ", with at most " + r.Config.Rounds + " acquisitions each"
	}
	return text
}

// Opening is the whole answer after [Answer], for formats that are written in one piece.
func Opening(r *report.Report) (sentences []string, facts Facts) {
	if r.Result.Verdict != checker.Safe {
		return nonEmpty(LeadCause(r), strings.Join(TimingClaim(r), " ")), append(Fix(r, false), Open(r)...)
	}
	sentences = append(Promise(r), strings.Join(TimingClaim(r), " "))
	heading, risks := Exposed(r, 0)
	for _, risk := range risks {
		facts = facts.With("Risk", prose.Sentence(risk.String()))
	}
	facts = append(facts, Open(r)...).With("Left out", Unmodelled(r))
	return nonEmpty(append(sentences, heading)...), facts
}

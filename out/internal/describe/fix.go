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

// Fix says what to do about an UNSAFE, or about the risks beside a SAFE, and what that leaves.
func Fix(r *report.Report) Facts {
	switch q := r.Violation(); {
	case r.Result.Verdict == checker.Safe && r.Exposure != nil:
		return riskFix(r)
	case q == nil || q.Kind == "run-time": // no setting repairs a bug in the model
		return Deployed(r)
	case r.Exposure != nil:
		return slices.Concat(Deployed(r), leaseFirst(r.Exposure.Lease), violationFix(r))
	}
	for _, m := range r.Remedies { // a program added only these
		if m.Params != nil && m.Verdict == checker.Safe {
			return Deployed(r).With("Fix", fixText(&report.Fix{Flags: m.Flags, Title: m.Title}, true)+" It was checked only under these faults.")
		}
	}
	return Deployed(r)
}

// leaseFirst says which lease the work needs, because no other repair lets such a job finish.
func leaseFirst(l *report.LongerLease) Facts {
	if l == nil {
		return nil
	}
	text := "Your work of " + l.Work + " outlasts the lease. Raise " + l.Option + " to " + l.Value
	if l.StopsRenewal {
		text += ", or omit it so that the lock is renewed"
	}
	return Facts{}.With("First", text+". Faults need the fix below too.")
}

// The labels of the facts whose texts are commands.
const (
	VerifyLabel = "Verify"
	CodeLabel   = "Code"
)

// Recipes returns the commands that print code for the repairs of a result, the best repair first.
func Recipes(r *report.Report) []string {
	e := r.Exposure
	if e == nil {
		return nil
	} else if e.VersionFirst {
		return append(versionCode(e), lockCode(r)...)
	}
	return append(lockCode(r), versionCode(e)...)
}

// lockCode returns the command for the lock's own recipe, if data is at stake and the text names
// a repair of this lock. It is never offered against a fault that only a replacement withstands.
func lockCode(r *report.Report) []string {
	e, q := r.Exposure, r.Violation()
	named := e.Fix != nil || e.Reading != nil && e.Reading.Flags != ""
	if e.VersionFirst {
		named = fixesBlindWrites(e)
	}
	if !named || e.Recipe == "" || e.VersionCheck || q != nil && !words.LosesData(q.Name) || replaces(e, askedFaults(r)) || beyondRecipes(r) {
		return nil
	}
	return []string{"lockcheck code " + e.Recipe + " --part recipe"}
}

// beyondRecipes reports whether the repair needs more than a recipe shows. A recipe guards one
// record, and sends no sequence number.
func beyondRecipes(r *report.Report) bool {
	return addsSequence(r.Exposure.Fix) || slices.ContainsFunc(r.Config.Params, func(p report.Param) bool {
		return p.Value == "two-resources" || p.Value == "token-sequence"
	})
}

// addsSequence reports whether a repair, which may be nil, numbers the writes of one holder.
func addsSequence(fix *report.Fix) bool {
	return fix != nil && fix.Params["guard"] == "token-sequence"
}

// askedFaults returns the faults of the check itself.
func askedFaults(r *report.Report) (faults []report.FaultEffect) {
	for _, f := range r.Config.Faults {
		faults = append(faults, report.FaultEffect{Kind: f.Kind})
	}
	return faults
}

// replaces reports whether the lock's replacement is the cure for one of some faults.
func replaces(e *report.Exposure, faults []report.FaultEffect) bool {
	cured := func(f report.FaultEffect) bool { return slices.Contains(e.Replacement.Faults, f.Kind) }
	return e.Replacement != nil && (e.Replacement.Faults == nil || slices.ContainsFunc(faults, cured))
}

// lostUpdate says that a job which reads is not safe, and what to add. It fits on one line.
func lostUpdate(job *report.ReadingJob) string {
	if job.Flags == "" {
		return "A job that reads first can still lose an update (--workload rmw)."
	}
	return "A job that reads first can lose an update. Fence its reads (" + job.Flags + ")."
}

// blindJob is the condition of a claim that is not known to hold for a job that reads.
const blindJob = "the job writes without reading"

// writesBlindly reports whether a check is about data, but not about an update that a job can lose.
func writesBlindly(r *report.Report) bool {
	return words.LosesData(r.Exposure.Property) &&
		!slices.ContainsFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return q.Name == "no-lost-update" })
}

// readingGap says what a repair is not known to do for a job that reads, or returns "".
func readingGap(fix *report.Fix) string {
	switch {
	case fix.Reading == nil || fix.Reading.Outcome == report.Harmless:
		return ""
	case fix.Reading.Outcome == report.Breaks:
		return lostUpdate(fix.Reading)
	}
	return "A job that reads first is untested."
}

func violationFix(r *report.Report) Facts {
	e := r.Exposure
	switch {
	case e.VersionFirst:
		return versionFirst(r, r.Command != "")
	case e.Fix == nil:
		return Facts{}.With("Fix", noFix(r, askedFaults(r)))
	}
	left, open := breaking(e.Fix.Faults), report.WithOutcome(e.Fix.Faults, report.NotDecided)
	verified := r.Command != "" && !e.Fix.Unverified
	sentences := append([]string{fixText(e.Fix, !verified)}, stillViolated(r)...)
	switch {
	case len(left) > 0:
		sentences = append(sentences, evenThen(r, left), remedy(r, left, ""))
	case len(open) == 0 && len(e.Fix.Faults) > 0:
		claim := "Then no single fault in the model can " + wording(r, e.Property).Harm
		if e.Fix.Reading == nil && writesBlindly(r) { // otherwise [readingGap] speaks for a job that reads
			claim += ", if " + blindJob
		}
		sentences = append(sentences, claim+".")
	}
	if name := r.Violation().Name; len(open) > 0 && (name == e.Property || words.LosesData(name)) { // they are open only as to that harm
		sentences = append(sentences, "Its effect on "+phrase.Or(faultNames(r, open))+" is not decided.")
	}
	facts := Facts{}.With("Fix", joined(append(sentences, readingGap(e.Fix))...))
	if verified {
		facts = facts.With(VerifyLabel, "lockcheck check "+e.Fix.Command)
	}
	return append(facts.With(CodeLabel, lockCode(r)...), versionSecond(e)...)
}

// riskFix says what helps against the risks that [Exposed] lists.
func riskFix(r *report.Report) Facts {
	e := r.Exposure
	broken := breaking(e.Faults)
	if e.VersionFirst {
		return versionFirst(r, false)
	}
	var texts []string
	if job := e.Reading; job != nil && job.Outcome == report.Breaks && job.Flags != "" && e.Fix == nil {
		texts = append(texts, "Let storage check the token on reads too ("+job.Flags+").")
	}
	if e.Fix != nil {
		left := breaking(e.Fix.Faults)
		open := slices.DeleteFunc(report.WithOutcome(e.Fix.Faults, report.NotDecided), func(f report.FaultEffect) bool {
			return report.EffectOf(broken, f.Kind).Outcome == ""
		})
		text := joined(fixText(e.Fix, true), readingGap(e.Fix), evenThen(r, left))
		if len(left) > 0 {
			text = joined(text, remedy(r, left, ""))
		}
		if len(open) > 0 {
			text += " It may not stop " + phrase.Or(shortNames(r, open)) + "."
		}
		texts = append(texts, text)
	} else if len(broken) > 0 {
		texts = append(texts, noFix(r, broken))
	}
	return append(Facts{}.With("Fix", texts...).With(CodeLabel, lockCode(r)...), versionSecond(e)...)
}

func joined(sentences ...string) string { return strings.Join(nonEmpty(sentences...), " ") }

// subjects are the words that begin a title which states what is true after a repair.
var subjects = []string{"a", "an", "the", "each", "every", "both", "your", "storage", "reads", "writes"}

// instruction turns the title of a repair into something to do. A model may declare either form:
// "use the database's clock", or "each waiter watches the znode before its own".
func instruction(title string) string {
	if first, _, _ := strings.Cut(title, " "); slices.Contains(subjects, strings.ToLower(first)) {
		return "make sure that " + strings.ToLower(first) + title[len(first):]
	}
	return title
}

// fixText describes a repair in the product's terms.
func fixText(fix *report.Fix, withFlags bool) string {
	text := prose.Capitalize(instruction(fix.Title))
	if fix.Token != "" && fix.Fencing {
		text = "Let storage reject older tokens"
	}
	text = joined(fix.Token, text)
	switch {
	case fix.Reading == nil || fix.Reading.Flags == "":
	case fix.Fencing:
		text += ", on reads too"
	default:
		text += ". Let storage check the token on reads too"
	}
	if fix.After != "" {
		text = prose.Sentence(instruction(fix.After)) + " " + text
	}
	if withFlags {
		text += " (" + fix.Flags + ")"
	}
	return strings.TrimSpace(text) + "."
}

// lesserLeft returns the less severe property that the check violates with its fix, or "". A loss
// of data is reported through the faults that cause it.
func lesserLeft(e *report.Exposure) string {
	if name := e.Fix.Leaves; !words.LosesData(name) && name != e.Property {
		return name
	}
	return ""
}

// evenThen names the faults that a repair leaves, or returns "".
func evenThen(r *report.Report, left []report.FaultEffect) string {
	if len(left) == 0 {
		return ""
	}
	return "Even then, " + phrase.Or(faultNames(r, left)) + " can " + harmOf(r, left) + "."
}

// remedy says what stops the faults that the best repair leaves, if a better token would.
// It calls them object, or else uses a pronoun.
func remedy(r *report.Report, left []report.FaultEffect, object string) string {
	e := r.Exposure
	text := wording(r, e.Property).Remedy
	if len(left) == 1 && report.EffectOf(e.Fix.Faults, left[0].Kind).Property == "no-lost-write" {
		text = synchronousReplication(r)
	} else if e.Version != nil { // it follows
		return ""
	} else if replaces(e, left) {
		text = e.Replacement.Title + "."
	} else if text == "" || len(left) == 0 || !e.Fix.Fencing && !e.NoToken {
		return ""
	}
	return "To stop " + cmp.Or(object, prose.Verb(len(left), "it", "them")) + ", " + prose.Uncapitalize(text)
}

// synchronousReplication says how to keep committed writes in a failover, in the product's terms.
func synchronousReplication(r *report.Report) string {
	for _, m := range r.Remedies {
		if len(m.Params) == 1 && m.Params["replication"] == "synchronous" {
			return prose.Sentence(instruction(m.Title))
		}
	}
	return wording(r, "no-lost-write").Remedy
}

// stillViolated says what the best repair leaves of the check itself, if it does not make it SAFE.
func stillViolated(r *report.Report) (sentences []string) {
	e := r.Exposure
	if name := lesserLeft(e); name != "" {
		sentences = append(sentences, "That stops this violation, but "+wording(r, name).Fails+".")
	}
	if e.Fix.NeedsFault {
		sentences = append(sentences, "Then it takes a fault before "+wording(r, r.Violation().Name).Fails+".")
	}
	return sentences
}

// noFix says what helps where no repair does.
func noFix(r *report.Report, faults []report.FaultEffect) string {
	e := r.Exposure
	property := e.Property
	if q := r.Violation(); q != nil {
		property = q.Name
	}
	remedy := wording(r, property).Remedy
	if replaces(e, faults) && words.LosesData(property) {
		remedy = prose.Sentence(e.Replacement.Title)
	}
	promising := slices.IndexFunc(r.Remedies, func(m report.Remedy) bool { return m.Params != nil && m.Verdict == checker.Incomplete })
	switch {
	case replaces(e, faults) && e.Replacement.Recipe == "": // the product has no setting that helps
		return prose.Sentence(e.Replacement.Title)
	case e.NoToken && wording(r, property).NeedsToken():
		return "This lock has no fencing token. " + remedy
	case e.FixUndecided && promising >= 0:
		m := r.Remedies[promising]
		return "Try " + m.Flags + ": " + m.Title + ". A quick search found no violation with it, but did not finish."
	case e.FixUndecided:
		return strings.TrimSpace("A quick search found no repair; `lockcheck explain` searches longer. " + remedy)
	case e.FencingFails && property == e.Property:
		return strings.TrimSpace("This lock's own fencing token does not help. " + remedy)
	case r.Diagnosis != nil && r.Diagnosis.Edits != nil: // they are the settings that help
		return remedy
	case e.Timed && r.Renewal != nil:
		return strings.TrimSpace("`lockcheck threshold` shows whether a longer lease helps. " + remedy)
	case r.Library || len(r.Remedies) > 1:
		return strings.TrimSpace("No known setting of this lock helps. " + remedy)
	}
	return ""
}

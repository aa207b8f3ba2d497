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

// The labels of the facts whose texts are commands.
const (
	VerifyLabel = "Verify"
	CodeLabel   = "Code"
)

// A brief result has this many columns beside a label, and this many lines for a fix.
const briefColumns, briefFixLines = 70, 3

// Fix says what to do about an UNSAFE, and what that leaves.
func Fix(r *report.Report, brief bool) Facts {
	q, e, facts := r.Violation(), r.Exposure, Deployed(r)
	switch {
	case q == nil || q.Kind == "run-time": // no setting repairs a bug in the model
		return facts
	case e == nil: // a program may have added only the list
		if i := slices.IndexFunc(r.Remedies, func(m report.Remedy) bool { return m.Params != nil && m.Verdict == checker.Safe }); i >= 0 {
			return facts.With("Fix", fixText(&report.Fix{Flags: r.Remedies[i].Flags, Title: r.Remedies[i].Title}, true, brief))
		}
		return facts
	case r.Faultless.Violated && r.Faultless.Property != q.Name && (e.Fix == nil || e.Fix.Leaves != ""):
		return facts.With("First", "Repair the harm that needs no fault. Add --faults none to see its run.")
	}
	if facts = facts.With("First", longerLease(e.Lease)); e.Fix == nil {
		return facts.With("Fix", noFix(r, q.Name, askedFaults(r)))
	}
	verified := r.Command != "" && !e.Fix.Unverified
	if facts = facts.With("Fix", fixText(e.Fix, !verified, brief)); verified {
		facts = facts.With(VerifyLabel, "lockcheck check "+e.Fix.Command)
	}
	return facts.With(CodeLabel, Recipes(r)...).With("Even so", leftBy(r, brief))
}

// longerLease says which lease the work needs, because no other repair lets such a job finish.
func longerLease(l *report.LongerLease) string {
	if l == nil {
		return ""
	}
	text := "Your work of " + l.Work + " outlasts the lease. Raise " + l.Option + " to " + l.Value
	if l.StopsRenewal {
		text += ", or omit it so that the lock is renewed"
	}
	return text + "."
}

// Recipes returns the command that prints code for the fix, if a recipe shows it. A recipe guards
// one record, and sends no sequence number.
func Recipes(r *report.Report) []string {
	e := r.Exposure
	if e == nil || e.Fix == nil || e.Recipe == "" || !words.LosesData(e.Fix.Property) {
		return nil
	}
	beyond := func(p report.Param) bool {
		value := cmp.Or(e.Fix.Params[p.Flag], p.Value)
		return value == "two-resources" || value == "token-sequence"
	}
	switch {
	case e.Version != nil && e.Fix.After != "": // its recipe has no lock to change
		return nil
	case e.Version != nil:
		return []string{"lockcheck code " + e.Recipe + " --part version-check"}
	case e.VersionCheck || replaces(e, askedFaults(r)) || slices.ContainsFunc(r.Config.Params, beyond):
		return nil
	}
	return []string{"lockcheck code " + e.Recipe + " --part recipe"}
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

// fixText describes a repair in the product's terms. If brief, it may omit how to get the token.
func fixText(fix *report.Fix, withFlags, brief bool) string {
	text := instruction(fix.Title)
	if fix.Fencing {
		text = "let storage reject stale fencing tokens, on reads and writes"
	}
	if withFlags {
		text += " (" + fix.Flags + ")"
	}
	text = joined(prose.Sentence(instruction(fix.After)), prose.Sentence(text))
	if whole := joined(text, fix.Token); !brief || len(prose.Wrap(whole, briefColumns)) <= briefFixLines {
		return whole
	}
	return text
}

// ShortRepair names the fix as an imperative clause, for a table. It returns "" if there is none.
func ShortRepair(e *report.Exposure) string {
	switch fix := e.Fix; {
	case e.SameJob:
		return "make the job idempotent"
	case fix == nil && e.Replacement != nil:
		return prose.Uncapitalize(e.Replacement.Title)
	case fix == nil:
		return ""
	}
	text := instruction(e.Fix.Title)
	if e.Fix.Fencing {
		text = "fence reads and writes"
	}
	text = strings.Join(nonEmpty(prose.Uncapitalize(instruction(e.Fix.After)), prose.Uncapitalize(text)), ", and ")
	return text + " (" + e.Fix.Flags + ")"
}

// fixSize says that a fix was found on a smaller check than was asked for, or returns "".
func fixSize(e *report.Exposure) string {
	if e.Fix == nil || e.Size == "" {
		return ""
	}
	return "That was checked only with " + e.Size + "."
}

// leftBy names the worst harm that is known to remain with the fix, or returns "". If brief, it
// names as many faults as fit on one line.
func leftBy(r *report.Report, brief bool) (text string) {
	fix := r.Exposure.Fix
	left := breaking(fix.Faults)
	switch {
	case fix.NeedsFault:
		return "A fault can still " + wording(r, fix.Left.Property).Harm + "."
	case fix.Leaves != "" && (len(left) == 0 || fix.Leaves == r.Exposure.Property || words.LosesData(fix.Leaves)):
		return prose.Sentence(wording(r, fix.Left.Property).Fails)
	}
	names := shortNames(r, left)
	for n := len(names); n > 0 && (text == "" || brief && prose.Columns(text) > briefColumns); n-- {
		if text = phrase.Or(names); n < len(names) {
			text = fmt.Sprint(strings.Join(names[:n], ", "), " or ", prose.Plural(len(names)-n, "other fault"))
		}
		text = prose.Sentence(text + " can " + harmOf(r, left))
	}
	return text
}

// noFix says what helps against some faults where no repair of the lock is known to. No search
// backs that, so it has no command.
func noFix(r *report.Report, property string, faults []report.FaultEffect) string {
	e, w := r.Exposure, wording(r, property)
	remedy, data := w.Remedy, words.LosesData(property)
	if replaces(e, faults) && data {
		remedy = prose.Sentence(e.Replacement.Title)
	}
	switch {
	case e.SameJob:
		return "Both holders run the same job, so checking its writes is not enough. " + words.Idempotent
	case replaces(e, faults) && e.Replacement.Recipe == "": // the product has no setting that helps
		return prose.Sentence(e.Replacement.Title)
	case e.NoToken && w.NeedsToken():
		return joined("This lock has no fencing token.", remedy)
	case e.FixUndecided: // [Open] says so
		return ""
	case e.FencingFails && data && remedy != "":
		return joined("This lock's own fencing token is not enough for these faults.", remedy)
	}
	return remedy
}

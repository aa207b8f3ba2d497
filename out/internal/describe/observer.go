package describe

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// This file words what only the observer of the short models finds.

// crossesResources reports whether an old holder is known to write one resource after a newer holder wrote another.
func crossesResources(e *report.Exposure) bool {
	return e.CrossResource != nil && e.CrossResource.Outcome == report.Breaks
}

func crossResourceRisk(e *report.Exposure) Risk {
	return Risk{Text: "an old holder can write one resource after a newer holder wrote another", Flags: e.CrossResource.Flags}
}

// isObserversAssertion reports whether a name stands for no-write-without-lock of the observer. A
// model may have a property of its own by that name.
func isObserversAssertion(r *report.Report, property string) bool {
	if !words.IsWriteWithoutLock(property) {
		return false
	}
	isViolatedAssertion := func(q checker.PropertyResult) bool { return q.Name == property && report.WritesWithoutLock(q) }
	if r.Result == nil || slices.ContainsFunc(r.Result.Properties, isViolatedAssertion) {
		return true
	}
	isOwn := func(q checker.PropertyResult) bool { return q.Name == property && q.Kind != "assert" }
	return !slices.ContainsFunc(r.Result.Properties, isOwn)
}

// isStartersRelease reports whether a name stands for release-frees of a starter, and not for a property
// that the model describes itself.
func isStartersRelease(r *report.Report, property string) bool {
	return property == words.ReleaseFrees && r.Meanings[property].Broken == ""
}

// ModelHint says what to change in a short model if its violation may be none of the real lock, or returns "".
func ModelHint(r *report.Report, q *checker.PropertyResult) string {
	return cmp.Or(leavingHint(q), lockLeftToExpire(r, q))
}

// lockLeftToExpire says what to do if a lock violates release-frees on purpose. It returns "" for any other violation.
func lockLeftToExpire(r *report.Report, q *checker.PropertyResult) string {
	if !isStartersRelease(r, q.Name) {
		return ""
	}
	kind := "invariant"
	if q.Kind == "assert" {
		kind = "assertion"
	}
	return "If your clients leave the lock to expire on purpose, delete the " + kind + " " + words.ReleaseFrees + "."
}

// unlockedWrite says who wrote without the lock. A model that does not report a grant looks the same.
func unlockedWrite(t *checker.Trace) string {
	writer := "A client"
	if len(t.Why.Clients) == 1 {
		writer = t.Why.Clients[0]
	}
	hint := "If it did acquire the lock, call note_grant there, and take stamp_of(c) when the job computes the value."
	if isGoTrace := len(t.Steps) > 0 && t.Steps[0].Party != ""; isGoTrace {
		hint = "If it did acquire the lock, call Grant there, and take the Stamp when the job computes the value."
	}
	return writer + " wrote without the lock. " + hint
}

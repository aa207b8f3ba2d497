package report

import (
	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// FailsStep reports whether a property is violated by a run-time error or a write without the lock.
// Such a step ends its run, so it may cause or hide other violations.
func FailsStep(p checker.PropertyResult) bool {
	return p.Decision == checker.Violated && p.Kind == "run-time" || WritesWithoutLock(p)
}

// WritesWithoutLock reports whether a property is the observer's assertion, and is violated.
func WritesWithoutLock(p checker.PropertyResult) bool {
	return p.Decision == checker.Violated && p.Kind == "assert" && words.IsWriteWithoutLock(p.Name)
}

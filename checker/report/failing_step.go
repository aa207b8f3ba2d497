package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// CorrectRunTimeError says why a model with a run-time error can neither pass a gate nor be stored.
const CorrectRunTimeError = "the model has a run-time error, which may cause or hide other violations; correct it"

// FailsStep reports whether a property is violated by a run-time error or a write without the lock.
// Such a step ends its run, so it may cause or hide other violations.
func FailsStep(p checker.PropertyResult) bool {
	return p.Decision == checker.Violated && p.Kind == "run-time" || WritesWithoutLock(p)
}

// WritesWithoutLock reports whether a property is the observer's assertion, and is violated.
func WritesWithoutLock(p checker.PropertyResult) bool {
	return p.Decision == checker.Violated && p.Kind == "assert" && words.IsWriteWithoutLock(p.Name)
}

// HasUnexpectedRunTimeError reports whether the model has a run-time error that the user does not expect
// by name. Its UNSAFE then says nothing about the lock.
func (c *Compared) HasUnexpectedRunTimeError() bool {
	isExpected := func(p WantedProperty) bool { return p.Name == RunTimeError && p.Decision == checker.Violated.String() }
	return c.Report != nil && c.Report.Result.Violates(RunTimeError) && !slices.ContainsFunc(c.Wanted.Properties, isExpected)
}

// HasRunTimeError reports whether one of the checks behind some figures has a run-time error.
func (l CaveatList) HasRunTimeError() bool {
	return slices.ContainsFunc(l, func(c Caveat) bool { return c.Step == RunTimeError })
}

package availability

import (
	"errors"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice/limits"
)

// An outcome is what a model's rules say about its declared takeover time.
type outcome int

const (
	uncontradicted  outcome = iota // the slowest run was not needed, as for the library's models
	unconfirmed                    // a limit has ended a search
	withinDeclared                 // every run keeps the declared time
	withinRequired                 // some run exceeds the declared time, but none --max-failover
	onlyDeclared                   // the model cannot be judged by its slowest run
	exceedsRequired                // the lock can still stand at --max-failover
	leftStuck                      // in some run, a crash leaves the lock stuck for good
	neverFreed                     // a crash allows no takeover, so the lock is at fault and not the declaration
)

// A Confirmation is an outcome, with the details that a result shows of it.
type Confirmation struct {
	outcome outcome

	limit  *checker.Limit // what left it unconfirmed
	bound  string         // the time that the runs keep or exceed, for withinRequired and exceedsRequired
	reason string         // why it is onlyDeclared, as a clause
	waiter string         // what a takeover in time still assumes, as a clause

	run     *limits.MissedTakeover // shows exceedsRequired or leftStuck; it may be nil
	setback time.Duration          // the part of bound that a clock adds to that run by stepping back
}

// stoppedBy returns the confirmation of a search that a limit has ended.
func stoppedBy(limit *checker.Limit) Confirmation {
	return Confirmation{outcome: unconfirmed, limit: limit}
}

// Limit returns what ended a search early, or nil.
func (c Confirmation) Limit() *checker.Limit { return c.limit }

// Correct changes the figures that a model declares to what its rules show.
func (c Confirmation) Correct(a *report.Availability) {
	switch c.outcome {
	case neverFreed:
		setBlocked(a)
	case leftStuck:
		setAfterCrash(a, report.Wait{Never: true, Stuck: true})
	case exceedsRequired:
		worst := a.WorstWait()
		unknown := "in the model, a dead holder's lock can still stand after " + c.bound
		setAfterCrash(a, report.Wait{Exceeds: c.bound, Unknown: unknown, Setback: worst.Setback, Steps: worst.Steps})
	case withinRequired:
		worst := a.WorstWait()
		worst.Longest = c.bound
		worst.AtMost = true
		setAfterCrash(a, worst)
	case onlyDeclared:
		a.OnlyDeclared = c.reason
	}

	if i := slices.Index(a.Assumptions, declarationSuffices); i >= 0 {
		a.Assumptions[i] = c.assumes()
	}
}

// declarationSuffices is what the takeover time of a user's model assumes unless its slowest run is judged.
const declarationSuffices = "the model's `--! takeover` is not too short"

// freeOnceNotHeld is what the search for the slowest run assumes. It would miss a cleanup job that has to
// delete an expired row first.
const freeOnceNotHeld = "others can acquire once `holds` is false for the dead holder"

// assumes returns the clause that takes the place of [declarationSuffices].
func (c Confirmation) assumes() string {
	switch c.outcome {
	case withinDeclared, withinRequired:
		return freeOnceNotHeld + ", and " + c.waiter
	case onlyDeclared:
		return declarationSuffices + " (it is only declared: " + c.reason + "), and " + c.waiter
	}
	return declarationSuffices
}

// notes explains the corrected figures.
func (c Confirmation) notes() []string {
	switch {
	case c.outcome == neverFreed:
		return []string{blockedNote}
	case c.outcome == leftStuck:
		return []string{"whatever `--! takeover` says, in this model a crash can leave the lock or a client stuck for good, which makes `recoverable` fail"}
	case c.run != nil && c.setback > 0:
		return []string{"a clock that steps back adds " + formatDuration(c.setback) + " to the wait in the model's slowest run"}
	case c.outcome == withinRequired:
		return []string{"in some run of the model, a dead holder's lock stands for longer than `--! takeover` says"}
	}
	return nil
}

// errUnconfirmed says why a declared takeover time is unknown if a limit has ended its confirmation.
var errUnconfirmed = errors.New("its search did not finish")

// withoutSafe makes the result of a takeover's loop undecided if it is SAFE, since that rests on a
// declaration which a limit has left unconfirmed.
func withoutSafe(res *checker.Result, limit *checker.Limit) *checker.Result {
	if res.Verdict != checker.Safe {
		return res
	}
	open := *res
	open.Verdict = checker.Incomplete
	open.Limit = limit
	open.Properties = slices.Clone(res.Properties)
	for i := range open.Properties {
		open.Properties[i].Decision = checker.Undecided
	}
	return &open
}

// blockedNote explains the figures of [setBlocked].
const blockedNote = "whatever `--! takeover` says, in this model no other client gets the lock within 24h of its holder's crash; " +
	"look for a rule that `restarts` the expiry, or a condition that stops it"

// setBlocked makes the waits after a crash endless.
func setBlocked(a *report.Availability) { setAfterCrash(a, report.Wait{Never: true}) }

// setAfterCrash replaces the waits after a crash. A clean exit keeps its wait if that is declared apart.
func setAfterCrash(a *report.Availability, wait report.Wait) {
	for i, w := range a.Waits {
		if !slices.Equal(w.After, []report.Stop{report.StopExit}) {
			a.Waits[i] = wait
			a.Waits[i].After = w.After
		}
	}
	a.Shortest, a.Longest = "", wait.Longest
	a.Shortenings = nil
}

package availability

import (
	"errors"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/takeover"
)

// An outcome is what a model's rules say about its declared takeover time.
type outcome int

const (
	unsearched      outcome = iota // no search was needed, as for the library's models
	unconfirmed                    // a limit has ended a search
	unproven                       // the model shows neither that every takeover is in time, nor that one is late
	withinDeclared                 // every run keeps the declared time
	withinBound                    // every run keeps a longer time, which --max-failover allows
	exceedsRequired                // the others can still be blocked at --max-failover
	neverFreed                     // a crash allows no takeover
)

// A Confirmation is an outcome, with the details that a result shows of it.
type Confirmation struct {
	outcome outcome

	limit      *checker.Limit    // what left it unconfirmed
	gap        *checker.Gap      // what left it unproven
	bound      string            // the time that the runs keep or exceed, for withinBound and exceedsRequired
	takeover   takeover.Takeover // what a takeover in time assumes
	isDeclared bool              // the model has a `--! takeover` for a crash, which bound replaces

	shortfall *checker.Shortfall // if the search with a third client has run out

	slow    takeover.SlowRun // shows exceedsRequired
	setback time.Duration    // the part of bound that a clock adds to that run by stepping back
}

// stoppedBy returns the confirmation of a search that a limit has ended.
func stoppedBy(limit *checker.Limit) Confirmation {
	return Confirmation{outcome: unconfirmed, limit: limit}
}

// Limit returns why the takeover is undecided, or nil.
func (c Confirmation) Limit() *checker.Limit {
	if c.gap != nil {
		return report.Undecided(c.gap.String())
	}
	return c.limit
}

// withGap returns a result with the gap of an unproven takeover, if there is one.
func (c Confirmation) withGap(res *checker.Result) *checker.Result {
	if c.gap == nil {
		return res
	}
	return report.WithGaps(res, *c.gap)
}

// Correct changes the figures that a model declares to what its rules show.
func (c Confirmation) Correct(a *report.Availability) {
	switch c.outcome {
	case neverFreed:
		setBlocked(a)
	case exceedsRequired:
		worst := a.WorstWait()
		unknown := "in the model, the others can still be blocked after " + c.bound
		setAfterCrash(a, report.Wait{Exceeds: c.bound, OfOtherClient: c.slow.OfOtherClient, Unknown: unknown, Setback: worst.Setback, Steps: worst.Steps})
	case withinBound:
		worst := a.WorstWait()
		worst.Longest = c.bound
		worst.AtMost = true
		setAfterCrash(a, worst)
	case unconfirmed:
		setUnknown(a, errUnconfirmed)
		a.TakeoverUndecided = true
	case unproven:
		setUnknown(a, errors.New(c.gap.String()))
		a.TakeoverUndecided = true
	}

	if c.isInTime() && !c.takeover.HurriedRequest {
		includeRetries(a)
	}
	if assumes := c.assumes(); assumes != "" {
		a.Assumptions = append(a.Assumptions, assumes)
	}
	a.Assumptions = append(a.Assumptions, c.scope()...)
}

func (c Confirmation) isInTime() bool { return c.outcome == withinDeclared || c.outcome == withinBound }

// includeRetries notes that the waits after a crash have the interval between retries, since the model bounds it.
func includeRetries(a *report.Availability) {
	a.OwnRetry = false
	for i, w := range a.Waits {
		if isCleanExit(w) { // it is still the declared time
			a.Waits[i].Plus = "your retry interval"
		}
	}
}

func isCleanExit(w report.Wait) bool { return slices.Equal(w.After, []report.Stop{report.StopExit}) }

// assumes says which steps a takeover in time assumes to be prompt, as a clause, or returns "".
func (c Confirmation) assumes() string {
	if c.takeover.Hurried == nil {
		return ""
	}
	steps := "a waiting client takes each of the steps "
	if len(c.takeover.Hurried) == 1 {
		steps = "a waiting client takes the step "
	}
	steps += phrase.And(c.takeover.Hurried)
	if c.takeover.Slack > 0 {
		return steps + " within " + formatDuration(c.takeover.Slack)
	}
	return steps + " at once"
}

// scope says in clauses what the search that has found a takeover in time leaves out.
func (c Confirmation) scope() (clauses []string) {
	if !c.isInTime() {
		return nil
	}
	if own := c.takeover.Own; own != nil {
		clauses = append(clauses, "a crashed client stops its own steps until it restarts, and those are "+phrase.And(own)+
			"; label one `line S2` if it goes on without its client")
	}
	return append(clauses,
		"no second fault delays a takeover, and the new holder keeps the lock long enough to work",
		"a crash delays only the next takeover, and no later one",
	)
}

// addScope adds to the report of a check what its takeover leaves out.
func (c Confirmation) addScope(r *report.Report) {
	for _, clause := range c.scope() {
		r.OtherConditions = append(r.OtherConditions, report.Assumed(clause, ""))
	}
	if c.shortfall != nil {
		r.Result = new(*r.Result)
		r.Result.Shortfalls = append(slices.Clip(r.Result.Shortfalls), *c.shortfall)
	}
}

// notes explains the corrected figures.
func (c Confirmation) notes() (all []string) {
	if varied := c.slow.Varied; varied != nil {
		all = append(all, report.VariationNote(varied))
	}
	switch {
	case c.outcome == neverFreed:
		all = append(all, blockedNote)
	case c.slow.Shown != nil && c.setback > 0:
		all = append(all, "a clock that steps back adds "+formatDuration(c.setback)+" to the wait in the model's slowest run")
	case c.outcome == withinBound && c.isDeclared:
		all = append(all, "in some run of the model, the takeover takes longer than `--! takeover` says")
	}
	return all
}

// errUnconfirmed says why a declared takeover time is unknown if a limit has ended its confirmation.
var errUnconfirmed = errors.New("its search did not finish")

// blockedNote explains the figures of [setBlocked].
const blockedNote = "in this model no other client gets the lock within 24h of its holder's crash; " +
	"look for a rule that `restarts` the expiry, or a condition that stops it"

// setBlocked makes the waits after a crash endless.
func setBlocked(a *report.Availability) { setAfterCrash(a, report.Wait{Never: true}) }

// setAfterCrash replaces the waits after a crash. A clean exit keeps its wait if that is declared apart.
func setAfterCrash(a *report.Availability, wait report.Wait) {
	for i, w := range a.Waits {
		if !isCleanExit(w) {
			a.Waits[i] = wait
			a.Waits[i].After = w.After
		}
	}
	a.Shortest, a.Longest = "", wait.Longest
	a.Shortenings = nil
}

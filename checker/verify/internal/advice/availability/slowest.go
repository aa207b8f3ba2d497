package availability

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi/syntax"
)

// This file judges the takeover of a user's model by its slowest run.

// judgeSlowest holds every run of a model to its declared wait and, if one exceeds that, to the allowed wait.
// Both leave out the setback, which a clock that steps back adds to any wait.
func judgeSlowest(ctx context.Context, c subject.Check, declared, allowed, setback time.Duration) Confirmation {
	hold := limits.NewHold(ctx, c)
	wait := declared
	overrun := hold.Outlasts(wait)
	exceedsDeclared := overrun.Found
	if exceedsDeclared && allowed > declared {
		wait = allowed
		overrun = hold.Outlasts(wait)
	}

	switch {
	case overrun.Limit != nil:
		return stoppedBy(overrun.Limit)
	case overrun.Found:
		return Confirmation{outcome: exceedsRequired, bound: formatDuration(wait + setback), run: runText(hold.Run(overrun))}
	case overrun.Unjudged != "" && exceedsDeclared:
		return Confirmation{outcome: onlyDeclared, reason: "some run exceeds it, and " + overrun.Unjudged, waiter: waiterAssumption(c)}
	case overrun.Unjudged != "":
		return Confirmation{outcome: onlyDeclared, reason: overrun.Unjudged, waiter: waiterAssumption(c)}
	case exceedsDeclared:
		return Confirmation{outcome: withinRequired, bound: formatDuration(requiredTakeover(c)), waiter: waiterAssumption(c)}
	}
	return Confirmation{outcome: withinDeclared, waiter: waiterAssumption(c)}
}

// requiredTakeover returns --max-failover, or 0 if it is not given.
func requiredTakeover(c subject.Check) time.Duration {
	return durationOrZero(c.Request.MaxFailover).Truncate(resolution)
}

// waiterAssumption says what no search of a takeover shows, and what checks it, as a clause.
func waiterAssumption(c subject.Check) string {
	const notices = "a waiter notices the free lock"
	var liveness []string
	for _, property := range c.Model.Properties {
		if property.Prop == syntax.Liveness && !property.Uncalled {
			liveness = append(liveness, property.Title)
		}
	}
	untimed, err := c.With(subject.Change{Untimed: true, Faults: "crash"})
	if liveness == nil || err != nil {
		return notices + ", which only an untimed check of a `liveness` property can show"
	}
	return notices + "; check that with `lockcheck check " + untimed.CommandWith(nil, liveness[0]) + "`"
}

// runText tells a run with a crash in one line. It returns "" for nil.
func runText(run *checker.Trace) string {
	if run == nil {
		return ""
	}
	crash := slices.IndexFunc(run.Steps, func(step checker.Step) bool { return step.Fault == "crash" })
	steps := append(tell(run, 0, crash+1), tell(run, crash+1, len(run.Steps))...)
	return "the run in your model: " + strings.Join(steps, "; ")
}

// tell words a range of steps with their times. A step that repeats, such as a retry, is told once.
func tell(run *checker.Trace, from, to int) []string {
	var told []string
	times := map[string][]string{}
	for i := from; i < to; i++ {
		text := stepText(run.Steps[i])
		if times[text] == nil {
			told = append(told, text)
		}
		times[text] = append(times[text], timeOf(run, i))
	}

	for i, text := range told {
		when := "at " + times[text][0]
		if n := len(times[text]); n > 1 {
			when = fmt.Sprintf("%d times, from %s to %s", n, times[text][0], times[text][n-1])
		}
		told[i] = text + " (" + when + ")"
	}
	return told
}

func stepText(step checker.Step) string {
	call := step.Rule
	if step.Actor != "env" {
		call += "(" + step.Actor + ")"
	}
	return cmp.Or(strings.TrimRight(step.Say, ". "), call)
}

func timeOf(run *checker.Trace, step int) string {
	ns, _ := run.Times[step].Float64()
	return formatDuration(time.Duration(ns).Round(resolution))
}

package takeover

import (
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/timed"
	"lockcheck/model/murphi/syntax"
)

// This file looks for a takeover that is late although no step without an upper bound is slow.

// A SlowRun is the answer of [Rival.SlowRun].
type SlowRun struct {
	Found bool
	// Shown has the run. It is nil if the model cannot show it, as with a property fails-over of its own.
	Shown *MissedTakeover
	// OfOtherClient says that the client that crashes does not hold the lock.
	OfOtherClient bool
	// Varied says how the run differs from the defaults of the check, or is nil.
	Varied *checker.Variation

	Limit  *checker.Limit // the user's limit or interrupt that ended the search
	ranOut bool
}

// SlowRun looks for a run in which no rival has the lock at wait after the crash, although one wants it.
func (r *Rival) SlowRun(wait time.Duration) SlowRun {
	if lackForTakeover(r.check) != nil {
		return SlowRun{}
	}

	deadline := wait + time.Millisecond
	answer, o := r.searchEagerly(deadline, false)
	if timed.IsTimelock(answer.Err) {
		// The run must be later than the slack of all hurried steps together could make it.
		deadline += time.Duration(len(o.added)) * loopSlack
		answer, o = r.searchEagerly(deadline, true)
	}

	switch {
	case answer.Violates(isLate):
		late := propertyOf(answer.Result, isLate).Trace
		return SlowRun{Found: true, Shown: r.show(answer, o, deadline), OfOtherClient: !o.victimHeld(late), Varied: r.third}
	case answer.Outcome() == plan.CutShort:
		return SlowRun{Limit: answer.Limit}
	}
	return SlowRun{ranOut: answer.Outcome() == plan.TooLarge}
}

func (r *Rival) searchEagerly(deadline time.Duration, withSlack bool) (answer plan.Answer, o *observer) {
	change := plan.Change{
		Task:       "a rival that takes over late",
		Timed:      true,
		Safety:     true,
		Faults:     oneCrash,
		Params:     r.params(),
		Properties: []string{isLate},
		Durations:  map[string]string{waitFlag: deadline.String()},
		Extend: func(m *syntax.Model) error {
			o = newObserver(m, r.check)
			return o.hurryAll(withSlack)
		},
	}

	effort := plan.Effort{Budget: budget.SlowTakeover, First: true}
	switch {
	case r.third != nil:
		effort.Budget = budget.ExtraClient
		effort.MaxZonesOfState = budget.ZonesOfState
	case r.check.Request.MaxStates > 0:
		effort.Budget = budget.Size{}
	}
	answer = r.check.Try(r.ctx, change, effort)
	return answer, o
}

// victimHeld reports whether the client that crashes in a late run has the lock at that moment.
func (o *observer) victimHeld(late *checker.Trace) bool {
	crash, victim := o.crashIn(late)
	before := late.Start
	if crash > 0 {
		before = late.Steps[crash-1].State
	}
	for _, seen := range before.Observed {
		if seen.Func == "holds" && seen.Arg == victim {
			return seen.Value == "true"
		}
	}
	return false
}

package plan

import (
	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/internal/timedstuck"
	"lockcheck/model"
	"lockcheck/model/interpreter/retell"
)

// A timed search decides no liveness. This file holds the stuck runs of an untimed one to the durations.

// IsPossibleInTime reports whether some times for the steps of an untimed run keep all of the plan's delays.
func (p *Plan) IsPossibleInTime(t *checker.Trace) bool {
	run, err := engine.Replay(t, p.Model, p.Ranks)
	return err == nil && retell.SpreadTimes(run, p.Settings.Delay) != nil
}

// StuckInTime says whether an untimed run that violates a liveness property is possible, and ends stuck, with the
// rules and the delays of a timed check. The outcome is [Found], [Clear], or [TooLarge] if a short search cannot tell.
func (p *Plan) StuckInTime(t *checker.Trace, property string) Outcome {
	if !p.LacksTimedRules() {
		return outcomeOf(p.IsPossibleInTime(t), true)
	}
	run, replayErr := engine.Replay(t, p.Model, p.Ranks)
	timed, err := p.With(Change{TimedRules: true, Advisory: true})
	if replayErr != nil || err != nil {
		return Clear
	}

	// The timed rules can start a timer earlier, and have further deadlines. So they judge any run that they have.
	judged := p
	if _, err := engine.Replay(t, timed.Model, timed.Ranks); err == nil {
		judged = timed
	}
	if !judged.IsPossibleInTime(t) {
		return Clear
	}
	return outcomeOf(timed.recovery(property, budget.Recovery).StaysStuck(run))
}

func outcomeOf(isFound, isDecided bool) Outcome {
	switch {
	case isFound:
		return Found
	case isDecided:
		return Clear
	}
	return TooLarge
}

// StuckRunInTime returns a violation of a liveness property with another run, which keeps all of the
// plan's delays. Unless the outcome of that short search is [Found], it returns the violation as it is.
func (p *Plan) StuckRunInTime(violation checker.PropertyResult) (checker.PropertyResult, Outcome) {
	isPossible := func(run *timedstuck.Path) bool {
		other := violation
		other.Trace = &checker.Trace{StartInstance: uint32(run.Start)}
		for _, step := range run.Steps {
			other.Trace.Instances = append(other.Trace.Instances, model.Instance(step))
		}
		other.Depth = len(run.Steps)

		replayed, isRun := p.Replay(other)
		if !isRun || !p.IsPossibleInTime(replayed.Trace) {
			return false
		}
		violation = replayed
		return true
	}
	run, isDecided := p.recovery(violation.Name, budget.StuckRun).RunToStuck(p.Ranks, isPossible)
	return violation, outcomeOf(run != nil, isDecided)
}

func (p *Plan) recovery(property string, size budget.Size) timedstuck.Recovery {
	return timedstuck.Recovery{
		Timed: p.Model, Property: property, Delay: p.Settings.Delay,
		MaxStates: int(size.States), MaxTimedStates: int(size.Zones),
	}
}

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

// IsStuckInTime reports whether an untimed run that violates a liveness property is possible, and ends
// stuck, with the rules and the delays of a timed check. It reports false if a short search cannot tell.
func (p *Plan) IsStuckInTime(t *checker.Trace, property string) bool {
	if !p.LacksTimedRules() {
		return p.IsPossibleInTime(t)
	}
	run, replayErr := engine.Replay(t, p.Model, p.Ranks)
	timed, err := p.With(Change{TimedRules: true, Advisory: true})
	if replayErr != nil || err != nil {
		return false
	}

	// The timed rules can start a timer earlier, and have further deadlines. So they judge any run that they have.
	judged := p
	if _, err := engine.Replay(t, timed.Model, timed.Ranks); err == nil {
		judged = timed
	}
	return judged.IsPossibleInTime(t) && timed.recovery(property, budget.Recovery).StaysStuck(run)
}

// StuckRunInTime returns a violation of a liveness property with another run, which keeps all of the
// plan's delays. It reports false if a short search finds none.
func (p *Plan) StuckRunInTime(violation checker.PropertyResult) (_ checker.PropertyResult, isFound bool) {
	run := p.recovery(violation.Name, budget.StuckRun).RunToStuck(p.Ranks)
	if run == nil {
		return violation, false
	}

	trace := &checker.Trace{StartInstance: uint32(run.Start)}
	for _, step := range run.Steps {
		trace.Instances = append(trace.Instances, model.Instance(step))
	}
	violation.Trace, violation.Depth = trace, len(run.Steps)
	return p.Replay(violation)
}

func (p *Plan) recovery(property string, size budget.Size) timedstuck.Recovery {
	return timedstuck.Recovery{
		Timed: p.Model, Property: property, Delay: p.Settings.Delay,
		MaxStates: int(size.States), MaxTimedStates: int(size.Zones),
	}
}

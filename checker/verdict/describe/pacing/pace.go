// Package pacing gives pictures what a timed trace alone does not say: its timers, and times that are
// easy to read.
package pacing

import (
	"math/big"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/script"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/murphi"
)

// This file chooses the run that people see of a timed check. A search takes each step as early
// as it can, so in its trace a pause of 15s ends together with a lease of 10s.

// maxPacedSteps keeps a paced run readable, and bounds the cubic cost of finding its times.
const maxPacedSteps = 60

func canPace(t *checker.Trace) bool { return takesTime(t) && len(t.Steps) <= maxPacedSteps }

// Add lets a report draw its timed traces on a time axis, and choose readable times for them.
func Add(config *subject.Config, r *report.Report) {
	for _, q := range r.Result.Properties {
		OfferTimers(config, r, q.Trace)
	}
	if r.Timers != nil {
		c := checkOf(config)
		r.Pace = c.pacer()
		c.noteTie(r)
	}
}

// pacer returns [report.Report.Pace], which caches its traces.
func (c check) pacer() func(*checker.PropertyResult) *checker.Trace {
	var paced sync.Map
	return func(q *checker.PropertyResult) *checker.Trace {
		if t, ok := paced.Load(q.Trace); ok {
			return t.(*checker.Trace)
		}
		t := c.pace(q)
		paced.Store(q.Trace, t)
		return t
	}
}

// pace returns a counterexample whose times are easy to read. It prefers the schedule that the
// studio plays, and otherwise stretches the violation's own trace. The interpreter confirms either run.
// If it can, it avoids a tie between two timers.
func (c check) pace(violation *checker.PropertyResult) *checker.Trace {
	if !canPace(violation.Trace) {
		return violation.Trace
	}
	paced := c.scheduledViolation(violation)
	if paced == nil {
		paced = c.stretchFaults(violation)
	}
	for _, t := range []*checker.Trace{paced, violation.Trace} {
		if untied := c.withoutTies(violation.Name, t); untied != nil {
			return untied
		}
	}
	return paced
}

// scheduledViolation returns the studio's schedule for a counterexample's only fault. It returns nil
// if there is no such schedule, or if that does not violate the same property.
func (c check) scheduledViolation(violation *checker.PropertyResult) *checker.Trace {
	var faults []string
	for _, step := range violation.Trace.Steps {
		if step.Fault != "" {
			faults = append(faults, step.Fault)
		}
	}
	if len(faults) != 1 {
		return nil
	}

	played := c.playSchedule(faults[0])
	if played == nil {
		return nil
	}
	return c.untilViolation(violation, played.Run, played.Times)
}

// stretchFaults returns a counterexample with times at which its faults last as long as they may.
// If it finds none, it returns the trace as it is.
func (c check) stretchFaults(violation *checker.PropertyResult) *checker.Trace {
	run, err := engine.Replay(violation.Trace, c.Model, c.Ranks)
	if err != nil { // it is not a trace of this model
		return violation.Trace
	}
	stretched := *violation.Trace
	stretched.Times = retell.SpreadTimes(run, c.Settings.Delay)
	if stretched.Times == nil {
		return violation.Trace
	}

	// A shortest run omits steps such as the rival's release. Time cannot pass while one is due, so the
	// rival's whole job lands on the last instant. Add those steps if that spreads the run out.
	longerRun := retell.WithDueSteps(run, c.Settings.Delay)
	if longerRun == nil {
		return &stretched
	}
	longer := c.untilViolation(violation, longerRun, retell.SpreadTimes(longerRun, c.Settings.Delay))
	if longer != nil && finalSteps(longer.Times) < finalSteps(stretched.Times) {
		return longer
	}
	return &stretched
}

// finalSteps counts the steps at the last instant, where those of a rival end up if it must wait.
func finalSteps(times []*big.Rat) int {
	atEnd := func(t *big.Rat) bool { return t.Cmp(times[len(times)-1]) == 0 }
	return len(times) - slices.IndexFunc(times, atEnd)
}

// playSchedule stops the first holder with one fault of the longest length. It returns nil if
// the model or the kind of fault has no such schedule.
func (c check) playSchedule(fault string) *script.Played {
	stop := script.Stop(fault)
	boundsFault := func(d murphi.DurationSetting) bool { return d.Ann.Role == stop.Bound() }
	i := slices.IndexFunc(c.Settings.Durations, boundsFault)
	if stop.Bound() == "" || i < 0 {
		return nil
	}

	longest := c.Settings.Durations[i].Value
	played, err := script.Play(c.Model, c.Settings, c.Ranks, script.Script{Stop: stop, For: longest})
	if err != nil {
		return nil
	}
	return played
}

// untilViolation returns the trace of a run up to where it first breaks the same invariant as
// violation. It returns nil if it does not within [maxPacedSteps].
func (c check) untilViolation(violation *checker.PropertyResult, run *interpreter.Run, times []*big.Rat) *checker.Trace {
	evaluator := c.newJudge()
	invariant := evaluator.Row(violation.Name)
	if invariant < 0 || violation.Kind != "invariant" || c.Request.Cover != "" {
		return nil
	}

	shortest := len(violation.Trace.Steps)
	for steps := shortest; steps <= min(len(times), maxPacedSteps); steps++ {
		if !slices.Contains(evaluator.BrokenInvariants(run.Until(steps)), invariant) {
			continue
		}

		whole := evaluator.Tell(run, times)
		prefix := &checker.Trace{StartInstance: whole.StartInstance, Instances: whole.Instances[:steps], Times: times[:steps]}
		confirmed, err := evaluator.Again(invariant, prefix, c.Settings.Delay)
		if err != nil {
			return nil
		}
		return confirmed
	}
	return nil
}

// ScheduledExample illustrates a timed SAFE with a run in which its only kind of fault lasts as long
// as it may. It returns nil if there is no such schedule.
func ScheduledExample(config *subject.Config) *checker.PropertyResult {
	c := check{config}
	if !c.Request.Timed || len(c.Settings.Faults) != 1 {
		return nil
	}
	kind := c.Settings.Faults[0].Kind
	played := c.playSchedule(kind)
	if played == nil || len(played.Times) > maxPacedSteps {
		return nil
	}
	t := c.newJudge().Tell(played.Run, played.Times)
	return &checker.PropertyResult{Name: "the " + kind + " lasts as long as it may", Kind: report.Example, Depth: len(t.Steps), Trace: t}
}

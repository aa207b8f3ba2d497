package verify

import (
	"math/big"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/script"
	"lockcheck/model/murphi"
)

// This file chooses the run that people see of a timed check. A search takes each step as early
// as it can, so in its trace a pause of 15s ends together with a lease of 10s.

// maxPacedSteps keeps a paced run readable, and bounds the cubic cost of finding its times.
const maxPacedSteps = 60

// pacer returns [report.Report.Pace], which caches its traces.
func (p *Plan) pacer() func(*checker.PropertyResult) *checker.Trace {
	var paced sync.Map
	return func(q *checker.PropertyResult) *checker.Trace {
		if t, ok := paced.Load(q.Trace); ok {
			return t.(*checker.Trace)
		}
		t := p.pace(q)
		paced.Store(q.Trace, t)
		return t
	}
}

// pace returns the schedule that the studio plays, if that has the same fault and violation as
// q. Otherwise it stretches the faults of q's own trace. The interpreter confirms either run.
func (p *Plan) pace(q *checker.PropertyResult) *checker.Trace {
	if !takesTime(q.Trace) || len(q.Trace.Steps) > maxPacedSteps {
		return q.Trace
	}
	faults := slices.DeleteFunc(slices.Clone(q.Trace.Steps), func(s checker.Step) bool { return s.Fault == "" })
	if len(faults) == 1 {
		if played := p.playSchedule(faults[0].Fault); played != nil {
			if t := p.untilViolation(q, played.Run, played.Times); t != nil {
				return t
			}
		}
	}
	run, err := q.Trace.Replay(p.Model, p.Ranks)
	if err != nil { // it is not a trace of this model
		return q.Trace
	}
	stretched := *q.Trace
	if stretched.Times = run.SpreadTimes(p.Settings.Delay); stretched.Times == nil {
		return q.Trace
	}
	if longer := run.WithDueSteps(p.Settings.Delay); longer != nil {
		t := p.untilViolation(q, longer, longer.SpreadTimes(p.Settings.Delay))
		if t != nil && finalSteps(t.Times) < finalSteps(stretched.Times) {
			return t
		}
	}
	return &stretched
}

// finalSteps counts the steps at the last instant, where those of a rival end up if it must wait.
func finalSteps(times []*big.Rat) int {
	return len(times) - slices.IndexFunc(times, func(t *big.Rat) bool { return t.Cmp(times[len(times)-1]) == 0 })
}

// playSchedule stops the first holder with one fault of the longest length. It returns nil if
// the model or the kind of fault has no such schedule.
func (p *Plan) playSchedule(fault string) *script.Played {
	stop := script.Stop(fault)
	i := slices.IndexFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool { return d.Ann.Role == stop.Bound() })
	if stop.Bound() == "" || i < 0 {
		return nil
	}
	played, err := script.Play(p.Model, p.Settings, p.Ranks, script.Script{Stop: stop, For: p.Settings.Durations[i].Value})
	if err != nil {
		return nil
	}
	return played
}

// untilViolation returns the trace of a run up to its first violation of the invariant q, or nil.
func (p *Plan) untilViolation(q *checker.PropertyResult, run *naive.Run, times []*big.Rat) *checker.Trace {
	judge := p.NewJudge()
	row := judge.Row(q.Name)
	if row < 0 || q.Kind != "invariant" || p.Request.Cover != "" {
		return nil
	}
	for n := len(q.Trace.Steps); n <= min(len(times), maxPacedSteps); n++ { // q is a shortest one
		if !slices.Contains(judge.BrokenInvariants(run.Until(n)), row) {
			continue
		}
		whole := judge.Tell(run, times)
		t, err := judge.Again(row, &checker.Trace{StartInstance: whole.StartInstance, Instances: whole.Instances[:n], Times: times[:n]}, p.Settings.Delay)
		if err != nil {
			return nil
		}
		return t
	}
	return nil
}

// scheduledExample returns the schedule of a timed check's only kind of fault, or nil.
func (p *Plan) scheduledExample() *checker.PropertyResult {
	if !p.Request.Timed || len(p.Settings.Faults) != 1 {
		return nil
	}
	kind := p.Settings.Faults[0].Kind
	played := p.playSchedule(kind)
	if played == nil || len(played.Times) > maxPacedSteps {
		return nil
	}
	t := p.NewJudge().Tell(played.Run, played.Times)
	return &checker.PropertyResult{Name: "the " + kind + " lasts as long as it may", Kind: report.Example, Depth: len(t.Steps), Trace: t}
}

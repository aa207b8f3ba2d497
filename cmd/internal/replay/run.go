// Package replay is how front ends use the reference interpreter: it builds single
// runs of a plan's model, evaluates properties on them and reports them.
package replay

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/script"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// The interpreter's data that front ends pass in or read.
type (
	Step     = interpreter.Step
	Recorded = interpreter.Recorded
	Misfit   = interpreter.Misfit
	Clock    = interpreter.Clock
)

// Property is something that a run can violate.
type Property struct {
	Name, Kind string
	ModelError bool // stands for errors of the model itself
	row        int
}

// Properties returns the properties of a plan that a finite run can violate.
func Properties(p *plan.Plan) (all []Property) {
	evaluator := p.NewJudge()
	for row := range evaluator.SpecRow() {
		all = append(all, propertyAt(evaluator, row))
	}
	return all
}

// Find returns the one of [Properties] that has a name, or nil.
func Find(p *plan.Plan, name string) *Property {
	if evaluator := p.NewJudge(); evaluator.Row(name) >= 0 {
		return new(propertyAt(evaluator, evaluator.Row(name)))
	}
	return nil
}

func propertyAt(evaluator *engine.Judge, row int) Property {
	name, kind := evaluator.Claim(row)
	return Property{name, kind, row == evaluator.SpecRow(), row}
}

// Run is a finite run of a plan's model.
type Run struct {
	Plan      *plan.Plan
	Times     []*big.Rat // of the steps, in nanoseconds; nil if the run is untimed
	evaluator *engine.Judge
	run       *interpreter.Run
}

// OfTrace takes the steps of a trace again.
func OfTrace(p *plan.Plan, t *checker.Trace) (*Run, error) {
	run, err := engine.Replay(t, p.Model, p.Ranks)
	return &Run{p, t.Times, p.NewJudge(), run}, err
}

// Play plays a script, and says why the run ends.
func Play(p *plan.Plan, s script.Script) (run *Run, ends string, err error) {
	played, err := script.Play(p.Model, p.Settings, p.Ranks, s)
	if err != nil {
		return nil, "", err
	}
	return &Run{p, played.Times, p.NewJudge(), played.Run}, played.Ends, nil
}

// Retrace finds the run that matches a start state and recorded steps. With a
// misfit it returns the run up to the first wrong value, or nil if a step is
// impossible.
func Retrace(p *plan.Plan, steps []Recorded, times []*big.Rat) (*Run, *Misfit) {
	run, misfit := interpreter.Retrace(p.Model, steps[0], steps[1:], p.Ranks)
	if misfit != nil {
		run, times = misfit.Run, times[:min(misfit.Step, len(times))]
	}
	if run == nil {
		return nil, misfit
	}
	return &Run{p, times, p.NewJudge(), run}, misfit
}

// Trace describes the run.
func (r *Run) Trace() *checker.Trace { return r.evaluator.Tell(r.run, r.Times) }

// Validate returns an error if the run breaks a time bound or ends in a model error.
func (r *Run) Validate() error {
	if r.Times != nil {
		if err := r.run.CheckTimes(r.Plan.Settings.Delay, r.Times); err != nil {
			return fmt.Errorf("the steps cannot happen at these times: %w", err)
		}
	}
	if f := r.run.Failure; f != nil && r.evaluator.Failure(f) == r.evaluator.SpecRow() {
		return fmt.Errorf("the run ends in a model error: %s", f.Detail)
	}
	return nil
}

// Clocks returns, by state, the running clocks of the enabled rules with a role.
func (r *Run) Clocks(role string) [][]Clock {
	if r.Times == nil {
		return make([][]Clock, len(r.run.Steps)+1)
	}
	return r.run.Clocks(r.Times, func(rule *syntax.Rule) bool { return rule.HasRole(role) })
}

// Violation is a safety property that is false after a step.
type Violation struct {
	Property
	Step int
	Why  checker.Why
}

// Violations returns the first violation of each safety property from state from
// on, the most severe first. A negative from selects the last state.
func (r *Run) Violations(from int) (all []Violation) {
	last := len(r.run.Steps)
	if from < 0 {
		from = last
	}
	for n := from; n <= last; n++ {
		run, broken := r.run, r.evaluator.Broken
		if n < last { // only the last step can fail
			run, broken = r.run.Until(n), r.evaluator.BrokenInvariants
		}
		for _, row := range broken(run) {
			if !slices.ContainsFunc(all, func(v Violation) bool { return v.row == row }) {
				why, _ := r.evaluator.Why(row, run)
				all = append(all, Violation{propertyAt(r.evaluator, row), n, why})
			}
		}
	}
	// Plan.Properties is ordered by severity. What it lacks (-1) comes last.
	rank := func(v Violation) uint { return uint(slices.Index(r.Plan.Properties, v.Name)) }
	slices.SortStableFunc(all, func(a, b Violation) int { return cmp.Compare(rank(a), rank(b)) })
	return all
}

// MostSevere returns the violated property that a check would report for the last
// state, or nil.
func (r *Run) MostSevere() *Property {
	if all := r.Violations(-1); all != nil {
		return &all[0].Property
	}
	return nil
}

// Report reports the run as a counterexample of q, or as a plain run if q is nil.
// It fails unless the last state violates q.
func (r *Run) Report(q *Property, origin report.Origin) (*report.Report, error) {
	t := r.Trace()
	if q == nil {
		return describe.TraceReport(r.Plan, r.evaluator, t, -1, origin), nil
	}
	switch r.evaluator.Judge(q.row, r.run, t) {
	case engine.Kept:
		return nil, fmt.Errorf("%s is not violated at the end", q.Name)
	case engine.Open:
		return nil, fmt.Errorf("deciding %s takes a search; run `lockcheck check`", q.Name)
	}
	return describe.TraceReport(r.Plan, r.evaluator, t, q.row, origin), nil
}

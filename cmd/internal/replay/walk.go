package replay

import (
	"fmt"

	"lockcheck/checker/plan"
	"lockcheck/model/interpreter"
)

// Walk is an untimed run whose steps the caller chooses one by one.
type Walk struct {
	*interpreter.Walk
	plan *plan.Plan
}

// NewWalk begins a walk in a start state, counted from 1.
func NewWalk(p *plan.Plan, start int) (*Walk, error) {
	first, err := interpreter.StartStep(p.Model, start-1, p.Ranks)
	if err != nil {
		return nil, fmt.Errorf("%s has no start state %d", p.Target.Name, start)
	}
	walk, err := interpreter.NewWalk(p.Model, first, p.Ranks)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", p.Target.Name, err)
	}
	return &Walk{walk, p}, nil
}

// Run returns the steps so far.
func (w *Walk) Run() *Run { return &Run{w.plan, nil, w.plan.NewJudge(), w.Walk.Run()} }

// Start names the start state, with its arguments.
func (w *Walk) Start() string {
	run := w.Walk.Run()
	return interpreter.RunStep{Rule: run.StartRule, Args: run.StartArgs}.String()
}

// Violations returns those of the current state, without describing earlier steps.
func (w *Walk) Violations() []Violation {
	return (&Run{w.plan, nil, w.plan.NewJudge(), w.Tail()}).Violations(-1)
}

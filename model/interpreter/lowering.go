package interpreter

import (
	"fmt"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// A counter that is reset fails only when it issues its next token. This file finds the reset.

func (r *run) noteAssignment(s syntax.Stmt) {
	if r.assigned != nil {
		r.assigned(s)
	}
}

// blameLowering adds to a MintBelowLive the last statement that has lowered a token which the failed
// statement reads.
func (run *Run) blameLowering() {
	counters := run.tokensReadLast(run.failed)
	for _, step := range run.Path[1:] {
		r := run.Machine.run(slices.Clone(step.Before))
		before := slices.Clone(r.state)
		r.assigned = func(s syntax.Stmt) {
			for _, i := range counters {
				if r.state[i].n < before[i].n {
					run.Failure.Lowered = s.Place()
					run.Failure.Counter = run.Printer.variable(i, before[i]).Path
				}
			}
			copy(before, r.state)
		}
		r.repeat(step)
	}
	if run.Failure.Counter != "" {
		run.Failure.Detail = fmt.Sprintf("%s is lowered here, so tokens can go back", run.Failure.Counter)
	}
}

// tokensReadLast returns the positions of the ordinals that the last statement of a step reads.
func (run *Run) tokensReadLast(step Fired) (positions []int) {
	r := run.Machine.run(slices.Clone(step.Before))
	r.begins = func() { positions = nil }
	r.read = func(p place) {
		if i, inState := r.index(p); inState && p.typ.Ordinal {
			positions = append(positions, i)
		}
	}
	r.repeat(step)
	return positions
}

// repeat executes the body of a step again, until it ends or fails.
func (r *run) repeat(step Fired) {
	attempt(func() {
		r.enter(step.Rule, step.Values)
		r.body(step.Rule.Body)
	})
}

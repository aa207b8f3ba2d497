package scene

import (
	"fmt"
	"slices"

	"lockcheck/checker"
)

// StartsLoop reports whether a step, counted from 1, is the first that repeats.
func StartsLoop(t *checker.Trace, step int) bool { return t.Loop != nil && *t.Loop == step-1 }

// Repeats reports whether a step, counted from 1, is part of the loop of a lasso.
func Repeats(t *checker.Trace, step int) bool { return t.Loop != nil && *t.Loop < step }

// LoopText says how a lasso continues. It is "" for a finite trace.
func LoopText(t *checker.Trace) string {
	switch n := len(t.Steps); {
	case t.Loop == nil:
		return ""
	case *t.Loop == n:
		return "The run ends there: no step is possible without a fault."
	case *t.Loop == n-1:
		return "The last step repeats forever."
	case *t.Loop == 0:
		return "All steps repeat forever."
	}
	return fmt.Sprintf("The last %d steps repeat forever.", len(t.Steps)-*t.Loop)
}

// LoopHeading stands before the first step that repeats.
const LoopHeading = "LOOP: the steps from here on repeat forever"

// starves reports whether a step of the loop concerns a client that never has the lock in it.
func (s *Scene) starves(step *Step) bool {
	return Repeats(s.Trace, step.Index) && slices.ContainsFunc(step.Args, func(a checker.Arg) bool {
		believes := func(clients map[string]bool) bool { return clients[a.Value] }
		return slices.Contains(s.Belief.Clients, a.Value) && !slices.ContainsFunc(s.Belief.Believes[max(*s.Trace.Loop, 0):], believes)
	})
}

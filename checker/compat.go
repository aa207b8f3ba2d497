package checker

import "lockcheck/checker/trace"

// These types are defined in package trace.
type (
	State       = trace.State
	Var         = trace.Var
	Observation = trace.Observation
	Arg         = trace.Arg
	Change      = trace.Change
	Flow        = trace.Flow
)

// StateOf returns s: the interpreter and the checker share one State type.
func StateOf(s State) State { return s }

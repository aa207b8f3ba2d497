// Package analysis proves the conditions under which the engine's reductions are
// sound. [Run] checks, in order, that:
//
//   - guards and properties have no side effects (purity.go)
//   - only the order of ordinal values matters (ordinal.go)
//   - history variables do not influence a run (history.go)
//   - nothing depends on the order of scalarset values (symmetry.go)
//
// It then warns about loops that CMurphi runs differently (loop.go).
//
// The checks share conservative dataflow analyses: what code reads and writes
// (access.go, effect.go), what may be undefined (defined.go, local.go, start.go,
// fact.go, kill.go), the ranges of numbers (interval.go, narrow.go), and where code
// may fail at run time (failure.go).
package analysis

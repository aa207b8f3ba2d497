// Package timed decides properties in real time: each delay of a rule has an
// earliest and a latest bound, and the question is whether some timing within
// them leads to a violation.
//
// A poll is a short loop beside a long timer. A leap lets time pass over many of its rounds at once, and a
// witness is an exact run for what a leap has found.
//
// # What is searched
//
// A point of a run is a canonical state with a value for every clock that runs
// in it (see [model.Timed]). Steps take no time; between them time passes, the
// same for all clocks, as long as no instance is due. A search does not visit
// points but zones: sets of clock values that belong to one state, kept as
// difference-bound matrices (package zone). Level d holds the zones that runs of
// d steps lead to; so the first violation has the fewest steps, as in package
// checker, and time counts for nothing.
//
// A zone that another zone of its state simulates, found in as few steps or
// fewer, is dropped (aLU subsumption). The number of zones kept in a level does
// not depend on the order in which they were found.
//
// Read in this order: graph.go has the states, their steps and clocks, which
// checks with other durations share; extend.go and builder.go how workers add to
// them; bounds.go the durations, in whole units; zones.go what a step and a wait do
// to a zone; cache.go how nodes share zones; subsume.go which zones are kept;
// search.go the levels; lookahead.go when they can end early; timelock.go the check
// that time can advance; walk.go the counterexample and its times; check.go puts it
// together. For polls: leap.go has the wider search; finding.go what it may claim;
// witness.go and confirm.go the exact runs that prove it; leaping.go when it runs.
// states.go, paged.go, interned.go and clockset.go are containers, and
// preload.go hides their cache misses.
//
// # Why it is right
//
// All bounds are closed and in whole units of a common fraction of a second:
// nothing is rounded. Due at once: an instance that is enabled later than its
// latest bound forbids that time passes. The points of a state that are
// reachable are then no convex set but two: those where nothing waited, and
// those after a wait, which must have begun with nothing overdue. Both are
// zones, and both are kept (see passage.stay).
//
// Subsumption keeps the number of zones finite. It changes neither the reachable
// states nor their depths, because no guard compares two clocks. Tests compare
// the results with unit ticks in package oracle.
//
// A permutation of clients renames the clocks of a state together with it; that
// a state looks the same under several of them is not made use of for its zones.
//
// A search that leaps over a poll visits more than is reachable, and reports only what
// it has an exact run for. That run need not be the shortest. The argument is in leap.go.
//
// # Known limits
//
// Liveness and deadlocks are not decided. A check keeps all states and zones in
// memory. Workers run the model, but one goroutine does the work on zones, which
// is a third or more of a large check.
//
// Where faults may strike any number of times, zones multiply:
// pauses of 12 s and delays of 1 s add up to the length of a lease in many ways.
// A poll stays slow if a verdict depends on its rhythm, or if a violation needs several
// slow timers to coincide, because leaps then find no witness.
//
// # Traces
//
// The run that is shown is found by a second walk with exact zones. Its times
// are the least ones (zone.Schedule), and the interpreter checks both the steps
// and the times.
package timed

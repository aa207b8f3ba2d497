// Package interpreter is the reference interpreter: it evaluates a model's rules on its syntax tree,
// and replays runs. It imports nothing of lockcheck but the language, so that a mistake of the compiler,
// the packed layout, the reduction or the engine shows as a difference between the two.
//
// A state is a list of cells, one for each simple variable. An instance is a rule with its arguments.
// A try is an instance whose guard holds: it leads to a state, fails, or is dropped by an assume.
// A moment is a state's tries and running clocks. A walk is a run that is still being made.
//
// A [Machine] evaluates. Read its files in this order:
//
//   - rule.go says what an instance of a rule is;
//   - value.go, run.go, expr.go and stmt.go evaluate its code;
//   - ordinal.go and rename.go reduce states;
//   - timing.go says what clocks do;
//   - probe.go, observer.go and reads.go let other packages look at states and steps.
//
// A [Run] is a replay:
//
//   - replay.go takes given steps, and tells them in words with printer.go. Every trace that
//     lockcheck prints has gone through it. checktimes.go checks their times;
//   - walk.go and timedwalk.go make a run step by step, follow.go runs a schedule as far as a model
//     lets it, and retrace.go finds a run that was written down;
//   - deadlock.go, stuck.go and lasso.go confirm that a run ends as the engine says;
//   - why.go and lowering.go name the condition or the statement that fails.
//
// The packages below this one build on it, and share no more with the compiler: retell makes a run
// easier to read, ticks runs a model in discrete time, explore lists a small model's graph, and oracle
// has the searches that tests compare the engine with.
//
// Ordinals are numbers of any size here. Two states that differ only by an
// order-preserving renaming of them are the same state (see [Machine.Reduce]).
package interpreter

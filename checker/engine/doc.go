// Package engine exhaustively searches the states of a [model.System] and
// decides its properties. To check a protocol as the command
// line does, use package verify.
//
// [Check] runs three phases, each in a package of its own:
//
//   - bfs visits every state and evaluates the invariants;
//   - liveness decides whether each goal stays reachable without faults;
//   - counterexample reconstructs a shortest path to each violation.
//
// They share the visited states (visited), the machines (bfs.Pool) and the list of
// properties (property). [Simulate] makes random walks instead, [Explore]
// returns a small state graph, and [Judge] serves searches in other packages.
//
// A claim is anything that a run can violate: a property, an assertion or the absence of errors.
//
// # Guarantees
//
// Exact: whole states are stored and compared, so a hash collision cannot hide
// one. A property holds only if every state was visited and expanded.
//
// Deterministic: the [Result] is the same for any number of workers, also under
// limits on states, depth or memory. Timeouts and interrupts are the exception.
//
// Shortest traces: of all shortest violating runs, the trace has the fewest
// faults, then the fewest switches of actor, then the smallest steps.
// [Options.NaturalOrder] then permutes those steps for a reader. An
// independent interpreter (package interpreter) replays it before it is returned.
//
// # Traces
//
// Package counterexample gives a path as a list of rule instances. reorder.go permutes it, and
// tracebuilder.go replays it in the interpreter, which supplies the values and says why the property is
// false. A list that does not replay, or does not end in the violation, is an internal error.
//
// A step's sentence comes from its rule's say annotation, and tokens.go removes the tokens from it if
// storage does not check them. Package retell works out which step depends on which (Flows), and
// without which steps the last one would be harmless (Decisive). Renderers build the causes from those.
//
// # Limits
//
//   - Without [Options.Spill] or [Options.Run], reaching [Options.Memory] ends the
//     search. The unfinished level is discarded, including its violations.
//   - Transitions are not stored, so liveness and each trace expand states again.
//     Interrupts do not stop trace building.
//   - The graph of shortest violating runs is held in memory. If most states of
//     a deep level violate a property, it can be as large as the visited set.
//   - There is no partial-order reduction.
package engine

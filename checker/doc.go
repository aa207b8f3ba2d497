// Package checker defines what a search answers: a [Result] with its [Verdict], and a [Trace]
// for each violated property. To check a protocol, use package verify.
//
// Package bfs visits the states, package visited remembers them, and package counterexample
// finds a shortest path to a violation. Package engine runs the three.
//
// A gap is a reason why complete searches do not answer the request, which makes a SAFE INCOMPLETE. A
// variation is the check with another value in place of a default, such as a third client,
// that has a violation. A shortfall is a search for one that has decided only a part.
package checker

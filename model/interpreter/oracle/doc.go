// Package oracle decides, for tests, what packages engine and timed decide, in the simplest way:
// with the reference interpreter, all states in a Go map, and every step kept.
//
// [Check] searches without durations, and [Ticks] in discrete time. [Shortest] lists all shortest
// counterexamples. With symmetry on, all states are visited all the same, and orbits counted.
//
// A claim is a property that a search decides, and a sighting is one violation of it. The ledger holds
// the claims, covers and counts. An arrow is a step to a state. Package explore defines an orbit.
package oracle

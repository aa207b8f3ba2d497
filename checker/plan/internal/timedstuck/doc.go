// Package timedstuck holds a stuck lock to a check's durations, because the timed search decides no liveness.
//
// A run is stuck if no reliable steps lead from its end to the goal of a liveness property. A step is
// reliable unless it is a fault or optional. [Recovery.StaysStuck] judges a run that an untimed search
// has found, and [Recovery.RunToStuck] looks for another.
package timedstuck

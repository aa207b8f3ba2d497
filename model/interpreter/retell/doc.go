// Package retell makes a replayed run easier to read. It never decides whether a property holds.
//
// [Reorder] puts the steps in the order in which a person would tell them, [Continue] adds those that
// show a client waiting, and [SpreadTimes] chooses times at which leases and faults run their course.
//
// A timer is the clock of a rule instance, such as a lease. A tie is two timers that are due at once.
// A hang is the clients that can never end their wait or job. A flow leads from a step to a later
// one that it enabled or changed.
package retell

// Package describe turns a plan and its result into a report, with the caveats, notes and timers.
// Package verdict calls it. It never changes a verdict. Start at [Result].
//
// It supports lockcheck's own programs and is no part of the API: any release may change it.
package describe

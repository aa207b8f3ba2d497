// Package plan has the first three stages of a check. It decides no verdict, and imports no later stage.
//
//   - [Open] finds a [Target], a library protocol or a model file.
//   - [Target.Plan] applies a request to it, and checks the types.
//   - [Plan.Run] searches the result once.
//
// The later stages ask for every further search with [Plan.Try], which applies a [Change], searches
// within a budget, and gives one of five outcomes. Only the limits on durations share a [Plan.Graph] instead.
//
// Goroutines may share a target, but not a plan. For untrusted input, set [request.Limits] and open the
// target with [Library] or [FromText], which read no model from disk.
//
// A stall only holds a client up, as a pause, a delay or a partition does. A slice is the
// model without the variables that cannot affect some properties.
//
// # One search
//
// [Plan.Compile] compiles [Plan.SearchedModel] to a program that sorts the clients and renumbers the
// tokens of each successor. An untimed search then runs in package engine, with files from
// visited/disk in case memory runs out. If the tokens outgrow their bits, the engine starts again with
// wider states. A large search may finish on a slice, or take the shortcut of search_shortcut.go. A
// timed one, whose program the compiler calls Bounded, runs in package timed, and a proof in package views.
// Before any property is reported to hold, crossCheck compares the program with the interpreter.
//
// Advice takes dozens of small checks, for which compiling would cost more than searching. So all checks of
// the process that differ only in faults and durations share one type-checked model (family.go) and one
// program (compile.go), in which each switches off the faults that it lacks. The search for a verdict gets a
// faster program with only its own faults, and so does an untimed one that passes sharedStates. Timed
// searches and proofs with the same rules share their result (search_once.go). One bounded cache holds all
// of that (shared.go).
//
// A model in Go has a [GoPlan], and no cross-check. Package gosystem takes the place of the parser, the
// compiler and the interpreter. The search and the renderers are the same.
//
// A file that ends in _js.go replaces its namesake in WebAssembly.
//
// The package supports lockcheck's own programs and is no part of the API: any release may change it.
package plan

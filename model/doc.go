// Package model says what the engine needs to know of a model: a [System] of
// packed states, run by [Machine]s. It describes properties, types and failures
// with the types of package murphi.
//
// The packages below it build such systems. Package murphi loads and checks
// models, which textfile reads. Package vm compiles a checked tree to
// bytecode over packed states. Package symmetry computes canonical forms.
// To write a protocol in Go, use package gomodel instead of implementing System.
//
// docs/guides/check-a-lock.md defines the terms that code and output use.
package model

// Package out renders the results of lockcheck/checker/report. [Formats] lists
// the formats of a check's result, and each also has a function of its own.
//
// Renderers never search, read the environment or open files, and their output
// depends only on the result. They live in one internal package per format, on
// top of two shared ones: scene interprets a trace, and describe words a result.
package out

// Package syntax defines the syntax tree of a Murphi model and converts between
// the tree and text.
//
// [Parse] reads one source file, annotations included, and recovers from errors
// so that one run reports several [Diagnostics]. [Print] writes any tree as text
// that parses to the same tree. [Format] lays out a source file and keeps its
// comments.
//
// The tree also holds the results of later passes. Fields marked "set by Check"
// are zero until murphi.Check has run.
//
// The parser rejects sources over 2 MiB, nesting deeper than 500 and expressions
// higher than 2,000 levels, so a tree can be walked recursively.
package syntax

// Package scaffold generates what `lockcheck init` gives the user: a model to edit, a first suite,
// a gate for deployed settings, and the CI job that runs it. It returns text, and writes no files.
package scaffold

// Package librarycheck has only tests. They sweep the library's protocols and products, and compare
// their verdicts, state counts and limits with the expected ones.
package librarycheck

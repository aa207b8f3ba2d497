// Package startercheck has only tests. They make each edit of the table in specs/starter/edits in every
// starter, and compare the verdicts of check and of the starter's gate with the expected ones.
package startercheck

// Package manualcheck has only tests. They compare the manual's pages and pictures with the program's
// output. With -update, as in `go generate ./cmd/lockcheck`, they rewrite the generated ones.
package manualcheck

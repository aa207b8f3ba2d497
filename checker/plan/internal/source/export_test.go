package source

import (
	"io/fs"
	"sync/atomic"
	"testing"

	"lockcheck/model/murphi/syntax"
)

// CountParses forgets the library's parsed specs, and counts each parse until the test ends.
func CountParses(t *testing.T) *atomic.Int32 {
	var parses atomic.Int32
	uncounted := parse
	parse = func(fsys fs.FS, file string) (*syntax.Model, syntax.Diagnostics) {
		parses.Add(1)
		return uncounted(fsys, file)
	}
	t.Cleanup(func() { parse = uncounted })
	librarySpecs.Clear()
	return &parses
}

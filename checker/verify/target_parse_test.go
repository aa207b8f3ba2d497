package verify

import (
	"io/fs"
	"sync/atomic"
	"testing"

	"lockcheck/model/murphi"
)

func TestModelIsParsedOnce(t *testing.T) {
	var parses atomic.Int32
	uncounted := parse
	parse = func(fsys fs.FS, file string) (*murphi.Model, murphi.Diagnostics) {
		parses.Add(1)
		return uncounted(fsys, file)
	}
	t.Cleanup(func() { parse = uncounted })
	librarySpecs.Clear()
	for _, name := range []string{"ttl", "ttl-fencing"} { // two entries of one spec
		target, err := Library(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, req := range []Request{{Faults: "pause"}, {Faults: "none", Invariants: []string{"true"}}} {
			p, err := target.Plan(req)
			if err != nil {
				t.Fatal(err)
			}
			r, err := p.Check(t.Context())
			if err == nil {
				err = p.Complete(t.Context(), r, Details{Repairs: true})
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	if n := parses.Load(); n != 1 {
		t.Errorf("the spec was parsed %d times", n)
	}
}

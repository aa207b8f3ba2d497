package source_test

import (
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/internal/source"
)

func TestModelIsParsedOnce(t *testing.T) {
	parses := source.CountParses(t)
	for _, name := range []string{"ttl", "ttl-fencing"} { // two entries of one spec
		target, err := verify.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, req := range []request.Request{{Faults: "pause"}, {Faults: "none", Invariants: []string{"true"}}} {
			p, err := target.Plan(req)
			if err != nil {
				t.Fatal(err)
			}
			r, err := p.Check(t.Context())
			if err == nil {
				err = p.Complete(t.Context(), r, verify.Details{Repairs: true})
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

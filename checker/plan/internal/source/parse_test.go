package source_test

import (
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestModelIsParsedOnce(t *testing.T) {
	parses := source.CountParses(t)
	for _, name := range []string{"ttl", "ttl-fencing"} { // two entries of one spec
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, req := range []request.Request{{Faults: "pause"}, {Faults: "none", Invariants: []string{"true"}}} {
			p, err := verdict.Plan(target, req)
			if err != nil {
				t.Fatal(err)
			}
			r, err := plantest.Check(t.Context(), p)
			if err == nil {
				err = advice.Complete(t.Context(), p, r, advice.Details{Repairs: true})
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

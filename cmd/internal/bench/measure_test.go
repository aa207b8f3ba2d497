package bench

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// A check may end with a secondary search, whose bytes are not those of the counted states.
func TestStoredBytesAreOfTheCountedStates(t *testing.T) {
	job := task{Check: check{Protocol: "ttl-fencing"}, Workers: 1}
	got, err := job.run(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	var counted, last int64
	var req request.Request
	req.Workers = 1
	req.Progress = func(s request.Progress) {
		if s.Phase != checker.PhaseSearch {
			return
		}
		last = s.Stored
		if s.States == got.States {
			counted = s.Stored
		}
	}
	target, err := plan.Library(job.Check.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := plantest.Check(t.Context(), plan); err != nil {
		t.Fatal(err)
	}
	if last == counted {
		t.Fatal("this test needs a check that ends with a secondary search")
	}
	if got.Stored != counted {
		t.Errorf("got %d bytes, want %d", got.Stored, counted)
	}
}

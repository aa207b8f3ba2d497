package advice_test

import (
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// completed returns a report with its advice, and the most states that each task has visited.
func completed(t *testing.T, name string, req request.Request, d advice.Details) (*report.Report, map[string]int64) {
	t.Helper()
	states := map[string]int64{}
	req.Quick, req.ShortAdvice, req.Progress = true, true, func(p request.Progress) { states[p.Task] = max(states[p.Task], p.States) }
	p := plantest.Must(verdict.Plan(plantest.Must(plan.Library(name)), req))
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.Complete(t.Context(), p, r, d); err != nil {
		t.Fatal(err)
	}
	return r, states
}

func TestBriefResultSearchesOnlyWhatItShows(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, brief := range []bool{true, false} {
		r, states := completed(t, "kazoo", request.Request{Faults: "delay"}, advice.Details{Repairs: true, Brief: brief})
		if listed := states["--guard in-store"] > 0; listed == brief || r.Exposure.Fix == nil {
			t.Errorf("brief is %t, but the searches are %v", brief, states)
		}
		if r.Single != nil {
			t.Errorf("a run without a pause has the limit %+v", r.Single)
		}
	}
}

func TestLimitAddsNoWork(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, limit := range []int64{0, 3_000_000} {
		req := request.Request{Params: map[string]string{"ttl": "10s"}, Limits: request.Limits{MaxStates: limit}}
		_, states := completed(t, "zkqueue-fencing", req, advice.Details{})
		if states[""] == 0 || states["--timing bounded"] > 0 {
			t.Errorf("with the limit %d, a fenced lock has the searches %v", limit, states)
		}
	}
}

func TestInvalidRepairKeepsVerdict(t *testing.T) {
	p := plantest.PlanWith(plantest.Header + `--! repair n=0 "leaves a type empty"
const N: 1; --! param n 0..1 "n"
type t: 1..N;
` + plantest.Counter + "invariant x < 2;")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.AddRepairs(t.Context(), p, r); err != nil || len(r.Notes) != 1 || !strings.HasPrefix(r.Notes[0], "cannot try --n 0: ") {
		t.Errorf("notes %q, error %v", r.Notes, err)
	}
}

package plan_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

// Only with the durations can the lease end under a holder: if a delay makes it late, or the lease is short.
const lateUnderDelay = plantest.Header + `--! duration TTL 30s "lease"
var working, late, noisy, expired: boolean;
startstate begin working := true; late := false; noisy := false; expired := false; end;
--! delay [0s, 10s]
rule "Finish" working & !late ==> begin working := false; end;
--! delay [TTL, TTL]
rule "Expire" !expired ==> begin expired := true; end;
--! fault delay
rule "Delay" working & !late ==> begin late := true; end;
--! fault loss
rule "Noise" !noisy ==> begin noisy := true; end;
invariant "in-time" !(working & expired);
`

func TestTimedSearchesOfARowShareOnlyEqualResults(t *testing.T) {
	plan.UseEmptyCache(t, plan.SharedBytes)
	cell := plantest.PlanWith(lateUnderDelay, verify.Faults("loss"), func(r *request.Request) { request.SetCell(r, true) })
	var first *plan.Plan
	for _, tt := range []struct {
		faults, ttl string
		maxStates   int64
		want        checker.Verdict
		searches    bool
	}{
		{"loss", "30s", 0, checker.Safe, true},
		{"loss", "30s", 0, checker.Safe, false},
		{"delay", "30s", 0, checker.Unsafe, true},
		{"delay", "30s", 0, checker.Unsafe, true},
		{"loss", "5s", 0, checker.Unsafe, true},
		{"loss", "30s", 1, checker.Incomplete, true},
		{"loss", "30s", 0, checker.Safe, false},
	} {
		timed := plantest.Must(plantest.Must(cell.SwitchFaults(tt.faults)).InTime(false))
		timed = plantest.Must(timed.Retime(map[string]string{"ttl": tt.ttl}))
		timed.SetVaries()
		res := plantest.Must(timed.Run(t.Context(), plan.Settings{Limits: request.Limits{MaxStates: tt.maxStates}}))
		if searched := timed.KeepsGraph(); res.Verdict != tt.want || searched != tt.searches {
			t.Errorf("%+v: got %s, and searched is %t", tt, res.Verdict, searched)
		}
		res.Properties[0].Decision = checker.Violated // as a caller may
		if first == nil {
			first = timed
		}
		if !timed.SharesProgram(first) {
			t.Errorf("%+v: the program is compiled again", tt)
		}
	}

	again := plantest.Must(plantest.Must(cell.InTime(false)).Run(t.Context(), plan.Settings{}))
	if got := again.Properties[0].Decision; got != checker.Holds {
		t.Errorf("a caller's change is in the shared result: %v", got)
	}
}

func TestTimedSearchOfLimitedDepthIsNotShared(t *testing.T) {
	cell := plantest.PlanWith(lateUnderDelay, verify.Faults("delay"), func(r *request.Request) { request.SetCell(r, true) })
	timed := plantest.Must(cell.InTime(false))
	var shallow plan.Settings
	shallow.MaxDepth = new(1)
	if got := plantest.Must(timed.Run(t.Context(), shallow)).Verdict; got != checker.Incomplete {
		t.Fatalf("one step gives %s", got)
	}
	if got := plantest.Must(timed.Run(t.Context(), plan.Settings{})).Verdict; got != checker.Unsafe {
		t.Errorf("the whole search gives %s", got)
	}
}

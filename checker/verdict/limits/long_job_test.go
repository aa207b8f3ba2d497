package limits_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

const fastHeartbeat = `--! protocol heartbeat "Work with a fast heartbeat"
--! duration WORK 0s "longest work" role work
var busy: boolean;
startstate begin busy := true; end;
--! delay [0, WORK]
rule "Finish" busy ==> begin busy := false; end;
--! delay [0, 10ms]
rule "Heartbeat" busy ==> begin busy := true; end;
--! delay [48h, inf)
rule "Late" busy ==> begin error "late"; end;
`

// A limit on the depth rules out leaps, so an hour of heartbeats exceeds the search's budget.
func TestLongJobBeyondItsBudgetChangesNothing(t *testing.T) {
	request := request.Request{Timed: true}
	request.MaxDepth = new(100_000_000)
	plan := plantest.Must(verdict.Plan(plantest.Text(fastHeartbeat), request))
	result := plantest.Must(plantest.Check(t.Context(), plan)).Result
	if result.Verdict != checker.Safe {
		t.Errorf("got %v with the limit %+v", result.Verdict, result.Limit)
	}
}

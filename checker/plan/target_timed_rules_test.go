package plan_test

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

func TestTimedRulesLetClientsLeaveButHaveNoOtherUntimedStep(t *testing.T) {
	target := plantest.Text(plantest.Header + `const TIMED: false;  --! timing
  OTHER: true;
var left, idle: boolean;
procedure note_leave(); begin left := true; end;
procedure note_idle(); begin idle := true; end;
startstate begin left := false; idle := false; end;
rule "Leave" !TIMED ==> begin note_leave(); idle := true; end;
rule "LeaveOtherwise" !OTHER ==> begin note_leave(); end;
rule "Untimed" !TIMED ==> begin note_idle(); end;
rule "Timed" TIMED ==> begin note_idle(); end;
invariant left -> idle;`)
	answer := plantest.Plan(target, "").Try(t.Context(), plan.Change{TimedRules: true}, plan.Effort{})

	var taken []string
	for _, rule := range answer.Rules {
		if rule.Taken > 0 {
			taken = append(taken, rule.Name)
		}
	}
	plantest.Equal(t, "the steps", taken, "[Leave Timed]")
}

func TestOnlyAnOrdinaryUntimedCheckIgnoresTheTimersOfAUsersModel(t *testing.T) {
	lease := plantest.Model("lease")
	for name, c := range map[string]struct {
		target  *plan.Target
		request request.Request
		want    bool
	}{
		"untimed":          {lease, request.Request{}, true},
		"timed":            {lease, request.Request{Timed: true}, false},
		"a proof":          {lease, request.Request{Prove: true}, false},
		"fairness":         {lease, request.Request{Fair: true}, false},
		"timed by default": {timedByDefault(), request.Request{}, false},
		"no timer":         {plantest.Text(tinyLock), request.Request{}, false},
		"the library":      {plantest.Library("ttl"), request.Request{}, false},
	} {
		if got := c.target.IgnoresOwnTimers(&c.request); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

package takeover_test

import (
	"testing"

	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/verdict"
)

func TestLateTakeoverShowsTheModelsOwnRun(t *testing.T) {
	plan := plantest.Plan(plantest.Heartbeat(plantest.ExpirySetLater()...), "guard=fencing max-failover=40s")
	violation := plantest.Must(verdict.Check(t.Context(), plan)).Violation()
	if violation == nil || violation.Trace == nil {
		t.Fatal("the takeover has no run")
	}
	steps := violation.Trace.Steps
	if last := steps[len(steps)-1].Rule; last != "TakeoverDeadline" {
		t.Errorf("the run ends with %s, and not with the deadline", last)
	}
}

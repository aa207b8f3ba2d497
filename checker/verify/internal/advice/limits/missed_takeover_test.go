package limits_test

import (
	"testing"

	"lockcheck/checker/verify/internal/advicetest"
)

func TestLateTakeoverShowsTheModelsOwnRun(t *testing.T) {
	plan := advicetest.Plan(advicetest.Heartbeat(advicetest.ExpirySetLater()...), "guard=fencing max-failover=40s")
	violation := advicetest.Must(plan.Check(t.Context())).Violation()
	if violation == nil || violation.Trace == nil {
		t.Fatal("the takeover has no run")
	}
	steps := violation.Trace.Steps
	if last := steps[len(steps)-1].Rule; last != "TakeoverDeadline" {
		t.Errorf("the run ends with %s, and not with the deadline", last)
	}
}

package advice_test

import (
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/verify/plantest"
)

func TestStuckLockKeepsTheFaultThatItsDurationsNeed(t *testing.T) {
	p := plantest.Plan(plantest.MissedExpiry("true"), "guard=fencing clients=2 pause=18s")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.AddCause(t.Context(), p, r); err != nil {
		t.Fatal(err)
	}
	if r.Violation() == nil || r.Faultless.Violated || r.FaultlessRun != nil {
		t.Errorf("the result is %s, and its claim without a fault is %+v", r.Result.Verdict, r.Faultless)
	}
}

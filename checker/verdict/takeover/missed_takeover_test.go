package takeover_test

import (
	"encoding/json"
	"strings"
	"testing"

	"lockcheck/checker/engine"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestLateTakeoverShowsTheModelsOwnRun(t *testing.T) {
	for name, e := range map[string]edit{
		"the expiry is set later": plantest.ExpirySetLater(),
		"a client stays down":     keepsAlive("line S2", "true"),
		"three clients race":      claims("!crashed[c]"),
	} {
		plan := plantest.Plan(plantest.Heartbeat(e...), "guard=fencing max-failover=40s")
		r := plantest.Must(plantest.Check(t.Context(), plan))
		violation := r.Violation()
		if violation == nil || violation.Trace == nil || r.Model.File != "m.murphi" {
			t.Fatalf("%s: the takeover has no run", name)
		}
		run := violation.Trace
		plantest.Equal(t, name+": last step", run.Steps[len(run.Steps)-1].Rule, "TakeoverDeadline")

		told := []any{run.Start, run.Why.Values, r.Result.Rules}
		for _, step := range run.Steps {
			told = append(told, step.Rule, step.Changes, step.State)
		}
		shown := string(plantest.Must(json.Marshal(told)))
		if strings.Contains(shown, "takeover_") || strings.Contains(shown, ", copy") {
			t.Errorf("%s: the run shows a variable or a copy of the observer", name)
		}

		own := verdict.PlanOf(plan, r)
		if _, err := engine.Replay(run, own.Model, own.Ranks); err != nil || len(own.Model.Rules) != len(r.Result.Rules) {
			t.Errorf("%s: the run is not one of its plan: %v", name, err)
		}
	}
}

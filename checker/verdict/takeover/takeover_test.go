package takeover_test

import (
	"strings"
	"testing"

	"lockcheck/checker/verify/plantest"
)

// Without any takeover, the lock is at fault only if a holder crashes and does not come back to it.
func TestCrashThatAllowsNoTakeover(t *testing.T) {
	prolonged := plantest.Heartbeat(plantest.WithRules("ruleset d: client do\n" + `--! delay [20s, 20s] restarts "Expire"(d)
		rule "Retry" runs(c, idle) & holds(d) ==> begin end; end;`)...)
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(prolonged, "max-failover=40s")))
	plantest.Equal(t, "figure", r.Requirements[0].Figure, "after the holder dies, the lock stays blocked until someone deletes it")

	neverCrashes := plantest.Heartbeat("!has_left(c) & !paused[c] ==>", "runs(c, idle) ==>")
	r = plantest.Must(plantest.Check(t.Context(), plantest.Plan(neverCrashes, "max-failover=40s")))
	if !r.Result.HasGap() || !strings.Contains(r.Requirements[0].Figure, "no holder can crash") {
		t.Errorf("if no holder crashes: got %v: %s", r.Result.Verdict, r.Requirements[0].Figure)
	}
}

package verdict_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
)

func TestHazardThatNoFaultReachesIsAGap(t *testing.T) {
	const model = plantest.Header + `var x: 0..2; startstate begin x := 0; end;
rule "Pause"  --! fault pause
  x = 0 ==> begin x := 1; end;
rule "Crash"  --! fault crash
  x = 1 ==> begin x := CRASHED; end;
invariant "no-stale-write" x + x != 3;
cover "paused" x = 1;  --! hazard
cover "late" x = 2;  --! hazard
`
	for crashed, want := range map[string]checker.Verdict{"2": checker.Safe, "0": checker.Incomplete} {
		p := plantest.Plan(plantest.Text(model, "CRASHED", crashed), "faults=pause")
		if res := plantest.Must(plantest.Check(t.Context(), p)).Result; res.Verdict != want {
			t.Errorf("a crash sets x to %s: got %s", crashed, plantest.Outcome(res))
		}
	}
}

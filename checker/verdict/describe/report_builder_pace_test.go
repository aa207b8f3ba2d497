package describe_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// In raceOfTimers, a lease starts at once and a deadline within a latency. The deadline must pass first.
const raceOfTimers = `--! protocol race "Two timers"
--! duration LEASE %ds "lease"
--! duration DEADLINE %ds "deadline"
--! duration LATENCY %ds "latency"
var received, stopped, expired: boolean;
startstate begin received := false; stopped := false; expired := false; end;
rule "Receive"  --! delay [0, LATENCY]
  !received ==> begin received := true; end;
rule "Stop"  --! delay [DEADLINE, DEADLINE]
  received & !stopped ==> begin stopped := true; end;
rule "Expire"  --! delay [LEASE, LEASE]
  !expired ==> begin expired := true; %s end;
invariant "stops-first" expired -> stopped;
`

func TestTieIsNamedOnlyIfNoTimesAvoidIt(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for i := range effort.Size(20, 60, 300) {
		lease, deadline, latency := 6+random.IntN(3), 5+random.IntN(4), random.IntN(4)
		assertion := []string{"", `assert stopped "stopped";`}[i%2]
		source := fmt.Sprintf(raceOfTimers, lease, deadline, latency, assertion)
		p, err := verdict.Plan(plan.FromText("race.murphi", source), request.Request{Timed: true})
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Check(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}

		overrun := latency + deadline - lease
		if (r.Violation() != nil) != (overrun >= 0) || (r.Tie != "") != (overrun == 0) {
			t.Fatalf("%s with the tie %q:\n%s", r.Result.Verdict, r.Tie, source)
		}
		if overrun <= 0 {
			continue
		}
		nanoseconds, _ := r.Paced(r.Violation()).Trace.Times[0].Float64()
		if received := nanoseconds / 1e9; received > float64(latency) || received <= float64(lease-deadline) {
			t.Errorf("the deadline starts after %vs:\n%s", received, source)
		}
	}
}

package plan_test

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/verify/plantest"
)

// sleeper is stuck once its waiter has slept through the expiry, which nobody announces.
const sleeper = plantest.Header + `--! duration TTL 30s "lease"
--! duration WORK 10s "job"
const TIMED: false;  --! timing
var phase: enum { held, released, expired };
startstate begin phase := held; end;
--! delay [0, WORK]
rule "Release" phase = held ==> begin phase := released; end;
--! delay [TTL, TTL]
rule "Expire" phase = held ==> begin phase := expired; end;
--! delay [1s, 1s]
rule "Poll" phase = expired & POLLS ==> begin phase := released; end;
liveness "recoverable" phase = released;
`

var foundIf = map[bool]plan.Outcome{true: plan.Found, false: plan.Clear}

func TestStuckRunIsHeldToTheTimedRules(t *testing.T) {
	const deadline = "--! delay [1s, 1s]\nrule \"Abort\" TIMED & phase = held ==> begin phase := released; end;\n"
	for _, c := range []struct {
		name, words string
		edit        []string
		want        bool
	}{
		{"the job outlasts the lease", "work=1m", []string{"POLLS", "false"}, true},
		{"the job ends in time", "work=1s", []string{"POLLS", "false"}, false},
		{"a rule reads TIMED but never fires", "work=1m", []string{"POLLS", "TIMED & false"}, true},
		{"the same, and the job ends in time", "work=1s", []string{"POLLS", "TIMED & false"}, false},
		{"only a timed rule ends the wait", "work=1m", []string{"POLLS", "TIMED"}, false},
		{"only a timed rule has the deadline", "work=1m", []string{"POLLS", "false", "liveness", deadline + "liveness"}, false},
	} {
		p := plantest.Plan(plantest.Text(sleeper, c.edit...), c.words)
		trace := plantest.Must(p.Run(t.Context(), plan.Settings{})).Properties[0].Trace
		if got := p.StuckInTime(trace, plantest.Stuck); got != foundIf[c.want] {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}

func TestAnotherStuckRunKeepsTheDurations(t *testing.T) {
	for words, want := range map[string]bool{"work=1m": true, "work=1s": false} {
		p := plantest.Plan(plantest.Text(sleeper, "POLLS", "false"), words)
		violation := plantest.Must(p.Run(t.Context(), plan.Settings{})).Properties[0]
		if other, got := p.StuckRunInTime(violation); got != foundIf[want] || want && other.Depth != 1 {
			t.Errorf("%s: got %v after %d steps", words, got, other.Depth)
		}
	}
}

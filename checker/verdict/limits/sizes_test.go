package limits_test

import (
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/verify/plantest"
)

// The work leaves 4s of the lease, of which a delayed write needs 500ms to travel.
func TestFaultThatIsEnoughForAnUntimedViolation(t *testing.T) {
	for _, c := range []struct {
		kind, words, want string
	}{
		{"pause", "ttl=10s", "[pause 4s 6s false]"},
		{"pause", "work=0s max-pause=1s", "[pause 10s  true]"},
		{"delay", "ttl=10s", "[delay 3.5s 6s false]"},
		{"pause", "work=10s", "[]"}, // the lock fails without it
		{"partition", "ttl=10s", "[]"},
	} {
		// The lease runs out only during a fault, so that an untimed run has one.
		target := only(c.kind, "    holds(c) ==> begin undefine owner; end;", "(TIMED | phase[c] = paused | phase[c] = delayed | phase[c] = cut_off) & holds(c) ==> begin undefine owner; end;",
			"type client:", "const TIMED: false;  --! timing\ntype client:")
		p := plantest.Plan(target, "faults="+c.kind+"=1 "+c.words)
		r := plantest.Must(plantest.Check(t.Context(), p))
		if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
			t.Fatal(err)
		}
		var got []any
		if e := r.Exposure.Enough; e != nil {
			got = []any{e.Fault, e.Length, e.JobTime, e.BoundGiven}
		}
		equal(t, c.kind+" "+c.words, got, c.want)
	}
}

func TestMarginIsThatOfAJumpOnlyIfNoPauseIsToBlame(t *testing.T) {
	target := only("pause clock-jump")
	for _, c := range []struct{ faults, words, want string }{
		{"clock-jump=1", "", "[clock-jump 4s]"},
		{"pause=1,clock-jump=1", "", "[pause 3s]"},
		{"pause=1,clock-jump=1", "max-jump=5s", "[clock-jump 3s]"},
		{"pause=1,clock-jump=1", "max-jump=2s max-pause=2s", "[pause 2s]"},
	} {
		m := marginOf(t, planFor(target, c.faults, c.words))
		equal(t, c.faults+" "+c.words, []string{m.Fault, m.FirstUnsafe}, c.want)
	}
}

// Package availability finds these figures of the guide with an Oracle.
func TestOracleFindsTheLeastValueForEitherAnswer(t *testing.T) {
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Library("k8s"), "max-failover=30s")))
	a := r.Requirements[0].Availability
	equal(t, "outages", figures(a.Failing, a.Hanging, a.Silent), "[outage 7.999s..8s; hang 9.999s..10s; silent ..0s;]")
	equal(t, "takeover", []any{a.Shortest, a.Longest, a.Shortenings[0].Option}, "[13s 23.8s leader-elect-lease-duration]")
}

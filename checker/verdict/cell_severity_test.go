package verdict_test

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// A delay loses data in this model once the lease has ended.
const leaseRace = `--! protocol race "A lock"
--! duration TTL 5s "lease"
var n: 0..3;
startstate begin n := 0; end;
--! fault delay
rule "Delay" n = 0 ==> begin n := 1; end;
--! delay [TTL, TTL]
rule "Expire" n = 1 ==> begin n := 2; end;
--! severity 1
invariant "no-stale-write" n != 2;
invariant "unranked" n != 3;
`

func TestOnlyAMurphiPropertyNeedsAnAnnotationToBeRanked(t *testing.T) {
	target := plan.FromText("race.murphi", leaseRace)
	if !verdict.HasSeverity(target, "no-stale-write") || verdict.HasSeverity(target, "unranked") || !verdict.HasSeverity(nil, "unranked") {
		t.Error("a Murphi property needs an annotation to be ranked, and one in Go does not")
	}
}

func TestARunReplaysOnlyWithDurationsThatAllowIt(t *testing.T) {
	target := plan.FromText("race.murphi", leaseRace)
	withLease := func(ttl string) request.Request {
		return request.Request{Faults: "delay", Timed: true, Params: map[string]string{"ttl": ttl}}
	}
	for ttl, want := range map[string]bool{"5s": true, "6s": false} {
		plan, err := verdict.Plan(target, withLease(ttl))
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Check(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		if _, got := plantest.Must(verdict.Plan(target, withLease("5s"))).Replay(*r.Violation()); got != want {
			t.Errorf("a run with a lease of %s replays in one of 5s: %t", ttl, got)
		}
	}
}

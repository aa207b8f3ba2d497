package verdict_test

import (
	"os"
	"path/filepath"
	"testing"

	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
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

func TestLockOfACell(t *testing.T) {
	file := filepath.Join(t.TempDir(), "race.murphi")
	if err := os.WriteFile(file, []byte(leaseRace), 0o644); err != nil {
		t.Fatal(err)
	}
	target, err := plan.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	lock := verdict.LockOf(target)
	if !lock.HasSeverity("no-stale-write") || lock.HasSeverity("unranked") || !verdict.LockOf(nil).HasSeverity("unranked") {
		t.Error("a Murphi property needs an annotation to be ranked, and one in Go does not")
	}
	if !lock.HasFault("delay") || lock.HasFault("pause") || lock.Plan(request.Request{Faults: "nonsense"}) != nil {
		t.Error("the model has only a delay")
	}

	withLease := func(ttl string) request.Request {
		return request.Request{Faults: "delay", Timed: true, Params: map[string]string{"ttl": ttl}}
	}
	for ttl, want := range map[string]bool{"5s": true, "6s": false} {
		plan, err := verdict.Plan(target, withLease(ttl))
		if err != nil {
			t.Fatal(err)
		}
		r, err := verdict.Check(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		if _, got := plantest.Must(verdict.Plan(target, withLease("5s"))).Replay(*r.Violation()); got != want {
			t.Errorf("a run with a lease of %s replays in one of 5s: %t", ttl, got)
		}
	}
}

func TestOnlyACellWhoseTimersDoNotMatterHasAnUntimedVariant(t *testing.T) {
	for name, want := range map[string]bool{"ttl-fencing": true, "ttl": false} {
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		req := request.Request{Faults: "pause", Pause: "5s", Timed: true, Properties: []string{"no-stale-write"}}
		untimed := verdict.LockOf(target).Plan(req).ForAllDurations()
		if (untimed != nil) != want || want && untimed.Request().Timed {
			t.Errorf("%s: got %+v", name, untimed)
		}
	}
}

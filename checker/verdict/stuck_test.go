package verdict_test

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestStuckLockIsHeldToTheDurations(t *testing.T) {
	expiresInPause := plantest.MissedExpiry("(TIMED | paused[c] | !in_job(c))")
	expiresAnyTime := plantest.MissedExpiry("true")
	wedges := func(deadline string) *plan.Target {
		return plantest.Heartbeat(
			"  version: token_t; ", "  wedged: boolean;\n  version: token_t; ",
			"undefine holder; version := 0;", "undefine holder; wedged := false; version := 0;",
			"& isundefined(holder) &", "& isundefined(holder) & !wedged &",
			`  rule "Work"`, `rule "Wedge"  --! delay [5s, 5s]
			runs(c, working) ==> begin wedged := true; end;
			rule "Deadline"  --! delay [`+deadline+`, `+deadline+`]
			TIMED & runs(c, working) ==> begin phase[c] := done; end;
			rule "Work"`,
		)
	}

	const stuck = "unsafe with --timing any"
	for _, c := range []struct {
		name        string
		lock        *plan.Target
		words, want string
	}{
		{"the timed lease starts before the pause", expiresInPause, "pause=18s", stuck},
		{"a shorter pause", expiresInPause, "pause=17s", "safe."},
		{"the shortest run skips a heartbeat", expiresAnyTime, "pause=18s", stuck},
		{"every run skips a heartbeat", expiresAnyTime, "pause=17s", "safe."},
		{"all properties", expiresInPause, "pause=40s property=all", stuck},
		{"a late deadline", wedges("6s"), "timed=true faults=none", stuck},
		{"a deadline that only the timed rules have", wedges("2s"), "timed=true faults=none", "safe."},
	} {
		p := plantest.Plan(c.lock, "guard=fencing clients=2 "+c.words)
		if got := plantest.Outcome(plantest.Must(verdict.Search(t.Context(), p)).Result); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMoreClientsDoNotHideAStuckLock(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	p := plantest.Plan(plantest.MissedExpiry("true"), "guard=fencing clients=3 pause=18s")
	const want = "unsafe with --timing any --clients 2"
	if got := plantest.Outcome(plantest.Must(verdict.Search(t.Context(), p)).Result); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

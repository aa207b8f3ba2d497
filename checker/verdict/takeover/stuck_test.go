package takeover_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// In each lock here, other clients take or free a dead holder's lock, and a crash may block it for good.
func TestCrashThatLeavesTheLockStuck(t *testing.T) {
	const (
		late   = "more than 40s"
		inTime = "blocked for 32s"
		open   = "unknown"
	)
	steals := plantest.WaitersSteal()
	broken := slices.Concat(steals, plantest.ExpirySetLater())

	// closesIf adds a step after which nobody can acquire.
	closesIf := func(condition, delay string) []string {
		return slices.Concat(steals, []string{
			"  paused: array", "  closed: boolean;\n  paused: array",
			"clear sent;", "clear sent; closed := false;",
			"version < TOP ==>", "!closed & version < TOP ==>",
		}, plantest.WithRules(`rule "Close"  --! line S2 delay `+delay+"\n"+condition+" & !closed ==> begin closed := true; end;"))
	}
	const isOrphaned = "holds(c) & !in_job(c) & !lapsed"
	staysDead := []string{
		"  paused: array", "  dead: array [client] of boolean;\n  paused: array",
		"clear sent;", "clear sent; clear dead;",
		"phase[c] = at &", "phase[c] = at & !dead[c] &",
		"!paused[c] ==> begin reset(c);", "!paused[c] ==> begin reset(c); dead[c] := true;",
	}
	expiresOnlyInTime := []string{" | has_stopped_renewing(c)", ""}
	polls := []string{`  rule "Write"`, `rule "Poll"  --! delay [1s, 1s]
		runs(c, idle) & !isundefined(holder) ==> begin end;
		rule "Write"`}
	failsEarly := []string{"begin phase[c] := ready;", `begin assert TIMED & !lapsed | version = 0 "in time"; phase[c] := ready;`}
	ownProperty := []string{"-- Hazards.", "invariant \"fails-over\" true;\n-- Hazards."}

	for _, c := range []struct {
		name  string
		edits []string
		flags string
		want  string // in the figure
		level effort.Level
	}{
		{"a waiter steals, and the expiry is set later", broken, "", late, effort.Quick},
		{"a waiter polls for a day", slices.Concat(plantest.ExpirySetLater(), polls), "max-failover=24h", "more than 24h", effort.Standard},
		{"a dead client never leaves", slices.Concat(steals, staysDead), "", inTime, effort.Quick},
		{"a dead client has no rival", slices.Concat(steals, staysDead), "clients=1", open, effort.Quick},
		{"the row expires only in a timed check", slices.Concat(steals, expiresOnlyInTime), "", inTime, effort.Quick},
		{"the run is just possible in time", closesIf(isOrphaned, "[32s, inf)"), "", late, effort.Quick},
		{"the row always expires before that run", closesIf(isOrphaned, "[33s, inf)"), "", inTime, effort.Quick},
		{"a longer lease allows that run", closesIf(isOrphaned, "[33s, inf)"), "ttl=31s", late, effort.Quick},
		{"it is stuck without a crash too", closesIf("believes(c)", "[1s, inf)"), "", late, effort.Quick},
		{"an assertion fails without the delays", slices.Concat(broken, failsEarly), "", late, effort.Quick},
		{"the model has its own fails-over", slices.Concat(broken, ownProperty), "", late, effort.Quick},
	} {
		t.Run(c.name, func(t *testing.T) {
			effort.SkipBelow(t, c.level)
			plan := plantest.Plan(plantest.Heartbeat(c.edits...), "guard=fencing max-failover=40s "+c.flags)
			required := plantest.Must(plantest.Check(t.Context(), plan)).Requirements[0]
			isMissed := required.Verdict == checker.Unsafe
			if isMissed != strings.HasPrefix(c.want, "more than") || !strings.Contains(required.Figure, c.want) {
				t.Errorf("got %v: %s\nwant %q", required.Verdict, required.Figure, c.want)
			}
		})
	}
}

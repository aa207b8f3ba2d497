package takeover_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestSlowestTakeover(t *testing.T) {
	const (
		late   = "blocked for more than 40s"
		inTime = "blocked for 32s."
		open   = "unknown: "
		awaits = open + "the takeover may wait for ever for "
	)
	retries := func(delay string) []string {
		return plantest.WithRules("ruleset d: client do\n--! delay " + delay + ` restarts "Expire"(d)
			rule "Retry" runs(c, idle) & c != d & holds(d) ==> begin end; end;`)
	}
	reentrant := []string{"& isundefined(holder) &", "& (isundefined(holder) | holds(c)) &"}
	promptOwner := append([]string{"delay [0, inf) restarts", "delay [0, 1s] restarts"}, reentrant...)
	withoutRole := []string{"role acquire ", ""}
	grantByReply := append([]string{
		"idle, working,", "idle, granted, working,",
		"case idle:", "case idle, granted:",
		"phase[c] := working;\n    note_grant(c);", "phase[c] := granted;",
		"begin return believes(c);", "begin return believes(c) | phase[c] = granted;",
	}, plantest.WithRules(`rule "Reply"  --! delay [0, inf)
		runs(c, granted) ==> begin phase[c] := working; note_grant(c); end;`)...)
	handsOver := append([]string{
		"  newest: token_t; ", "  next: client;\n  newest: token_t; ",
		"clear paused;", "clear paused; undefine next;",
		"begin undefine holder; note_expiry(c); end;", `begin
			undefine holder; note_expiry(c);
			if !isundefined(next) then holder := next; phase[next] := working; note_grant(next); undefine next; end;
		end;`,
		"then undefine holder; end;\n    reset(c);", "then undefine holder; undefine next; end;\n    reset(c);",
	}, plantest.WithRules(`rule "Enqueue"  --! delay [0, 1s]
		runs(c, idle) & holds(c) & isundefined(next) ==> begin next := c; end;`)...)
	staysDead := []string{
		"  newest: token_t; ", "  dead: array [client] of boolean;\n  newest: token_t; ",
		"clear paused;", "clear paused; clear dead;",
		"phase[c] = at &", "phase[c] = at & !dead[c] &",
		"begin return believes(c); end;", "begin return believes(c) & !dead[c]; end;",
		"!paused[c] ==> begin reset(c);", "!paused[c] ==> begin dead[c] := true;",
	}
	marks := plantest.ExpiryOnlyMarks()
	steals := plantest.WaitersSteal()
	deletes := func(delay string) []string {
		return plantest.WithRules(`rule "Delete"  --! line S2 delay ` + delay + `
			holds(c) & lapsed ==> begin undefine holder; note_expiry(c); end;`)
	}
	openExpiry := []string{"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, inf)"}
	slowExpiry := []string{"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, TTL + SKEW + 30s]"}
	requests := []string{`  rule "Write"`, `rule "Ask" runs(c, idle) & !has_requested[c] ==> begin note_request(c); end;
		rule "Write"`}
	flag := func(name string) []string {
		return []string{"  paused: array", "  " + name + ": boolean;\n  paused: array", "clear sent;", "clear sent; " + name + " := false;"}
	}
	failedRequestProlongs := slices.Concat(flag("failed"), plantest.WithRules(`
		rule "Fail"  --! delay [1s, inf)
			runs(c, idle) & !isundefined(holder) & !holds(c) & !failed ==> begin failed := true; end;
		rule "Prolong"  --! delay [0, 1s] restarts "Expire"(c)
			holds(c) & failed ==> begin failed := false; end;`))
	freesOnRequest := slices.Concat(flag("asked"), plantest.WithRules(`
		rule "Ask"  --! delay [0, inf) restarts "Free"(c)
			runs(c, idle) & !holds(c) & !asked ==> begin asked := true; end;
		rule "Free"  --! delay [0, 1s]
			holds(c) & lapsed & asked ==> begin undefine holder; asked := false; note_expiry(c); end;`))
	suspendsExpiry := slices.Concat(flag("busy"), []string{
		"holds(c) & (TIMED", "holds(c) & !busy & (TIMED",
		"-- The faults,", `rule "Compact"  --! delay [0, inf)
			!isundefined(holder) & !believes(holder) ==> begin busy := !busy; end;
			-- The faults,`,
	})
	crashWith := func(params, victim string) []string {
		return []string{
			"  token_t: 0..TOP;", "  worker: client;\n  token_t: 0..TOP;",
			"!has_left(c) & !paused[c] ==> begin reset(c);", "phase[c] = working ==> begin reset(c);",
			"-- Hazards.", "ruleset " + params + ` do rule "Die"  --! fault crash
				phase[` + victim + "] = inserted ==> begin reset(" + victim + "); end; end;\n-- Hazards.",
		}
	}

	crashOfAll := []string{"-- Hazards.", `rule "CrashAll"  --! fault crash
		true ==> begin for c: client do reset(c); end; end;
		-- Hazards.`}

	for i, c := range []struct {
		name  string
		edits []string
		flags string
		want  string // in the figure
	}{
		{"the expiry is set later", plantest.ExpirySetLater(), "", late},
		{"a waiter steals an expired row", steals, "", inTime},
		{"the expiry has no upper bound", openExpiry, "", awaits + "Expire"},
		{"the owner acquires again, and renews until it releases", slices.Concat(reentrant, []string{"begin return believes(c);", "begin return in_job(c);"}), "", inTime},
		{"a slow sweep, and other steps without a bound", slices.Concat(marks, deletes("[0, 60s]"), requests), "", late},
		{"a crash that is not followed hides no late run of another", slices.Concat(crashOfAll, slowExpiry), "", late},
		{"a crash that is not followed", crashOfAll, "", open + "a rule for a crash"},
		{"the owner must acquire again, and the expiry is set later", slices.Concat(promptOwner, plantest.ExpirySetLater()), "", late},
		{"the same, and only note_grant marks an acquire", slices.Concat(promptOwner, withoutRole, plantest.ExpirySetLater()), "", late},
		{"the owner must acquire again, and a reply reports the grant", slices.Concat(promptOwner, grantByReply), "", awaits + "Reply"},
		{"the expiry hands the row to a waiter, which may be its restarted holder", handsOver, "", inTime},

		{"unedited", nil, "", inTime},
		{"a dead client believes", staysDead, "", inTime},
		{"a dead client believes, and the expiry is set later", slices.Concat(staysDead, plantest.ExpirySetLater()), "", late},
		{"retries prolong the lease, and the owner may acquire again", slices.Concat(reentrant, retries("[1s, 1s]")), "", late},
		{"irregular retries prolong the lease", retries("[1s, inf)"), "", late},
		{"a failed request is followed by one that prolongs the lease", failedRequestProlongs, "", late},
		{"irregular retries, and the expiry is set later", slices.Concat(retries("[1s, inf)"), plantest.ExpirySetLater()), "", late},
		{"the service frees an expired row on request", slices.Concat(marks, freesOnRequest), "", awaits + "Ask"},
		{"the service may suspend the expiry", suspendsExpiry, "", awaits + "Compact"},
		{"the crash has another parameter first", slices.Concat(plantest.ExpirySetLater(), crashWith("b: boolean; w: worker", "w")), "", late},
		{"the crash has two clients", slices.Concat(plantest.ExpirySetLater(), crashWith("w: worker; d: client", "d")), "", late},
		{"heartbeats go on until the release", []string{"begin return believes(c);", "begin return in_job(c);"}, "", inTime},
		{"a waiter need not wait for the sweep", slices.Concat(steals, deletes("[0, 60s]")), "", inTime},
		{"an expiry without a bound precedes a prompt sweep", slices.Concat(marks, openExpiry, deletes("[0, 1s]")), "", awaits + "Expire"},
		{"the sweep ends at the limit", slices.Concat(marks, deletes("[0, 8s]")), "", "at most 40s"},
		{"the sweep ends just after it", slices.Concat(marks, deletes("[0, 8001ms]")), "", late},
		{"holds ends with the crash", []string{
			"holder = c; end;", "holder = c & in_job(c); end;",
			"holds(c) & (TIMED", "!isundefined(holder) & holder = c & (TIMED",
		}, "", inTime},
		{"holds is not observed", []string{"holds(c: client): boolean;  --! observe", "holds(c: client): boolean;"}, "", open + "the model does not say who"},
		{"nobody could steal", steals, "clients=1", open + "one client has no rival"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if i >= 11 {
				effort.SkipBelow(t, effort.Standard)
			}
			plan := plantest.Plan(plantest.Heartbeat(c.edits...), "guard=fencing max-failover=40s "+c.flags)
			r := plantest.Must(plantest.Check(t.Context(), plan))
			verdict := checker.Safe
			switch {
			case c.want == late:
				verdict = checker.Unsafe
			case strings.HasPrefix(c.want, open):
				verdict = checker.Incomplete
			}
			if got := r.Requirements[0].Figure + "."; r.Result.Verdict != verdict || !strings.Contains(got, c.want) {
				t.Errorf("got %v: %s\nwant %v with %q", r.Result.Verdict, got, verdict, c.want)
			}
		})
	}
}

package takeover_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// An edit has pairs of old and new text for the heartbeat starter. The helpers replace different texts, so
// that one edit can have each of them once.
type edit = []string

func phases(names string) edit { return plantest.BeforeWork(names) }

func variables(declarations, start string) edit {
	return edit{"  paused: array", declarations + "\n  paused: array", "clear sent;", "clear sent; " + start}
}

func rules(text string) edit { return plantest.WithRules(text) }

func serviceRules(text string) edit { return edit{"-- The faults,", text + "\n-- The faults,"} }

func acquiresIf(condition string) edit {
	return edit{"runs(c, idle) & isundefined(holder) &", condition + " &"}
}

func onGrant(statements string) edit { return edit{"    holder := c;", statements + " holder := c;"} }

func onExpiry(statements string) edit {
	return edit{"begin undefine holder; note_expiry(c); end;", "begin " + statements + " end;"}
}

func onReset(statements string) edit {
	return edit{"begin phase[c] := idle;", "begin " + statements + " phase[c] := idle;"}
}

func retryWithin(interval string) edit {
	return edit{"delay [0, inf) restarts", "delay [0, " + interval + "] restarts"}
}

// The parts from which the locks below are made.
var (
	expiresIn90s = edit{"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, 3 * TTL]"}
	marks        = slices.Concat(variables("lapsed: boolean;", "lapsed := false;"), onGrant("lapsed := false;"),
		edit{"& (TIMED", "& !lapsed & (TIMED"}, onExpiry("lapsed := true; note_expiry(c);"))
	steals    = slices.Concat(marks, acquiresIf("runs(c, idle) & (isundefined(holder) | lapsed)"))
	asksFirst = slices.Concat(phases("waiting, resting"), acquiresIf("runs(c, waiting) & isundefined(holder)"))
)

const ask = `rule "Ask"  --! role acquire delay [0, inf)
	runs(c, idle) ==> begin phase[c] := waiting; note_request(c); end;
	`

// givesUp rests after 10s of waiting. again annotates the step that ends the rest.
func givesUp(again string) edit {
	return slices.Concat(asksFirst, rules(ask+`rule "GiveUp"  --! delay [10s, 10s]
		runs(c, waiting) ==> begin phase[c] := resting; note_end(c); end;
		rule "TryAgain"  --! `+again+`
		runs(c, resting) ==> begin phase[c] := idle; end;`))
}

// readsFirst reads the row if a condition holds, and then compares and sets it. fail annotates a failed attempt.
func readsFirst(condition, fail string) edit {
	return slices.Concat(phases("has_read"), variables("saw_free: array [client] of boolean;  --! owner client", "clear saw_free;"),
		acquiresIf("runs(c, has_read) & saw_free[c]"), onGrant("clear saw_free;"), onReset("saw_free[c] := false;"),
		rules(`rule "Read"  --! delay [0, inf)
			runs(c, idle) & `+condition+` ==> begin saw_free[c] := isundefined(holder); phase[c] := has_read; note_request(c); end;
			rule "Fail"  --! `+fail+`
			runs(c, has_read) & !saw_free[c] ==> begin reset(c); end;`))
}

func deletesStale(annotation string) edit {
	return slices.Concat(marks, rules(`rule "DeleteStale"  --! `+annotation+`
		runs(c, idle) & !isundefined(holder) & lapsed ==> begin undefine holder; end;`))
}

// watches takes a row that it has seen unchanged for a whole lease.
func watches(more string) edit {
	return slices.Concat(variables("view: array [client] of enum { outdated, current, unchanged };  --! owner client", "clear view;"),
		acquiresIf("runs(c, idle) & (isundefined(holder) | view[c] = unchanged)"), onReset("view[c] := outdated;"),
		onGrant("for d: client do if holds(d) then note_expiry(d); end; end; clear view;"),
		edit{
			` restarts "Expire"(c)`, "",
			"renewed[c] := is_starting(c);", "if holds(c) then clear view; end;",
			"[TTL - SKEW, TTL + SKEW]", "[TTL, TTL]",
			"holds(c) & (TIMED | paused[c] | has_stopped_renewing(c))", "view[c] = current",
		}, onExpiry("view[c] := unchanged;"),
		rules(`rule "Look"  --! delay [0, 2s]
			runs(c, idle) & !isundefined(holder) & view[c] = outdated ==> begin view[c] := current; end;
			`+more))
}

// handsOver grants the row to a waiter, which notices that if a condition holds.
func handsOver(notices, annotation string) edit {
	return slices.Concat(phases("waiting"), variables("woken: array [client] of boolean;", "clear woken;"), onReset("woken[c] := false;"),
		edit{
			"begin return believes(c);", "begin return in_job(c);",
			"then undefine holder; end;", "then undefine holder; for d: client do woken[d] := phase[d] = waiting; end; end;",
		},
		rules(`rule "Wait"  --! role acquire delay [0, inf)
			runs(c, idle) & !isundefined(holder) & !holds(c) ==> begin phase[c] := waiting; note_request(c); end;
			rule "HandOver"  --! delay [0, 0] restarts "Expire"(c)
			phase[c] = waiting & !in_job(c) & isundefined(holder) & version < TOP ==>
			begin holder := c; version := version + 1; token[c] := version; note_grant(c); end;
			rule "Notice"  --! `+annotation+`
			runs(c, waiting) & in_job(c) & `+notices+` ==> begin woken[c] := false; phase[c] := working; end;`))
}

func forcesUnlock(annotation string) edit {
	return rules(`ruleset d: client do rule "ForceUnlock"  --! ` + annotation + `
		runs(c, idle) & c != d & holds(d) & !in_job(d) ==> begin undefine holder; note_expiry(d); end; end;`)
}

func cleansUp(isIdle string) edit {
	return slices.Concat(expiresIn90s, rules(`rule "CleanUp"  --! delay [0, 5s]
		`+isIdle+` & holds(c) ==> begin undefine holder; end;`))
}

func TestTakeoverByARival(t *testing.T) {
	const (
		safe   = checker.Safe
		unsafe = checker.Unsafe
		open   = checker.Incomplete
	)
	for i, c := range []struct {
		name    string
		edit    edit
		verdict checker.Verdict
		says    string // the time of a SAFE, or a part of the gap
	}{
		{"a waiter steals", steals, safe, "32s"},
		{"it steals after 90s", slices.Concat(steals, expiresIn90s), unsafe, ""},
		{"a retry every 5s", retryWithin("5s"), safe, "37s"},
		{"a retry every 8.001s", retryWithin("8001ms"), unsafe, ""},
		{"a waiter gives up, and asks again at any time", givesUp("delay [0, inf)"), open, "for ever for TryAgain (m.murphi:"},
		{"the restarted holder deletes its row", cleansUp("runs(c, idle)"), unsafe, ""},
		{"the same, without has_left", cleansUp("phase[c] = idle"), open, "who takes CleanUp (m.murphi:"},
		{"the same, through a function", slices.Concat(cleansUp("rests(c)"),
			edit{"procedure send", "function rests(c: client): boolean; begin return phase[c] = idle; end;\nprocedure send"}), open, "who takes CleanUp (m.murphi:"},
		{"the service deletes the row of a closed connection", slices.Concat(expiresIn90s, rules(`rule "Drop"  --! line S2 delay [0, 5s]
			phase[c] = idle & holds(c) & !in_flight(c) ==> begin undefine holder; note_expiry(c); end;`)), safe, "32s"},
		{"a sidecar renews until its client restarts", slices.Concat(variables("orphan: array [client] of boolean;", "clear orphan;"),
			edit{"!paused[c] ==> begin reset(c);", "!paused[c] ==> begin reset(c); orphan[c] := true;"},
			rules(`rule "Sidecar"  --! delay [10s, 10s] restarts "Expire"(c)
			orphan[c] & phase[c] = idle ==> begin end;
			rule "Boot"  --! line C6 delay [0, 1s]
			orphan[c] ==> begin orphan[c] := false; end;`)), open, "may stay down"},
		{"an operator's unlock with the role acquire", slices.Concat(expiresIn90s, forcesUnlock("role acquire")), open, "ForceUnlock"},
		{"an operator's acquire", slices.Concat(expiresIn90s, rules(`rule "Force"  --! role acquire
			runs(c, idle) & !isundefined(holder) & !in_job(holder) & version < TOP ==>
			begin note_expiry(holder); holder := c; version := version + 1; token[c] := version; phase[c] := working; note_grant(c); end;`)),
			open, "for ever for Force"},
		{"a grant is noticed at any time", handsOver("true", "delay [0, inf)"), open, "for ever for Notice"},
		{"hurried steps stop time", readsFirst("true", "delay [0, 0]"), safe, "34s"},
		{"a waiter asks only once", slices.Concat(asksFirst, rules(ask+`rule "GiveUp"  --! delay [10s, 10s]
			runs(c, waiting) ==> begin reset(c); note_leave(c); end;`)), open, "none asks for it"},
		{"each client does one job", slices.Concat(phases("finished"), edit{"end;\n    reset(c);", "end;\n    reset(c); phase[c] := finished;"}), open, "none asks for it"},

		// The other correct locks. Each that is undecided passes with a bound.
		{"a retry every 2.5s", retryWithin("2500ms"), safe, "34.5s"},
		{"a waiter watches the row", watches(""), safe, "32s"},
		{"idle clients may leave", edit{"!TIMED & runs(c, phase[c])", "runs(c, phase[c])"}, safe, "32s"},
		{"a waiter polls for nothing", rules("--! delay [1s, 1s]\n" + `rule "Poll" runs(c, idle) ==> begin end;`), safe, "32s"},
		{"a waiter may ask again", givesUp("optional"), open, "remove `optional`"},
		{"it asks again within 2s", givesUp("delay [0, 2s]"), safe, "34s"},
		{"a waiter deletes the expired row", deletesStale("delay [0, inf)"), open, "for ever for DeleteStale"},
		{"it does so within 1s", deletesStale("delay [0, 1s]"), safe, "33s"},
		{"read, then compare and set", readsFirst("true", "delay [0, inf)"), open, "for ever for Fail"},
		{"it fails within 1s", readsFirst("true", "delay [0, 1s]"), safe, "33s"},
		{"three clients read a free row", slices.Concat(readsFirst("isundefined(holder)", "delay [0, inf)"), edit{"CLIENTS: 2", "CLIENTS: 3"}), open, "for ever for Fail"},
		{"they fail within 1s", slices.Concat(readsFirst("isundefined(holder)", "delay [0, 1s]"), edit{"CLIENTS: 2", "CLIENTS: 3"}), safe, "32s"},
		{"a grant is noticed within 1s", handsOver("true", "delay [0, 1s]"), safe, "33s"},
		{"an operator may unlock, but need not", forcesUnlock("optional"), safe, "32s"},

		// The other broken locks.
		{"a retry every 15s", retryWithin("15s"), unsafe, ""},
		{"only a release wakes a waiter", handsOver("woken[c]", "delay [0, 0]"), unsafe, ""},
		{"read, then compare and set, after 90s", slices.Concat(readsFirst("true", "delay [0, inf)"), expiresIn90s), unsafe, ""},
		{"only an operator is in time", slices.Concat(expiresIn90s, forcesUnlock("delay [0, inf)")), open, "for ever for ForceUnlock"},
		{"the same, marked optional", slices.Concat(expiresIn90s, forcesUnlock("optional")), open, "for ever for ForceUnlock"},
		{"an operator clears a quarantine", slices.Concat(variables("dirty: boolean;", "dirty := false;"),
			acquiresIf("runs(c, idle) & isundefined(holder) & !dirty"), onExpiry("undefine holder; dirty := true; note_expiry(c);"),
			rules(`rule "Clear" runs(c, idle) & dirty ==> begin dirty := false; end;`)), open, "for ever for Clear"},
		{"a refused attempt leaves a key", slices.Concat(variables("litter: boolean;", "litter := false;"),
			acquiresIf("runs(c, idle) & isundefined(holder) & !litter"),
			rules(`rule "Refused"  --! delay [10s, 45s] restarts "Sweep"
				runs(c, idle) & (!isundefined(holder) | litter) ==> begin litter := true; end;`),
			serviceRules(`rule "Sweep"  --! delay [TTL, TTL]
				litter ==> begin litter := false; end;`)), unsafe, ""},
		{"an expired row awaits a sweep", slices.Concat(marks, edit{"holder = c; end;", "holder = c & !lapsed; end;"},
			serviceRules(`rule "Sweep"  --! delay [30s, 30s]
				true ==> begin if lapsed then undefine holder; lapsed := false; end; end;`)), unsafe, ""},
		{"the restarted holder renews", slices.Concat(variables("down: array [client] of boolean;", "clear down;"),
			acquiresIf("runs(c, idle) & !down[c] & isundefined(holder)"),
			edit{"begin return believes(c);", "begin return holds(c) & !down[c];", "!paused[c] ==> begin reset(c);", "!paused[c] ==> begin reset(c); down[c] := true;"},
			rules(`rule "Boot" down[c] ==> begin down[c] := false; end;`)), unsafe, ""},
		{"a waiter's attempt renews", rules(`ruleset d: client do rule "Retry"  --! delay [0, inf) restarts "Expire"(d)
			runs(c, idle) & c != d & holds(d) ==> begin end; end;`), unsafe, ""},
		{"a watch times out first", watches(`rule "GiveUp"  --! delay [20s, 20s] while runs(c, idle)
			runs(c, idle) ==> begin view[c] := outdated; end;`), unsafe, ""},
		{"the dead holder stays first in the queue", slices.Concat(asksFirst, variables("first: client;", ""), rules(ask+`
			rule "Advance"  --! delay [0, 0]
			phase[c] = waiting & isundefined(first) ==> begin first := c; end;`),
			edit{"version < TOP ==>", "!isundefined(first) & first = c & version < TOP ==>", "then undefine holder; end;", "then undefine holder; end; undefine first;"}), unsafe, ""},
		{"the service grants the dead holder's old request", slices.Concat(variables("queued: array [client] of boolean;  --! owner service", "clear queued;"),
			onGrant("queued[c] := true;"), edit{"end;\n    reset(c);", "end;\n    reset(c); queued[c] := false;"},
			rules(`rule "Regrant"  --! delay [0, 0]
			queued[c] & isundefined(holder) ==> begin holder := c; queued[c] := false; note_grant(c); note_end(c); end;`)), unsafe, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if i >= 16 {
				effort.SkipBelow(t, effort.Standard)
			}
			r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Heartbeat(c.edit...), "guard=fencing max-failover=40s")))
			required := r.Requirements[0]
			got := required.Availability.Longest + report.GapText(r.Result.Gaps)
			if r.Result.Verdict != c.verdict || required.Verdict != c.verdict || !strings.Contains(got, c.says) {
				t.Errorf("got %v, and %v for the takeover: %s\nwant %v with %q", r.Result.Verdict, required.Verdict, got, c.verdict, c.says)
			}
		})
	}
}

// A rival takes a spare permit at once, but the dead holder's stays taken for its lease.
func TestSparePermitIsNoTakeover(t *testing.T) {
	text := string(plantest.Must(fs.ReadFile(specs.Files(), "semaphore.murphi")))
	for _, expiry := range []string{"inf)", "TTL]"} {
		copied := plantest.Text(text, "[TTL/(1 + DRIFT), inf)", "[TTL/(1 + DRIFT), "+expiry)
		r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(copied, "max-failover=1s")))
		if r.Result.Verdict == checker.Safe {
			t.Errorf("with an expiry until %s: %s", expiry, r.Requirements[0])
		}
	}
}

// The restarted holder may join the queue again, and then gets its turn.
func TestVictimInAQueueIsNoFinding(t *testing.T) {
	queues := slices.Concat(variables("first: client;", ""), acquiresIf("runs(c, idle) & isundefined(holder) & (isundefined(first) | first = c)"),
		onGrant("undefine first;"), onReset("if !isundefined(first) & first = c then undefine first; end;"),
		rules(`rule "Queue"  --! role deferred
			runs(c, idle) & isundefined(first) & !isundefined(holder) ==> begin first := c; end;`))
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Heartbeat(queues...), "guard=fencing max-failover=40s")))
	if r.Result.Verdict == checker.Unsafe {
		t.Error(r.Requirements[0])
	}
}

func TestExpiryAsInTheLibrary(t *testing.T) {
	for _, c := range []struct {
		role, earliest string
		want           checker.Verdict
	}{
		{"expire,as-library", "TTL - SKEW", checker.Safe},
		{"expire", "TTL - SKEW", checker.Incomplete},
		{"expire,as-library", "TTL + 3s", checker.Incomplete}, // later than the declared time
		{"expire,as-library", "3 * TTL", checker.Unsafe},
	} {
		m := plantest.Heartbeat("role expire delay [TTL - SKEW, TTL + SKEW]", "role "+c.role+" delay ["+c.earliest+", inf)")
		r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(m, "guard=fencing max-failover=40s")))
		if r.Result.Verdict != c.want {
			t.Errorf("%+v: got %v", c, r.Result.Verdict)
		}
	}
}

// The rules of these locks have no upper bound on their expiry, so the catalogue's times must decide.
func TestLibraryKeepsItsDeclaredTakeover(t *testing.T) {
	for _, name := range []string{"ttl", "semaphore"} {
		for limit, want := range map[string]string{"20s": "safe 20s", "19.999s": "unsafe 20s", "1m": "safe 20s"} {
			r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Library(name), "ttl=20s max-failover="+limit)))
			plantest.Equal(t, name+" within "+limit, r.Result.Verdict.String()+" "+r.Requirements[0].Availability.Longest, want)
		}
	}
}

func BenchmarkTakeoverOfTheStarter(b *testing.B) {
	for b.Loop() {
		target := plan.FromText("m.murphi", specs.HeartbeatStarter)
		plantest.Must(plantest.Check(b.Context(), plantest.Plan(target, "guard=fencing max-failover=40s")))
	}
}

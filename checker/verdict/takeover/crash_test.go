package takeover_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func checkEdited(t *testing.T, e edit, flags string) *report.Report {
	t.Helper()
	return plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Heartbeat(e...), "guard=fencing max-failover=60s "+flags)))
}

// takeoverOf returns the verdict on the takeover, with its time or its gap.
func takeoverOf(r *report.Report) string {
	required := r.Requirements[0]
	return strings.TrimSpace(required.Verdict.String() + " " + required.Availability.Longest + report.GapText(r.Result.Gaps))
}

func onCrash(statements string) edit {
	return edit{"!paused[c] ==> begin reset(c);", "!paused[c] ==> begin " + statements + " reset(c);"}
}

func onRelease(statements string) edit {
	return edit{"if holds(c) then undefine holder; end;", "if holds(c) then undefine holder; " + statements + " end;"}
}

// acquiresBy switches the rule Acquire off. The given rules call take(c) instead, which grants the row.
func acquiresBy(text string) edit {
	return slices.Concat(rules(text), acquiresIf("false"), edit{"-- The steps.", `procedure take(c: client);
		begin holder := c; version := version + 1; token[c] := version; phase[c] := working; note_grant(c); end;`})
}

// elects lets the service choose among its members, of which it forgets a dead one after some time.
func elects(annotation, forgets string) edit {
	return slices.Concat(phases("waiting"), variables("member: array [client] of boolean;  --! owner service", "clear member;"),
		onRelease("member[c] := false;"), acquiresBy(`rule "Join"  --! line C1 role acquire delay [0, inf)
			runs(c, idle) ==> begin member[c] := true; phase[c] := waiting; note_request(c); end;
			rule "Elect"  --! `+annotation+` delay [0, 1s]
			member[c] & isundefined(holder) & version < TOP ==> begin if phase[c] = waiting then take(c); else holder := c; end; end;
			rule "Forget"  --! line S3 delay [`+forgets+`, `+forgets+`]
			member[c] & phase[c] = idle ==> begin member[c] := false; end;`))
}

// reserves lets one waiter reserve the next turn. A dead waiter's reservation lasts for some time.
func reserves(lasts string) edit {
	return slices.Concat(phases("waiting"), variables("next: client;", ""), acquiresIf("runs(c, waiting) & isundefined(holder)"),
		onGrant("undefine next;"), rules(`rule "Reserve"  --! line C6 role acquire delay [0, inf)
			runs(c, idle) & isundefined(next) ==> begin next := c; phase[c] := waiting; note_request(c); end;
			rule "Cancel"  --! line S2 delay [`+lasts+`, `+lasts+`]
			!isundefined(next) & next = c & phase[c] = idle ==> begin undefine next; end;`))
}

// releasesInTwo leaves a mark between the two requests of a release, which the service clears after some time.
func releasesInTwo(clears string) edit {
	return slices.Concat(phases("unmarking"), variables("marked: boolean;", "marked := false;"),
		acquiresIf("runs(c, idle) & isundefined(holder) & !marked"), onRelease("marked := true; note_expiry(c); phase[c] := unmarking; return;"),
		rules(`rule "Unmark"  --! line C6 delay [0, 1s]
			runs(c, unmarking) ==> begin marked := false; reset(c); end;`),
		serviceRules(`rule "Clear"  --! line S2 delay [`+clears+`, `+clears+`]
			marked ==> begin marked := false; end;`))
}

// learnsWithin lets a waiter hear of its grant some time later. Its heartbeats begin with the grant.
func learnsWithin(time string) edit {
	return slices.Concat(phases("granted"), edit{"phase[c] := working;", "phase[c] := granted;", "begin return believes(c);", "begin return in_job(c);"},
		rules(`rule "Learn"  --! line C6 delay [0, `+time+`]
			runs(c, granted) ==> begin phase[c] := working; end;`))
}

// keepsAlive renews a crashed holder's row until its restarted client says otherwise.
func keepsAlive(label, condition string) edit {
	return slices.Concat(variables("listed: array [client] of boolean;  --! owner service", "clear listed;"), onCrash("listed[c] := holds(c);"),
		rules(`rule "KeepAlive"  --! `+label+` delay [10s, 10s] restarts "Expire"(c)
			listed[c] & `+condition+` ==> begin end;
			rule "Unlist"  --! line C7 delay [0, 1s]
			runs(c, idle) & listed[c] ==> begin listed[c] := false; end;`))
}

// beatTravels lets a heartbeat be on its way for 2s.
func beatTravels(label string) edit {
	return slices.Concat(variables("beat: array [client] of boolean;", "clear beat;"),
		edit{`while renews(c) restarts "Expire"(c)`, "while renews(c)", "renewed[c] := is_starting(c);", "beat[c] := true;"},
		rules(`rule "Extend"  --! `+label+` delay [0, 2s] restarts "Expire"(c)
			beat[c] ==> begin beat[c] := false; end;`))
}

// stealsFromFirst has the holder as the first parameter of a steal, and the waiter as the second.
func stealsFromFirst(waits string) edit {
	return slices.Concat(variables("lapsed: boolean;", "lapsed := false;"), onGrant("lapsed := false;"),
		edit{"& (TIMED", "& !lapsed & (TIMED"}, onExpiry("lapsed := true; note_expiry(c);"),
		rules(`ruleset d: client do rule "Steal"  --! line C6 role acquire delay [0, 3s]
			`+waits+` & holds(c) & c != d & lapsed & version < TOP ==>
			begin lapsed := false; holder := d; version := version + 1; token[d] := version; phase[d] := working; note_grant(d); end; end;`))
}

// claims lets a waiter write its claim, and take the row if that still stands after 5s.
func claims(mayClaim string) edit {
	return slices.Concat(phases("claiming"), variables("claim: client; crashed: array [client] of boolean;", "clear crashed;"),
		onCrash("crashed[c] := true; if !isundefined(claim) & claim = c then undefine claim; end;"),
		acquiresBy(`rule "Claim"  --! line C6 role acquire delay [0, 2s]
			runs(c, idle) & isundefined(holder) & `+mayClaim+` ==> begin claim := c; phase[c] := claiming; note_request(c); end;
			rule "Confirm"  --! line C7 delay [5s, 5s]
			runs(c, claiming) & version < TOP ==>
			begin if !isundefined(claim) & claim = c & isundefined(holder) then undefine claim; take(c); else phase[c] := idle; end; end;`))
}

// resumes lets a restarted holder find its name in the row, and go on. grant may report that as a new grant.
func resumes(grant string) edit {
	return slices.Concat(rules(`rule "Recover"  --! line C6 delay [0, 1s]
		runs(c, idle) & holds(c) ==> begin phase[c] := working; `+grant+` end;`),
		edit{"runs(c, ready) &", "runs(c, ready) & in_job(c) &"})
}

func TestAnyClientMayCrashAndRestart(t *testing.T) {
	for i, c := range []struct {
		name string
		edit edit
		want string
	}{
		{"a dead member may be elected for 5m", elects("line S2 role acquire", "5m"), "unsafe"},
		{"a dead waiter's reservation lasts 5m", reserves("5m"), "unsafe"},
		{"it lasts 45s", reserves("45s"), "safe 45s"},
		{"a crash in a release blocks for 5m", releasesInTwo("5m"), "unsafe"},
		{"a waiter hears of its grant after 5m", learnsWithin("5m"), "unsafe"},
		{"the service asks has_left, and renews", keepsAlive("line S2", "!has_left(c)"), "unsafe"},
		{"a steal has the holder first", stealsFromFirst("runs(d, idle)"), "safe 35s"},
		{"a retry has the holder first, and renews", rules(`ruleset d: client do rule "Retry"  --! line C6 role acquire delay [1s, 45s] restarts "Expire"(c)
			runs(d, idle) & holds(c) & c != d ==> begin end; end;`), "unsafe"},
		{"the restarted holder gets a new grant", resumes("note_grant(c);"), "safe 32s"},
		{"it goes on with its old hold", resumes(""), "unsafe"},

		{"the election has no role", elects("line S2", "5m"), "unsafe"},
		{"the election has no label", elects("role acquire", "5m"), "unsafe"},
		{"a dead member is forgotten after 5s", elects("line S2", "5s"), "safe 38s"},
		{"a crash in a release blocks for 40s", releasesInTwo("40s"), "safe 40s"},
		{"a waiter hears of its grant within 4s", learnsWithin("4s"), "safe 36s"},
		{"a steal tests only the waiter's phase", stealsFromFirst("phase[d] = idle"), "safe 35s"},
		{"waiters overwrite each other's claims", claims("true"), "unsafe"},
		{"a claim must be free", claims("isundefined(claim)"), "safe 39s"},
		{"only a restarted holder cleans up, through the row", slices.Concat(expiresIn90s, serviceRules(`rule "CleanUp"  --! delay [0, 5s]
			!isundefined(holder) & runs(holder, idle) ==> begin undefine holder; end;`)), "unsafe"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if i >= 10 {
				effort.SkipBelow(t, effort.Standard)
			}
			plantest.Equal(t, "takeover", takeoverOf(checkEdited(t, c.edit, "")), c.want)
		})
	}
}

// passesToDeadWaiter keeps a turn for a waiter that has crashed beside a working holder. A crash at any
// other time costs nothing.
func passesToDeadWaiter(lasts string) edit {
	return slices.Concat(variables("ghost, kept: boolean;", "ghost := false; kept := false;"),
		onCrash("ghost := exists d: client do d != c & holds(d) & believes(d) end;"),
		onRelease("kept := ghost; ghost := false;"), acquiresIf("runs(c, idle) & isundefined(holder) & !kept"),
		serviceRules(`rule "Skip"  --! line S2 delay [`+lasts+`, `+lasts+`]
			kept ==> begin kept := false; end;`))
}

// The holder may work for any time after that crash, and none of it counts.
func TestClockWaitsForAWorkingHolder(t *testing.T) {
	// The release of a job that begins after the crash must be hurried too.
	handsOver := slices.Concat(passesToDeadWaiter("45s"), rules(`ruleset d: client do rule "HandOver"  --! line C6 optional
		runs(c, working) & runs(d, idle) & holds(c) & version < TOP ==>
		begin reset(c); holder := d; version := version + 1; token[d] := version; phase[d] := working; note_grant(d); end; end;`))

	plantest.Equal(t, "5m", takeoverOf(checkEdited(t, passesToDeadWaiter("5m"), "")), "unsafe")
	plantest.Equal(t, "45s", takeoverOf(checkEdited(t, passesToDeadWaiter("45s"), "clients=2")), "safe 45s")
	plantest.Equal(t, "a later job", takeoverOf(checkEdited(t, handsOver, "clients=3")), "safe 45s")
}

// With two clients the last holder is the only rival, and it may have no more work.
func TestLastHolderMustAskAgain(t *testing.T) {
	silent := passesToDeadWaiter("5m")
	if got := takeoverOf(checkEdited(t, silent, "clients=2")); !strings.Contains(got, "call note_request") {
		t.Error(got)
	}

	asks := slices.Concat(silent, rules(`rule "Wait"  --! line C6 delay [0, 1s]
		runs(c, idle) & kept & !has_requested[c] ==> begin note_request(c); end;`))
	plantest.Equal(t, "with the advice", takeoverOf(checkEdited(t, asks, "clients=2")), "unsafe")
}

// Each lock is undecided, and following the advice decides it either way.
func TestStepOfEitherOwnerAsksForItsLabel(t *testing.T) {
	deletesRow := func(annotation, condition string) edit {
		return slices.Concat(expiresIn90s, rules(`rule "Delete"  --! `+annotation+` delay [0, 5s]
			`+condition+` & holds(c) ==> begin undefine holder; note_expiry(c); end;`))
	}
	findsIdleHolder := func(label string) edit {
		return slices.Concat(expiresIn90s, serviceRules(`rule "Delete"  --! `+label+` delay [0, 5s]
			exists c: client do runs(c, idle) & holds(c) end ==> begin note_expiry(holder); undefine holder; end;`))
	}
	withOther := func(label, condition string) edit {
		return slices.Concat(expiresIn90s, rules(`ruleset d: client do rule "Delete"  --! `+label+` delay [0, 5s]
			`+condition+` & phase[d] = idle & c != d & holds(c) ==> begin undefine holder; note_expiry(c); end; end;`))
	}
	const isIdle = "phase[c] = idle"
	for _, c := range []struct {
		name, rule, advice string
		open               edit
		service, client    edit
		want               string // with each of those
	}{
		{"late only without it", "Delete", "`line S2` if the service or the network does; or `line C2` if the client does",
			deletesRow("", isIdle), deletesRow("line S2", isIdle), deletesRow("line C2", isIdle), "safe 32s, unsafe"},
		{"late only after a restart", "Extend", "`line S2`",
			beatTravels(""), beatTravels("line S2"), beatTravels("line C2"), "safe 34s, unsafe"},
		{"late only with it", "KeepAlive", "`line C2`",
			keepsAlive("", "true"), keepsAlive("line S2", "true"), keepsAlive("line C2", "true"), "unsafe, safe 32s"},
		{"no parameter", "Delete", "with that client as its parameter",
			findsIdleHolder(""), findsIdleHolder("line S2"), deletesRow("line C2", isIdle), "safe 32s, unsafe"},
		{"two parameters", "Delete", "with `!has_left` of that client",
			withOther("line C2", isIdle), withOther("line S2", isIdle), withOther("line C2", isIdle+" & !has_left(c)"), "safe 32s, unsafe"},
		{"a service's step with runs", "Delete", "keep `runs` out of its condition",
			deletesRow("line S2", "runs(c, idle)"), deletesRow("line S2", isIdle), deletesRow("line C2", "runs(c, idle)"), "safe 32s, unsafe"},
		{"a client's step with the role expire", "Delete", "drop its `role expire`",
			deletesRow("line C2 role expire", isIdle), deletesRow("line S2 role expire", isIdle), deletesRow("line C2", isIdle), "safe 32s, unsafe"},
		{"a service's step with the role acquire", "Delete", "give it no role",
			deletesRow("line S2 role acquire", isIdle), deletesRow("line S2", isIdle), deletesRow("line C2 role acquire", isIdle), "safe 32s, unsafe"},
	} {
		t.Run(c.name, func(t *testing.T) {
			open := takeoverOf(checkEdited(t, c.open, "clients=2"))
			if !strings.HasPrefix(open, "incomplete the takeover depends on who takes "+c.rule+" (m.murphi:") || !strings.Contains(open, c.advice) {
				t.Errorf("without a label: %s", open)
			}
			effort.SkipBelow(t, effort.Standard)
			plantest.Equal(t, "with one", takeoverOf(checkEdited(t, c.service, ""))+", "+takeoverOf(checkEdited(t, c.client, "")), c.want)
		})
	}
}

func TestStepOfEitherOwnerMayNotMatter(t *testing.T) {
	logs := slices.Concat(variables("logged: array [client] of boolean;", "clear logged;"), onGrant("logged[c] := false;"), rules(`rule "Log"  --! delay [0, 1s]
		!logged[c] ==> begin logged[c] := true; end;`))
	plantest.Equal(t, "in time", takeoverOf(checkEdited(t, logs, "clients=2")), "safe 32s")
	plantest.Equal(t, "late", takeoverOf(checkEdited(t, slices.Concat(logs, expiresIn90s), "clients=2")), "unsafe")
}

// The row is blocked only if the service takes Block, and the client Unblock.
func TestEachStepMayHaveAnotherOwner(t *testing.T) {
	mixed := slices.Concat(variables("orphan, blocked: array [client] of boolean;", "clear orphan; clear blocked;"), onCrash("orphan[c] := true;"),
		acquiresIf("runs(c, idle) & isundefined(holder) & forall d: client do !blocked[d] end"),
		rules(`rule "Block"  --! delay [0, 1s]
			orphan[c] ==> begin orphan[c] := false; blocked[c] := true; end;
			rule "Unblock"  --! delay [0, 1s]
			blocked[c] ==> begin blocked[c] := false; end;`))
	if got := takeoverOf(checkEdited(t, mixed, "clients=2")); !strings.Contains(got, "who takes Block (") || !strings.Contains(got, "and Unblock (") {
		t.Error(got)
	}
}

func TestTakeoverInTimeStatesItsScope(t *testing.T) {
	var stated string
	for _, condition := range checkEdited(t, keepsAlive("line C2", "true"), "").OtherConditions {
		stated += condition.Text + "\n"
	}
	for _, want := range []string{"those are Acquire, Heartbeat, Work, Write, KeepAlive, Unlist, Release and Leave; label one `line S2`", "no second fault", "keeps the lock long enough", "only the next takeover"} {
		if !strings.Contains(stated, want) {
			t.Errorf("the conditions lack %q:\n%s", want, stated)
		}
	}
}

func TestLateTakeoverSaysWhoHasCrashed(t *testing.T) {
	plantest.Equal(t, "a waiter", checkEdited(t, reserves("5m"), "").Requirements[0].Figure,
		"after a client other than the holder dies, the lock can be blocked for more than 1m")
	plantest.Equal(t, "the holder", checkEdited(t, expiresIn90s, "").Requirements[0].Figure,
		"after the holder dies, the lock can be blocked for more than 1m")
}

// crowded makes an acquire take some time if two others wait, of which none has crashed.
func crowded(delay string) edit {
	return slices.Concat(variables("crashed: array [client] of boolean; slow: boolean;", "clear crashed; slow := false;"), onCrash("crashed[c] := true;"),
		acquiresIf("runs(c, idle) & isundefined(holder) & !slow"),
		onExpiry("undefine holder; note_expiry(c); slow := exists d: client do exists e: client do d != e & crashed[c] & d != c & e != c end end;"),
		serviceRules(`rule "Arbitrate"  --! line S2 delay `+delay+`
			slow ==> begin slow := false; end;`))
}

func TestTakeoverTriesAThirdClient(t *testing.T) {
	race := claims("!crashed[c]") // or the restarted client would be the second waiter
	r := checkEdited(t, race, "")
	plantest.Equal(t, "by default", plantest.Outcome(r.Result), "unsafe with --clients 3")
	if !slices.Contains(r.Notes, "this run takes --clients 3; --clients 2 rules it out") {
		t.Errorf("notes: %q", r.Notes)
	}
	plantest.Equal(t, "with two", takeoverOf(checkEdited(t, race, "clients=2")), "safe 39s")

	plantest.Equal(t, "it adds time", takeoverOf(checkEdited(t, crowded("[0, 7s]"), "")), "safe 39s")
	plantest.Equal(t, "the model allows two", takeoverOf(checkEdited(t, slices.Concat(crowded("[0, 7s]"), edit{"clients 1..4", "clients 1..2"}), "")), "safe 32s")

	open := takeoverOf(checkEdited(t, crowded("[0, inf)"), ""))
	if !strings.HasPrefix(open, "incomplete with --clients 3, the takeover may wait for ever for Arbitrate") || !strings.Contains(open, "--clients 2") {
		t.Errorf("it may add any time: %s", open)
	}
}

func TestThirdClientCanDecideWhatTwoLeaveOpen(t *testing.T) {
	both := slices.Concat(crowded("[0, 5m]"), edit{"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, inf)"})
	plantest.Equal(t, "result", plantest.Outcome(checkEdited(t, both, "").Result), "unsafe with --clients 3")
}

func TestThirdClientThatRunsOutLetsTheSafeStand(t *testing.T) {

	hasShortfall := func(r *report.Report) bool {
		return slices.ContainsFunc(r.Result.Shortfalls, func(s checker.Shortfall) bool { return s.With == "a takeover among 3 clients" })
	}
	if r := checkEdited(t, nil, ""); hasShortfall(r) {
		t.Error("the starter has a shortfall")
	}

	// Only three clients can count, so only their states exceed the limit.
	counts := slices.Concat(variables("count: 0..5000;", "count := 0;"), serviceRules(`ruleset a: client; b: client; c: client do rule "Count"  --! line S2 delay [1s, inf)
		a != b & b != c & a != c & count < 5000 ==> begin count := count + 1; end; end;`))
	r := checkEdited(t, counts, "max-states=2000")
	if r.Result.Verdict != checker.Safe || !hasShortfall(r) {
		t.Errorf("got %s with %v", plantest.Outcome(r.Result), r.Result.Shortfalls)
	}
}

// wakesOne tells one sleeping waiter that the row is free. The others look again after some time.
func wakesOne(timeout string) edit {
	return slices.Concat(phases("sleeping"), variables("woken: array [client] of boolean; owed: boolean;", "clear woken; owed := false;"),
		onCrash("woken[c] := false;"), onRelease("owed := true;"), onExpiry("undefine holder; owed := true; note_expiry(c);"),
		rules(`rule "Sleep"  --! line C6 role acquire delay [0, inf)
			runs(c, idle) & !isundefined(holder) ==> begin phase[c] := sleeping; note_request(c); end;
			rule "Notify"  --! line S2 delay [0, 0]
			owed & phase[c] = sleeping ==> begin owed := false; woken[c] := true; end;
			rule "Wake"  --! line C7 delay [0, 1s]
			runs(c, sleeping) & woken[c] ==> begin woken[c] := false; phase[c] := idle; end;
			rule "Timeout"  --! line C8 delay [`+timeout+`, `+timeout+`]
			runs(c, sleeping) ==> begin woken[c] := false; phase[c] := idle; end;`))
}

// If the woken waiter dies, the other sleeps on. The last holder would hide that, if it always asked again.
func TestClientMayLeaveIfARivalStays(t *testing.T) {
	plantest.Equal(t, "two clients", takeoverOf(checkEdited(t, wakesOne("5m"), "clients=2")), "safe 33s")
	plantest.Equal(t, "three clients", plantest.Outcome(checkEdited(t, wakesOne("5m"), "").Result), "unsafe with --clients 3")
	plantest.Equal(t, "a short timeout", takeoverOf(checkEdited(t, wakesOne("20s"), "")), "safe 33s")
}

func TestUndecidedTakeoverNamesItsRule(t *testing.T) {
	for want, e := range map[string]edit{
		"none asks for it after Release (m.murphi:": slices.Concat(phases("finished"), edit{"end;\n    reset(c);", "end;\n    reset(c); phase[c] := finished;"}),
		"let Crash (m.murphi:":                      {"!has_left(c) & !paused[c] ==>", "runs(c, idle) ==>"},
		"give CrashAll (m.murphi:": serviceRules(`rule "CrashAll"  --! fault crash
			true ==> begin for c: client do reset(c); end; end;`),
		"incomplete Check (m.murphi:": slices.Concat(variables("crashed: boolean;", "crashed := false;"), onCrash("crashed := true;"),
			serviceRules(`rule "Check" crashed ==> begin error "no"; end;`)),
	} {
		if got := takeoverOf(checkEdited(t, e, "")); !strings.Contains(got, want) {
			t.Errorf("got %s\nwant %s", got, want)
		}
	}
}

func TestModelWithoutTimersIsAskedForThem(t *testing.T) {
	p := plantest.Plan(plantest.Text(specs.Starter), "faults=crash max-failover=60s")
	got := takeoverOf(plantest.Must(plantest.Check(t.Context(), p)))
	if !strings.HasPrefix(got, "incomplete the model has no timers") {
		t.Errorf("got %s", got)
	}
}

func TestGapQuotesTheErrorOfAStep(t *testing.T) {
	fails := rules(`rule "Recover"  --! line C6 delay [0, 1s]
		runs(c, idle) & holds(c) ==> begin error "recovery is not modelled"; end;`)
	got := takeoverOf(checkEdited(t, fails, "clients=2"))
	if !strings.HasPrefix(got, "incomplete Recover") || !strings.Contains(got, "recovery is not modelled") {
		t.Error(got)
	}
}

package cli_test

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// sleeper gives the starter a waiter that sleeps until wake() is called. It has no missed wake-up,
// because it goes to sleep in the step that finds the row taken.
var sleeper = [][2]string{
	listsBeforeWork("asleep, owing, resting"), declares("asleep, owing, resting"),
	{"procedure reset(", "procedure wake(); begin for d: client do if phase[d] = asleep then phase[d] := idle; end; end; end; procedure reset("},
	{"note_expiry(c);", "note_expiry(c); wake();"},
	{`  rule "Work"`, `rule "Sleep" runs(c, idle) & !isundefined(holder) ==> begin phase[c] := asleep; note_request(c); end;
		rule "Work"`},
}

// withRules returns the edit that adds rules for each client to a short model.
func withRules(rules string) [2]string {
	return [2]string{`  rule "Release"`, rules + "\n" + `  rule "Release"`}
}

// Edits to the starter's release and acquire.
var (
	owesAfterRelease  = [2]string{"end;\n    reset(c);", "end;\n    reset(c); phase[c] := owing;"}
	restsAfterRelease = [2]string{"end;\n    reset(c);", "end;\n    reset(c); phase[c] := resting;"}
	wakesOnRelease    = [2]string{"then undefine holder; end;", "then undefine holder; wake(); end;"}
	acquiresFromRest  = [2]string{"runs(c, idle) & isundefined(holder)", "(runs(c, idle) | runs(c, resting)) & isundefined(holder)"}
)

// leavesEarly gives a short model the rule Leave and the function runs of 0.14.0.
var leavesEarly = [][2]string{
	{"& !has_left(c);", "& !(at = idle & has_left(c));"},
	{"!has_requested[c] & (phase[c] = idle | !in_job(c)) ==>", "!waits_or_works(c) & !has_left(c) ==>"},
	{"begin note_end(c); note_leave(c); end;", "begin if phase[c] = idle then note_leave(c); else note_leave_early(c); end; end;"},
}

// sessionLock lets the starter's holder acquire again, and keep its lock for as long as its session lives.
var sessionLock = [][2]string{
	{"isundefined(holder) & version < TOP", "(isundefined(holder) | holds(c)) & version < TOP"},
	{" | !needs_lease(c) & !in_flight(c)) ==>", ") ==>"},
}

const leavingHint = "If a real client always goes on from that phase, correct the model."

func TestNextJobHidesNoStuckLock(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct {
		name  string
		edits [][2]string
		want  string
	}{
		{"a session lock", sessionLock, ""},
		{"its response is lost", append(slices.Clone(sessionLock), withRules(`rule "LoseReply" --! optional
			runs(c, idle) & isundefined(holder) ==> begin holder := c; note_grant(c); end;`),
		), "recoverable"},
		{"a duplicate request is granted to a client that rests", slices.Concat([][2]string{
			listsBeforeWork("resting"), declares("resting"), restsAfterRelease, acquiresFromRest,
			{"  paused: ", "asked: array [client] of boolean;\n paused: "},
			{"note_start();", "clear asked; note_start();"},
		}, sessionLock, [][2]string{withRules(`rule "Duplicate" --! optional
			runs(c, working) ==> begin asked[c] := true; end;
			rule "GrantLate" asked[c] & !waits_or_works(c) & isundefined(holder) ==> begin asked[c] := false; holder := c; note_grant(c); end;`),
		}), "no-run-time-error"},
		{"a client retries after a timeout", [][2]string{
			listsBeforeWork("waiting, resting"), declares("waiting, resting"),
			{"runs(c, idle) & isundefined(holder)", "(runs(c, idle) | runs(c, waiting) | runs(c, resting)) & isundefined(holder)"},
			withRules(`rule "Wait" runs(c, idle) & !isundefined(holder) ==> begin phase[c] := waiting; note_request(c); end;
				rule "Timeout" runs(c, waiting) ==> begin reset(c); phase[c] := resting; end;`),
		}, ""},
		{"a client that rests sweeps", slices.Concat(sleeper, [][2]string{
			restsAfterRelease, acquiresFromRest, withRules(`rule "Sweep" runs(c, resting) ==> begin wake(); end;`),
		}), "recoverable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			edited := editedFile(t, clitest.StarterFiles[0], c.edits...)
			clitest.ExpectViolation(t, []string{edited, "--fencing", "--faults", "none"}, c.want)

			gate := clitest.Run(t, "compare", edited, "--no-cache", "--fencing", "--faults", "none", "--expect", "safe", "--quiet")
			if (gate.Exit == cli.ExitOK) != (c.want == "") {
				t.Errorf("the gate: %+v", gate)
			}
		})
	}
}

// Each lock is correct, but its first model lets a client leave halfway. The second does what the result says.
func TestResultSaysHowToKeepAClientFromLeavingTooSoon(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	latch := func(report string) [][2]string {
		return [][2]string{
			listsBeforeWork("latched"), declares("latched"),
			{"runs(c, idle) & isundefined(holder)", "runs(c, latched) & isundefined(holder)"},
			withRules(`rule "Latch" runs(c, idle) & forall d: client do phase[d] != latched end ==> begin phase[c] := latched; ` + report + ` end;`),
		}
	}
	release := func(first, second string) [][2]string {
		return append(slices.Clone(sleeper),
			[2]string{"end;\n    reset(c);", "end; " + first + " phase[c] := owing;"},
			[2]string{"asleep, owing, resting: return", "asleep, resting: return"}, [2]string{"case done:", "case done, owing:"},
			withRules(`rule "Publish" runs(c, owing) ==> begin wake(); `+second+` end;`))
	}
	marksThenDeletes := func(first, phase string) [][2]string {
		return [][2]string{
			{"  paused: ", "marked: array [client] of boolean;\n paused: "},
			{"note_start();", "clear marked; note_start();"},
			{"runs(c, done) ==>", "runs(c, done) & !marked[c] ==>"},
			{"if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "marked[c] := true; " + first},
			{"holds(c) & (paused[c]", "holds(c) & !marked[c] & (paused[c]"},
			withRules(`rule "Delete" runs(c, ` + phase + `) & marked[c] ==> begin marked[c] := false; if holds(c) then undefine holder; end; reset(c); end;`),
		}
	}

	for _, c := range []struct {
		phase, cure    string
		stuck, correct [][2]string
	}{
		{"latched", "call `note_request(c)` in the first step", latch(""), latch("note_request(c);")},
		{
			"owing", "call `note_expiry(c)` in the request that frees the lock, and `reset(c)` only in the last",
			release("reset(c);", "phase[c] := idle;"), release("note_expiry(c);", "reset(c);"),
		},
		{"idle", "`reset(c)` only in the last", marksThenDeletes("reset(c);", "idle"), marksThenDeletes("", "done")},
	} {
		stuck := editedFile(t, clitest.StarterFiles[0], c.stuck...)
		for _, command := range []string{
			"check --brief", "check --brief=false", "check --format md", "check --format html", "compare --no-cache --expect safe",
			"check --property no-deadlock",
		} {
			got := clitest.Run(t, append(strings.Fields(command), stuck, "--fencing", "--faults", "none")...)
			text := plainWords(got.Out)
			namesCure := strings.Contains(text, plainWords("leaves in the phase "+c.phase)) && strings.Contains(text, plainWords(c.cure))
			if got.Exit != cli.ExitUnsafe || !namesCure || strings.Count(text, leavingHint) != 1 {
				t.Errorf("%s: %s: %+v", c.phase, command, got)
			}
		}
		clitest.ExpectViolation(t, []string{editedFile(t, clitest.StarterFiles[0], c.correct...), "--fencing", "--faults", "none"}, "")
	}

	// The cure hides no release that fails to wake a waiter, and a client that leaves in idle needs none.
	silent := append(release("note_expiry(c);", "reset(c);"), [2]string{"begin wake(); reset(c);", "begin reset(c);"})
	text := briefText(t, "check", editedFile(t, clitest.StarterFiles[0], silent...), "--fencing", "--faults", "none")
	if !strings.Contains(text, "B is stuck") || strings.Contains(text, leavingHint) {
		t.Error(text)
	}
}

// plainWords returns a text without its line breaks, and without the marks of code in any format.
func plainWords(text string) string {
	unmarked := strings.NewReplacer("`", "", `\`, "", "<code>", "", "</code>", "").Replace(text)
	return strings.Join(strings.Fields(unmarked), " ")
}

func TestClientThatHasLeftTakesNoStepInAnyShortModel(t *testing.T) {
	const staysThere = "forall c: client do has_left(c) -> phase[c] = left_in[c] end"
	for _, file := range effort.FewerRows(t, clitest.StarterFiles[:1], clitest.StarterFiles) {
		rests := editedFile(t, file,
			listsBeforeWork("resting"), declares("resting"),
			[2]string{"  phase: array", "left_in: array [client] of phase_t;\n  phase: array"},
			[2]string{"note_start();", "clear left_in; note_start();"},
			[2]string{"note_leave(c);", "note_leave(c); left_in[c] := phase[c];"},
			withRules(`rule "Rest" runs(c, idle) ==> begin phase[c] := resting; end;
				rule "Rise" runs(c, resting) ==> begin phase[c] := idle; end;`))
		args := []string{rests, "--faults", "crash", "--property", "grant-exclusion", "--invariant"}
		clitest.ExpectViolation(t, append(args, staysThere), "")
		clitest.ExpectViolation(t, append(args, "forall c: client do left_in[c] = idle end"), "invariant-1")
	}
}

func TestOldCopyLetsAClientThatHasLeftFinishWhatItOwes(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	// The service grants a request that its client has abandoned, and a live session keeps that lock.
	orphan := func(report string) [][2]string {
		return [][2]string{
			wakesOnRelease,
			{"holds(c) & (paused[c]", "holds(c) & !asked[c] & (paused[c]"},
			{"  paused: ", "asked: array [client] of boolean;\n paused: "},
			{"note_start();", "clear asked; note_start();"},
			withRules(`rule "Timeout" --! optional
				runs(c, asleep) ==> begin reset(c); asked[c] := true; end;
				rule "GrantLate" asked[c] & has_left(c) & isundefined(holder) ==> begin holder := c; ` + report + ` end;`),
		}
	}

	for _, c := range []struct {
		name  string
		edits [][2]string
		want  string
	}{
		{"a release in two requests", [][2]string{
			owesAfterRelease, withRules(`rule "Publish" runs(c, owing) ==> begin wake(); phase[c] := idle; end;`),
		}, ""},
		{"one that never publishes", [][2]string{
			owesAfterRelease, withRules(`rule "Publish" runs(c, owing) ==> begin phase[c] := idle; end;`),
		}, "recoverable"},
		{"a waiter that times out and then deletes its ticket", [][2]string{
			wakesOnRelease,
			{"runs(c, idle) & isundefined(holder)", "runs(c, idle) & forall d: client do phase[d] != owing end & isundefined(holder)"},
			withRules(`rule "Timeout" --! optional
				runs(c, asleep) ==> begin reset(c); phase[c] := owing; end;
				rule "DeleteTicket" runs(c, owing) ==> begin phase[c] := idle; end;`),
		}, ""},
		{"a correct lock whose clients lock again from another phase", [][2]string{
			wakesOnRelease, restsAfterRelease, acquiresFromRest,
		}, ""},
		{"a client that would wake others by locking again from there", [][2]string{
			restsAfterRelease, acquiresFromRest, {"    holder := c;", "holder := c; wake();"},
		}, "recoverable"},
		{"one that would begin a wait from another phase", [][2]string{
			restsAfterRelease, acquiresFromRest,
			withRules(`rule "Ask" runs(c, resting) & exists d: client do phase[d] = asleep end & has_left(c) ==> begin note_request(c); wake(); end;`),
		}, "recoverable"},
		{"a late grant that is reported", orphan("note_grant(c);"), "no-run-time-error"},
		{"a late request that is reported", orphan("note_request(c);"), "no-run-time-error"},
		{"a late grant before the client has cancelled", append(orphan("note_grant(c);"),
			[2]string{"asked[c] := true;", "asked[c] := true; phase[c] := owing;"},
			withRules(`rule "Cancel" runs(c, owing) ==> begin asked[c] := holds(c); phase[c] := idle; end;`),
		), "no-run-time-error"},
		{"a late grant of a duplicate request", append(orphan("note_grant(c);"),
			[2]string{"reset(c); asked[c] := true;", "reset(c);"},
			[2]string{"wake(); end;\n    reset(c);", "wake(); end; reset(c); asked[c] := true;"},
			[2]string{"holds(c) & !asked[c] & (", "holds(c) & in_job(c) & ("},
			[2]string{"runs(c, asleep) ==>", "false ==>"},
		), "no-run-time-error"},
		{"a late grant, with has_left", orphan("if !has_left(c) then note_grant(c); end;"), "recoverable"},
		{"a sweep while it is idle", [][2]string{withRules(`rule "Sweep" runs(c, idle) ==> begin wake(); end;`)}, "recoverable"},
		{"a sweep in another phase, with has_left", [][2]string{
			restsAfterRelease, acquiresFromRest, withRules(`rule "Sweep" runs(c, resting) & !has_left(c) ==> begin wake(); end;`),
		}, "recoverable"},
	} {
		t.Run(c.name, func(t *testing.T) {
			edited := editedFile(t, clitest.StarterFiles[0], slices.Concat(leavesEarly, sleeper, c.edits)...)
			clitest.ExpectViolation(t, []string{edited, "--fencing", "--faults", "none"}, c.want)
		})
	}
}

func TestEveryShortModelLetsAClientAcquireFromAnotherPhase(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, file := range clitest.StarterFiles {
		rests := editedFile(t, file,
			listsBeforeWork("resting"), declares("resting"),
			[2]string{"    runs(c, idle) ", "    runs(c, resting) "},
			withRules(`rule "Rest" runs(c, idle) ==> begin phase[c] := resting; end;`))
		clitest.ExpectViolation(t, []string{rests, "--faults", "none"}, "")
	}
}

func TestCrashDoesNotMoveADepartedClientToItsRestingPhase(t *testing.T) {
	for _, file := range clitest.StarterFiles[:2] {
		rests := editedFile(t, file,
			listsBeforeWork("resting"), declares("resting"),
			[2]string{"begin phase[c] := idle;", "begin phase[c] := resting;"},
			[2]string{"    runs(c, idle) ", "    (runs(c, idle) | runs(c, resting)) "})
		clitest.ExpectViolation(t, []string{rests, "--fencing", "--faults", "crash"}, "")
	}
}

func TestGrantThatAnOldCopyMayDiscardGetsAWarning(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const warning = "may grant the lock to a client that has left"
	for grant, warns := range map[string]bool{
		"note_grant(d);": true,
		"give(d);":       true,
		"if holds(c) then give(c); else give(d); end;": true,
		"give(c);": false,
		"if !has_left(d) then note_grant(d); end;": false,
		"if !has_left(d) then give(d); end;":       false,
		"if !has_left(c) then give(d); end;":       true,
	} {
		model := editedFile(t, editedFile(t, clitest.StarterFiles[0], leavesEarly...),
			[2]string{"procedure reset(", "procedure give(next: client); begin note_grant(next); end; procedure reset("},
			withRules(`ruleset d: client do rule "HandOver" runs(c, done) & c = d & holds(c) & turns < TOP ==> begin `+grant+` end; end;`))
		got := clitest.Run(t, "check", model, "--fencing", "--faults", "none", "--brief", "--fail-on", "untested")
		text := strings.Join(strings.Fields(got.Out), " ")
		if strings.Contains(text, warning) != warns || (got.Exit == cli.ExitOK) == warns {
			t.Errorf("%s: %+v", grant, got)
		}
	}
}

func TestModelThatCannotFindAMissedWakeUpSaysSo(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const (
		neverLeaves = "no client ever leaves"
		role        = "`role optional` changes no verdict"
		released    = "../../lockcheck/testdata/compat/0.12.0/my-heartbeat.murphi"
	)
	timeout := func(annotation string) [][2]string {
		rule := withRules(`rule "Timeout" --! ` + annotation + "\nruns(c, watching) ==> begin reset(c); end;")
		return append(slices.Clone(missedWakeUp), rule)
	}
	for _, c := range []struct {
		name, file string
		edits      [][2]string
		want       string
	}{
		{"an old copy with a waiter", released, missedWakeUpInOldCopy, neverLeaves},
		{"an old copy without one", released, nil, ""},
		{"the role", clitest.StarterFiles[0], timeout("role optional"), role},
		{"its new name", clitest.StarterFiles[0], timeout("role deferred"), ""},
	} {
		model := editedFile(t, c.file, c.edits...)
		for _, command := range []string{"check --brief", "check --format md", "compare --no-cache --expect safe"} {
			flags := " --fencing --faults none --fail-on untested,assumed,ignored"
			got := clitest.Run(t, append(strings.Fields(command+flags), model)...)
			text := strings.Join(strings.Fields(strings.ReplaceAll(got.Out, `\`, "")), " ")
			wantExit := cli.ExitOK
			if c.want != "" {
				wantExit = cli.ExitIncomplete
			}
			if got.Exit != wantExit {
				t.Errorf("%s: %s: %+v", c.name, command, got)
			}
			for _, warning := range []string{neverLeaves, role} {
				if strings.Contains(text, warning) != (warning == c.want) {
					t.Errorf("%s: %s: want only the warning %q in: %s", c.name, command, c.want, text)
				}
			}
		}
	}

	for _, file := range clitest.StarterFiles {
		if text := briefText(t, "check", file, "--faults", "none"); strings.Contains(text, neverLeaves) || strings.Contains(text, role) {
			t.Errorf("%s: %s", file, text)
		}
	}
}

func TestObserversAssertionMakesRoomForAUsersProperty(t *testing.T) {
	own := editedFile(t, clitest.StarterFiles[0], [2]string{"-- Hazards.", `invariant "no-write-without-lock" version = 0;` + "\n-- Hazards."})
	got := clitest.Run(t, "check", own, "--faults", "none", "--format", "json")
	listed := strings.Count(got.Out, `"name": "no-write-without-lock"`)
	if listed != 1 || !strings.Contains(got.Err, "also declares the property no-write-without-lock") {
		t.Errorf("it is listed %d times, with the warning %q", listed, got.Err)
	}

	// The observer's own keeps its meaning.
	both := editedFile(t, own, withRules(`rule "Intrude" runs(c, idle) ==> begin phase[c] := working; end;`))
	if text := briefText(t, "check", both, "--faults", "none"); !strings.HasPrefix(text, "UNSAFE a client can write without the lock") {
		t.Error(text)
	}
}

func TestSayTakesWordsOfAnyScript(t *testing.T) {
	for _, words := range []string{"doesn’t reject", "स्वीकार करता है", "acce\u0301pte", "می\u200cپذیرد"} {
		edited := editedFile(t, clitest.StarterFiles[0], [2]string{"? accepts :", "? " + words + " :"})
		if got := clitest.Run(t, "check", edited, "--faults", "pause", "--quiet"); got.Exit != cli.ExitUnsafe {
			t.Errorf("%s: %+v", words, got)
		}
	}
}

func TestProofBlamesNoFaultForAHangThatNeedsNone(t *testing.T) {
	hangs := editedFile(t, clitest.StarterFiles[0], missedWakeUp...)
	if text := briefText(t, "prove", hangs, "--fencing", "--faults", "none"); !strings.HasPrefix(text, "SAFE") || strings.Contains(text, "can violate recoverable") {
		t.Error(text)
	}
	neverExpires := editedFile(t, clitest.StarterFiles[0], [2]string{" | !needs_lease(c) & !in_flight(c)) ==>", ") ==>"})
	if text := briefText(t, "prove", neverExpires, "--fencing", "--faults", "none"); !strings.Contains(text, "a client crash can violate recoverable") {
		t.Error(text)
	}
}

func TestResetCounterGetsAPlainDiagnosis(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const reset = "    version := 0;\n    reset(c);"
	model := editedFile(t, clitest.StarterFiles[0], [2]string{"end;\n    reset(c);", "end;\n" + reset})
	before, _, _ := strings.Cut(fileText(t, model), reset)
	place := "mine.murphi:" + strconv.Itoa(strings.Count(before, "\n")+1)

	for command, want := range map[string]cli.Exit{
		"check --faults none --brief=false":                            cli.ExitUnsafe,
		"check --faults none --property no-stale-write":                cli.ExitUsage,
		"compare --no-cache --faults none,pause --expect no-data-loss": cli.ExitUnsafe,
	} {
		got := clitest.Run(t, append(strings.Fields(command), model, "--fencing")...)
		text := strings.Join(strings.Fields(got.Out+got.Err), " ")
		isPlain := !strings.Contains(text, "ranks") && !strings.Contains(text, "live value")
		if got.Exit != want || !isPlain || !strings.Contains(text, place) || strings.Count(text, "go back") != 1 {
			t.Errorf("%s: want %s in: %+v", command, place, got)
		}
	}
}

func fileText(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

package cli_test

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// These tests give a short model a bug, and expect a result about that bug.

// hasFixedFlag gives a short model the parameter --fixed.
var hasFixedFlag = [2]string{"  TOP: 7;", "FIXED: false;  --! param fixed \"whether the bug is fixed\"\n  TOP: 7;"}

// retriesExtendTheLease lets a waiter's failed attempts, with that delay, restart the holder's expiry.
func retriesExtendTheLease(delay string) [][2]string {
	return [][2]string{hasFixedFlag, withRules(`ruleset d: client do
		--! delay ` + delay + ` while phase[c] = idle & holds(d) restarts "Expire"(d)
		rule "Retry" !FIXED & runs(c, idle) & holds(d) ==> begin end; end;`)}
}

func TestTakeoverThatNeverHappensIsAViolation(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const (
		check   = "check FILE --fencing --max-failover 40s --brief"
		blocked = "no other client gets the lock within 24h of its holder's crash"
	)
	extended := editedFile(t, clitest.HeartbeatFile, retriesExtendTheLease("[1s, 1s]")...)
	t.Run("recorded", func(t *testing.T) {
		t.Chdir(t.TempDir())
		timingCase{check + " --report json=run.json", cli.ExitUnsafe, blocked, "is not too short"}.check(t, extended)
		timingCase{"replay run.json", cli.ExitUnsafe, "fails-over is violated", ""}.check(t, extended)
	})
	for _, c := range []timingCase{
		{"graph FILE --fencing --max-failover 40s", cli.ExitOK, "still blocked", ""},
		{"compare FILE --no-cache --fencing --max-failover 40s --expect safe", cli.ExitUnsafe, "stays blocked", ""},
		{"threshold FILE --fencing --brief=false", cli.ExitOK, "After a kill or dead machine, the lock stays blocked", "unknown"},
		{check + " --fixed true", cli.ExitOK, "blocked for 32s", blocked},
		{"check FILE --fencing --faults crash --brief", cli.ExitOK, "recoverable", ""}, // as the guide to clocks says
	} {
		c.check(t, extended)
	}

	// A waiter that may stop retrying lets the lease expire in some runs, but not in the slowest.
	irregular := editedFile(t, clitest.HeartbeatFile, retriesExtendTheLease("[1s, inf)")...)
	for _, c := range []timingCase{
		{check, cli.ExitUnsafe, "no other client has taken over yet", blocked},
		{"compare FILE --no-cache --fencing --max-failover 40s --expect safe", cli.ExitUnsafe, "more than 40s", ""},
		{"threshold FILE --fencing --max-failover 40s", cli.ExitUnsafe, "your settings do not meet", ""},
		{"graph FILE --fencing --max-failover 40s", cli.ExitOK, "taken over yet", "still blocked"},
	} {
		c.check(t, irregular)
	}

	// A paused holder keeps this lock for good, but a crash frees it at once.
	freedByCrash := editedFile(t, extended, [2]string{"!paused[c] ==> begin reset(c);", "!paused[c] ==> begin if holds(c) then undefine holder; end; reset(c);"})
	timingCase{check, cli.ExitOK, "a takeover within 40s", blocked}.check(t, freedByCrash)

	neverCrashes := editedFile(t, clitest.HeartbeatFile, [2]string{"!has_left(c) & !paused[c] ==>", "runs(c, idle) ==>"})
	timingCase{check, cli.ExitIncomplete, "no holder can crash", blocked}.check(t, neverCrashes)

	leaderReturns := editedFile(t, clitest.HeartbeatFile,
		[2]string{"delay [0, inf) restarts", "delay [0, 2s] restarts"},
		[2]string{"runs(c, idle) & isundefined(holder)", "runs(c, idle) & (isundefined(holder) | holds(c))"},
		[2]string{"then phase[c] := done;", "then phase[c] := working;"})
	timingCase{check, cli.ExitOK, "at most 34s", blocked}.check(t, leaderReturns)
}

func TestUndecidedTakeoverIsNeverSafe(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, clitest.HeartbeatFile, retriesExtendTheLease("[1s, 1s]")...)
	statuses := map[cli.Exit]bool{}
	for states := 40; states <= 1600; states += states / 2 {
		got := clitest.Run(t, "check", file, "--fencing", "--max-failover", "40s", "--brief", "--max-states", strconv.Itoa(states))
		if got.Exit == cli.ExitOK || got.Exit == cli.ExitUsage {
			t.Errorf("with %d states: %+v", states, got)
		}
		statuses[got.Exit] = true
	}
	if len(statuses) != 2 {
		t.Errorf("want both an undecided and a violated check, got %v", statuses)
	}
}

func TestModelWithTimersShowsItsRunWithoutAFault(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	renewsNothing := [2]string{` while renews(c) restarts "Expire"(c)`, " while renews(c)"}
	for name, file := range map[string]string{
		"the untimed model needs a pause": editedFile(t, clitest.HeartbeatFile, renewsNothing),
		"it needs none":                   editedFile(t, clitest.HeartbeatFile, renewsNothing, restsOnTimers),
	} {
		t.Run(name, func(t *testing.T) {
			timingCase{"check FILE --brief", cli.ExitUnsafe, "when nothing fails", "pause"}.check(t, file)
		})
	}

	file := editedFile(t, clitest.HeartbeatFile, renewsNothing)
	for _, c := range []timingCase{
		{"check FILE --brief", cli.ExitUnsafe, "This happens without any fault.", "may fire at any time"},
		{"check FILE --brief --faults pause", cli.ExitUnsafe, "28s A's row expires", "client pause"},
		{"check FILE --format md", cli.ExitUnsafe, "This happens without any fault.", "client pause"},
	} {
		c.check(t, file)
	}
	timingCase{"check FILE --brief", cli.ExitUnsafe, "All it takes is a client pause.", ""}.check(t, clitest.HeartbeatFile)
}

// A timed check does not look for a stuck lock, so this run without a fault may not keep to the timers.
func TestStuckRunWithoutAFaultSaysThatItIgnoresTimers(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, clitest.HeartbeatFile, [2]string{"if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "reset(c);"}, [2]string{": !in_flight(c)))", ": false))"})
	for _, command := range []string{"check FILE --fencing --brief", "check FILE --fencing --format md"} {
		timingCase{command, cli.ExitUnsafe, "if the model's timers may fire at any time", "All it takes"}.check(t, file)
	}
}

func TestFixDoesNotUndoTheRepairOfAnotherBug(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	// The row never expires, so a crash blocks it, unless a waiter's clean-up wrongly frees it.
	file := editedFile(t, clitest.StarterFiles[0], hasFixedFlag,
		listsBeforeWork("waiting"), declares("waiting"),
		[2]string{"runs(c, idle) & isundefined(holder)", "(runs(c, idle) | runs(c, waiting)) & isundefined(holder)"},
		[2]string{"holds(c) & (paused[c]", "false & (paused[c]"},
		withRules(`rule "Refuse" runs(c, idle) & !isundefined(holder) ==> begin phase[c] := waiting; note_request(c); end;
			rule "Timeout" runs(c, waiting) ==> begin if !FIXED then undefine holder; end; reset(c); end;`))
	for _, flags := range []string{"", "--fencing", "--property recoverable"} {
		timingCase{"check FILE --fixed true --brief " + flags, cli.ExitUnsafe, "can get stuck", "--fixed false"}.check(t, file)
		timingCase{"check FILE --fixed true " + flags, cli.ExitUnsafe, "can get stuck", "--fixed false"}.check(t, file)
	}

	// A flag that only brings a bug is still undone.
	harmful := editedFile(t, clitest.StarterFiles[0], hasFixedFlag, [2]string{"holds(c) & (paused[c]", "!FIXED & holds(c) & (paused[c]"})
	timingCase{"check FILE --fixed true --fencing --brief", cli.ExitUnsafe, "Fix Undo --fixed true.", ""}.check(t, harmful)
}

func TestCopyOfRedisLeadsWithItsWrongRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := filepath.Join(t.TempDir(), "mine.murphi")
	timingCase{"init --model FILE --from redis", cli.ExitOK, "", ""}.check(t, file)
	text := briefText(t, "check", file, "--release", "two-step")
	if !strings.HasPrefix(text, "UNSAFE a release or renewal affected another grant") || !strings.Contains(text, "Fix Release in one atomic step") {
		t.Error(text)
	}
}

func TestStuckRunGoesOnToItsCause(t *testing.T) {
	// A client that rejoins after ZooKeeper has removed the empty parent never locks again.
	file := editedFile(t, clitest.TextbookFile("zkqueue"),
		listsBeforeWork("rejoining, deaf"), declares("rejoining, deaf"),
		[2]string{"  counter: number_t;", "parent: boolean;\n  counter: number_t;"},
		[2]string{"counter := 0;", "counter := 0; parent := false;"},
		[2]string{"counter := counter + 1;", "counter := counter + 1; parent := true;"},
		[2]string{"phase[c] != idle & phase[c] != writing", "token[c] != 0 & phase[c] != writing"},
		[2]string{"  begin reset(c); end;\nend;", `begin reset(c); phase[c] := rejoining; end;
			rule "Rejoin"  --! line C4 say "{c} lists the parent, which exists: {parent}"
			runs(c, rejoining) & connected[c] ==> begin phase[c] := parent ? idle : deaf; end;
			end;
			rule "Collect" parent & forall c: client do znode[c] = 0 end ==> begin parent := false; end;`})
	const cause = "leaves [VIOLATION] 6. A resumes, unaware of the pause 7. A learns that its session has expired " +
		"8. A lists the parent, which exists: false [STILL STUCK]"
	timingCase{"check FILE --fencing --faults pause --brief", cli.ExitUnsafe, cause, leavingHint}.check(t, file)
}

func TestWriteMayBeCopiedToALocalVariable(t *testing.T) {
	copying := func(statement string) string {
		return editedFile(t, clitest.StarterFiles[0],
			[2]string{"  begin\n    if accepts(sent[c].token) then", "  var w: write_t;\n  begin\n    " + statement + "\n    if accepts(w.token) then"},
			[2]string{"note_accept(sent[c].stamp", "note_accept(w.stamp"})
	}
	whole := copying("w := sent[c];")
	clitest.ExpectViolation(t, []string{whole, "--fencing"}, "")
	clitest.ExpectViolation(t, []string{whole}, "no-stale-write")

	// A value that may really be undefined is refused at the user's line, and not in the observer.
	for file, culprit := range map[string]string{
		copying("w.token := sent[c].token;"): "note_accept(w.stamp",
		editedFile(t, clitest.StarterFiles[0], [2]string{"clear passed[c];", "clear passed[c]; undefine passed[c].stamp;"}):                             "undefine passed",
		editedFile(t, clitest.StarterFiles[0], [2]string{"clear sent; ", "for c: client do sent[c].pending := false; sent[c].delayed := false; end; "}): "  sent: array",
	} {
		before, _, _ := strings.Cut(fileText(t, file), culprit)
		place := file + ":" + strconv.Itoa(strings.Count(before, "\n")+1) + ":"
		got := clitest.Run(t, "check", file)
		if got.Exit != cli.ExitUsage || !strings.HasPrefix(got.Err, place) || strings.Count(got.Err, "error:") != 1 {
			t.Errorf("want one error, at %s: %+v", place, got)
		}
	}
}

// Clients still lock and unlock beside a leaked key, so their steps would not show that it stays.
func TestRunForAModelsOwnGoalGetsNoUnrelatedSteps(t *testing.T) {
	file := editedFile(t, clitest.TextbookFile("redlock"), [2]string{"has_key(n, c) & !valid[c] ==>", "false ==>"})
	timingCase{"check FILE --faults crash --property no-leaked-key --brief", cli.ExitUnsafe, "[VIOLATION]", "STILL STUCK"}.check(t, file)
}

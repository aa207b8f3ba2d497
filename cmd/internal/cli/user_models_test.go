package cli_test

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

func (r *modelResult) aboutSteps() (all report.CaveatList) {
	for _, c := range r.Caveats {
		if c.Step != "" {
			all = append(all, c)
		}
	}
	return all
}

func TestUneditedStartersHaveNoPitfall(t *testing.T) {
	for _, file := range clitest.StarterFiles {
		checks := []string{"--fencing", "--fencing --faults pause=1", "--fencing --faults pause --clients 3"}
		switch file {
		case clitest.TextbookFile("redlock"): // a pause breaks it unless a client is alone
			checks = []string{"--faults all --clients 1", "--faults pause --property recoverable"}
		case clitest.HeartbeatFile:
			checks = append([]string{"--pause 8s --faults crash"}, checks...)
		}
		for _, flags := range effort.FewerRows(t, checks[:1], checks) {
			want := "safe"
			if strings.Contains(flags, "--clients 1") {
				want = "incomplete"
			}
			if r := resultOf(t, append([]string{"check", file}, strings.Fields(flags)...)...); r.Verdict != want || r.aboutSteps() != nil {
				t.Errorf("%s %s: %s, %v", file, flags, r.Verdict, r.aboutSteps())
			}
		}
	}
}

// lineOf returns the number of the line on which a rule begins.
func lineOf(t *testing.T, file, rule string) int {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	before, _, _ := strings.Cut(string(text), `rule "`+rule+`"`)
	return 1 + strings.Count(before, "\n")
}

// A second check of the lock looks safe if the pause lists its phases.
func TestWarnsOfAStepThatNoPausePrecedes(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, fileOfRow(t, "ttl", "check the lock in a step before the write"),
		[2]string{"runs(c, phase[c]) ==> begin status[c] := paused;", "runs(c, working) | runs(c, done) ==> begin status[c] := paused;"})
	r := resultOf(t, "check", file, "--faults", "pause")
	got := r.aboutSteps()
	if r.Verdict != "incomplete" || len(got) != 1 {
		t.Fatalf("%s, %v", r.Verdict, got)
	}
	if c := got[0]; c.Kind != report.CaveatUntested || c.Step != "Write" || c.File != "mine.murphi" || c.Line != lineOf(t, file, "Write") ||
		!strings.Contains(c.Fix, "rule Pause") || !strings.HasSuffix(c.Text, c.Fix) {
		t.Errorf("%#v", c)
	}
	for _, command := range []string{"check", "compare"} {
		if got := clitest.Run(t, command, file, "--faults", "pause", "--fail-on", "untested"); got.Exit != cli.ExitIncomplete || !strings.Contains(got.Out, "Write") {
			t.Errorf("%s: %+v", command, got)
		}
	}
	atomic := editedFile(t, file, [2]string{"line W1", "line W1 atomic"})
	if got := clitest.Run(t, "check", atomic, "--faults", "pause", "--fail-on", "untested", "--quiet"); got.Exit != cli.ExitOK {
		t.Errorf("marked atomic: %+v", got)
	}
}

// Following the warning gives the right limit, and removes the warning.
func TestWarnsOfARestartedTimer(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, clitest.HeartbeatFile, [2]string{" while renews(c)", ""})
	for args, kind := range map[string]report.CaveatKind{
		"threshold": report.CaveatUntested, "threshold --vary max-pause --faults pause=1": report.CaveatUntested,
		"check --pause 5s": report.CaveatUntested, "check --pause 10s": report.CaveatApproximate,
	} {
		got := resultOf(t, append(strings.Fields(args), file)...).aboutSteps()
		if len(got) != 1 || got[0].Kind != kind || got[0].Step != "Heartbeat" || got[0].Line != lineOf(t, file, "Heartbeat") {
			t.Fatalf("%s: %#v", args, got)
		}
	}
	if got := resultOf(t, "check", file, "--fencing").aboutSteps(); got != nil {
		t.Errorf("an untimed check has %v", got)
	}
	fix := strings.Split(resultOf(t, "threshold", file).aboutSteps()[0].Fix, "`")[1]
	want := edits.Check{Limit: "18s"}
	if got := want.Run(t, editedFile(t, file, [2]string{"[HEARTBEAT, HEARTBEAT]", "[HEARTBEAT, HEARTBEAT] " + fix})); got != want {
		t.Errorf("with %q the limit is %s", fix, got.Limit)
	}
}

// Each mistake gets one error, which says what to write.
func TestMessagesSayWhatToWrite(t *testing.T) {
	const (
		timer    = "delay [HEARTBEAT, HEARTBEAT] while renews(c)"
		restarts = `restarts "Expire"(c)`
		first    = "[0, inf) " // before that of Acquire
		constant = "  TOP: 7;"
		guard    = "has_stopped_renewing(c)"
		skew     = "SKEW 2s"
	)
	for _, c := range [][3]string{
		{constant, "LEASE: 30s;\n" + constant, "write `--! duration LEASE 30s \""},
		{constant, "lease: 1.5 s;\n" + constant, "write `--! duration LEASE 1.5s \""},
		{constant, "DRIFT: 1%;\n" + constant, "write `--! duration DRIFT 1% \""},
		{timer, "every HEARTBEAT", "use `delay`"},
		{timer, "whatever", "a rule takes atomic, delay, fault, line, optional, restarts, role, say\n"},
		{timer, "while believes(c)", "LATEST] while CONDITION"},
		{timer, "delay [0, TTL] when believes(c)", "LATEST] while CONDITION"},
		{timer, "delay [HEARTBEAT]", "needs two bounds"},
		{timer, "delay [0, heartbeat]", "in capitals: HEARTBEAT"},
		{timer, "delay [0, infinity)", "write `inf`"},
		{timer, "delay [0, CLIENTS*TTL]", "CLIENTS is a constant"},
		{first + restarts, first + `restarts "Expire"`, "write `" + restarts + "`"},
		{first + restarts, first + `restarts "Expire(c)"`, `"Expire"(c)`},
		{first + restarts, first + `resets "Expire"(c)`, "use `restarts"},
		{first + restarts, first + restarts + `, "Work"(c)`, "repeat `restarts`"},
		{"fault crash", "fault clock-skew", "did you mean clock-jump?"},
		{"fault crash", "fault network-partition", "did you mean partition?"},
		{guard, "now > 3", "cannot read the time"},
		{guard, "TTL > 3", "TTL is a duration"},
		{guard, "token[c] > 30s", "delay [30s, 30s]"},
		{guard, "not paused[c]", "`not` is written `!`"},
		{guard, "TIMED and paused[c]", "did you mean `&`?"},
		{guard, "holder = none", "isundefined(x)"},
		{skew, "SKEW = 2s", "leave out the `=`"},
		{skew, "SKEW 2sec", "the units are"},
		{`rule "Work"`, "rule Work", `rule "Work"`},
		{"version := version + 1;", "version += 1;", "x := x + 1"},
		{"!isundefined(holder) & holder = c", "holder == c", "in holds (line 66), test it first"},
	} {
		got := clitest.Run(t, "check", editedFile(t, clitest.HeartbeatFile, [2]string{c[0], c[1]}))
		if got.Exit != cli.ExitUsage || strings.Count(got.Err, "error:") != 1 || !strings.Contains(got.Err, c[2]) {
			t.Errorf("%s: want one error with %q, got status %d\n%s", c[1], c[2], got.Exit, got.Err)
		}
	}
}

func TestPauseFlagShowsTheLinesToAdd(t *testing.T) {
	got := clitest.Run(t, "check", clitest.StarterFiles[0], "--pause", "8s")
	if got.Exit != cli.ExitUsage || strings.Count(got.Err, "--!") != 2 ||
		!strings.Contains(got.Err, `--! duration MAX_PAUSE 8s "longest pause"`) || !strings.Contains(got.Err, "--! delay [0, MAX_PAUSE]") {
		t.Errorf("%+v", got)
	}
}

func TestRunTimeErrorIsShownFirst(t *testing.T) {
	file := editedFile(t, clitest.StarterFiles[0], [2]string{"runs(c, done) ==>", "phase[c] = done & holder == c ==>"})
	lines := strings.Split(clitest.Run(t, "check", file, "--brief").Out, "\n")
	if lines[0] != "UNSAFE  the model has a run-time error" || strings.Contains(strings.Join(lines, "\n"), "\nFix") ||
		!strings.HasPrefix(lines[2], "mine.murphi:") || !strings.HasSuffix(lines[2], "holder is undefined") {
		t.Error(strings.Join(lines, "\n"))
	}
}

func TestRunningOutOfTokensIsNoViolation(t *testing.T) {
	tickets := clitest.WriteModel(t, clitest.TicketModel)
	for _, c := range []struct {
		file, faults    string
		bounded, export cli.Exit
	}{
		{tickets, "none", cli.ExitIncomplete, cli.ExitOK},
		{tickets, "crash", cli.ExitUnsafe, cli.ExitUnsafe},
		{clitest.TextbookFile("redlock"), "none", cli.ExitIncomplete, cli.ExitOK},
	} {
		args := []string{c.file, "--faults", c.faults}
		for _, deadlock := range []string{"off", "stuck"} {
			if got := clitest.Run(t, append([]string{"check", "--quiet", "--ranks", "off", "--deadlock", deadlock}, args...)...); got.Exit != c.bounded {
				t.Errorf("%s --deadlock %s: %+v", args, deadlock, got)
			}
		}
		exported := clitest.Run(t, append([]string{"export"}, args...)...)
		if got := clitest.Run(t, "check", clitest.WriteModel(t, exported.Out), "--quiet"); got.Exit != c.export {
			t.Errorf("the export of %s: %+v", args, got)
		}
	}
}

func TestTooManyTimers(t *testing.T) {
	for count, want := range map[string]cli.Exit{"255": cli.ExitOK, "256": cli.ExitUsage} {
		file := clitest.WriteModel(t, `var rung: boolean; startstate begin rung := false; end;
			ruleset alarm: 1..`+count+` do rule "Ring"  --! delay [3s, 4s]
			!rung ==> begin rung := true; end; end;`)
		got := clitest.Run(t, "check", file, "--timing", "bounded")
		if got.Exit != want || want == cli.ExitUsage && !strings.Contains(got.Err, "256 of them for rule Ring; the limit is 255") {
			t.Errorf("%s timers: %+v", count, got)
		}
	}
}

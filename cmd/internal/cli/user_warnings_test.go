package cli_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

// The code in a warning's fix gives the right result, and removes the warning.
func TestFollowingAWarning(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const declaration = "TIMED: false;  --! timing"
	for _, c := range []struct {
		starter, edit, old string
		want               edits.Check
	}{
		{"default", "add timers, and leave the condition of Expire", "holds(c) & (paused[c] | awaits_delayed(c) | !needs_lease(c) & !in_flight(c))", edits.Check{Limit: "8s"}},
		{"heartbeat", "remove TIMED from Expire", "holds(c) & (paused[c] | has_stopped_renewing(c))", edits.Check{Limit: "18s"}},
		{"default", "add a slow network that the expiry does not know", "holds(c) & (paused[c] | awaits_delayed(c) | !needs_lease(c) & !in_flight(c))",
			edits.Check{Flags: "--faults partition", Violates: "no-stale-write"}},
		{"heartbeat", "add a partition to the condition of Heartbeat", "while renews(c)",
			edits.Check{Flags: "--faults partition=1 --timing bounded", Violates: "no-stale-write"}},
	} {
		file := fileOfRow(t, c.starter, c.edit)
		command := map[bool]string{false: "check", true: "threshold"}[c.want.Limit != ""]
		fix := resultOf(t, append([]string{command, file}, strings.Fields(c.want.Flags)...)...).aboutSteps()[0].Fix
		file = editedFile(t, file, [2]string{c.old, regexp.MustCompile("to `(.*?)`").FindStringSubmatch(fix)[1]})
		if strings.Contains(fix, declaration) {
			file = editedFile(t, file, [2]string{"  TOP: 7;", declaration + "\n  TOP: 7;"})
		}
		if got := c.want.Run(t, file); got != c.want {
			t.Errorf("%s: after %q, got %+v", c.edit, fix, got)
		}
	}
}

// In the copies that release 0.4.0 wrote, no pause follows Write.
func TestWarnsOfACheckInAnOldCopy(t *testing.T) {
	for _, c := range [][2]string{{"ttl", "holds(c)"}, {"zkqueue", "holds(c)"}, {"redlock", "valid[c]"}} {
		old := "../../lockcheck/testdata/compat/0.4.0/my-" + c[0] + ".murphi"
		r := resultOf(t, "check", editedFile(t, old, [2]string{"runs(c, working) ==> begin phase", "runs(c, working) & " + c[1] + " ==> begin phase"}), "--faults", "pause")
		if got := r.aboutSteps(); r.Verdict != "incomplete" || len(got) == 0 || got[0].Step != "Write" || got[0].Kind != report.CaveatUntested {
			t.Errorf("%s: %s, %v", c[0], r.Verdict, got)
		}
	}
}

// Edited starters of release 0.5.0 get no wrong SAFE, and the result names the step to blame.
func TestWarnsOfEditsToOldStarters(t *testing.T) {
	const old = "../../lockcheck/testdata/compat/"
	for _, c := range []struct {
		file    string
		replace [][2]string
		want    edits.Check
	}{
		{"0.5.0/my-heartbeat.murphi", [][2]string{
			{`while renews(c) restarts`, `while renews(c) restarts "Deadline"(c) restarts`},
			{`  rule "Work"`, "rule \"Deadline\"  --! role timer delay [TTL - 2*SKEW, TTL - 2*SKEW]\n believes(c) ==> begin phase[c] := done; end;\n rule \"Work\""},
		}, edits.Check{Flags: "--pause 60s", Warns: "Deadline", Incomplete: true}},
		{"0.5.0/my-heartbeat.murphi", [][2]string{
			{"begin paused[c] := false; end;", "begin paused[c] := false; if !holds(c) then reset(c); end; end;"},
		}, edits.Check{Flags: "--fencing --faults pause", Warns: "Resume", Incomplete: true}},
		{"0.5.0/my-ttl.murphi", [][2]string{
			{"writing, done }", "writing, done, flushing }"},
			{"phase[c] := idle; token[c] := 0; leased[c] := false; turn[c] := 0;\n  end;", `phase[c] := flushing; leased[c] := false; end;
				rule "Flush"  --! line D2 role deliver,accept
				runs(c, flushing) ==> begin highest := token[c]; last_writer := turn[c]; phase[c] := idle; token[c] := 0; turn[c] := 0; end;`},
		}, edits.Check{Flags: "--fencing --faults pause", Warns: "Flush", Incomplete: true}},
	} {
		if got := c.want.Run(t, editedFile(t, old+c.file, c.replace...)); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.file, got, c.want)
		}
	}
}

// Only the CSV and ShiViz of an UNSAFE, have no place for a warning.
func TestEveryFormatHasTheWarnings(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	file := editedFile(t, clitest.HeartbeatFile, [2]string{" while renews(c)", ""})
	suite := filepath.Join(filepath.Dir(file), "suite.yaml")
	if err := os.WriteFile(suite, []byte("version: 1\nchecks:\n- {name: too long, protocol: mine.murphi, pause: 15s}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	const results, tables = "text json svg html dot dot-lanes mermaid md itf", "text md html json junit sarif github events"
	space := regexp.MustCompile(`(<[^>]*>|\s)+`)
	for _, c := range [][2]string{
		{"check --pause 5s", results + " shiviz"}, {"check --pause 15s", results}, {"check --pause 15s --brief", "text"},
		{"explain --pause 15s", "text json"}, {"explain --pause 15s --brief", "text"},
		{"compare --no-cache --pause 5s", tables + " csv"}, {"compare --no-cache --pause 15s", tables}, {"compare --no-cache " + suite, tables},
		{"threshold", "text json md"}, {"threshold --vary max-pause --faults pause=1", "text json"},
		{"map --faults pause=1 --x max-pause=1s..20s:2 --y ttl=20s..40s:2", "text json csv svg"},
	} {
		formats := strings.Fields(c[1])
		for _, format := range effort.FewerRows(t, formats[len(formats)-1:], formats) {
			args := append(strings.Fields(c[0]), "--format", format)
			if !slices.Contains(args, suite) {
				args = append(args, file)
			}
			got := clitest.Run(t, args...)
			if !strings.Contains(got.Out+space.ReplaceAllString(got.Out, " "), "restarts the timer of rule Heartbeat") {
				t.Errorf("%s --format %s has no warning\n%s", c[0], format, got.Err)
			}
		}
	}
}

// The whole check is UNSAFE, but explain calls the pause safe.
func TestExplainWarnsOfItsSafeFaults(t *testing.T) {
	old := "../../lockcheck/testdata/compat/0.4.0/my-ttl.murphi"
	file := editedFile(t, old, [2]string{"runs(c, working) ==> begin phase", "runs(c, working) & holds(c) ==> begin phase"})
	if got := clitest.Run(t, "explain", file, "--format", "json"); got.Exit != cli.ExitUnsafe || !strings.Contains(got.Out, "Untested: rule Write") {
		t.Errorf("%+v", got)
	}
}

func TestRestrictionOfAUsersModel(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, clitest.HeartbeatFile, [2]string{"--! repair", `--! restricted clients=3 "three only" concerns crash
		--! restricted-untimed "without timers"
		--! repair`})
	for flags, want := range map[string]string{
		"--clients 3 --faults crash": "three only", "--clients 3 --faults none": "without timers", "--faults crash": "without timers", "--pause 1s": "",
	} {
		got := resultOf(t, append([]string{"check", file}, strings.Fields(flags)...)...).Caveats.Of(report.CaveatRestricted).Texts()
		if text := strings.Join(got, ""); !strings.Contains(text, want) || want == "" && text != "" {
			t.Errorf("%s: got %q, want %q", flags, got, want)
		}
	}
}

// An interval of 0 stops time, which must not end a sweep that merely starts there.
func TestSweepFromAnIntervalOfZero(t *testing.T) {
	got := clitest.Run(t, "threshold", clitest.HeartbeatFile, "--vary", "heartbeat", "--from", "0", "--to", "20s", "--step", "10s", "--faults", "pause=1")
	if got.Exit != cli.ExitOK || !strings.Contains(got.Out, "last safe 10s, first unsafe 20s") || !strings.Contains(got.Out, "0s: a duration of 0") {
		t.Errorf("%+v", got)
	}
	got = clitest.Run(t, "map", clitest.HeartbeatFile, "--x", "heartbeat=0s..10s:2", "--y", "ttl=30s..40s:2", "--faults", "pause=1", "--format", "csv")
	if got.Exit != cli.ExitOK || !strings.Contains(got.Out, `0s,30s,refused,"a duration of 0`) {
		t.Errorf("%+v", got)
	}
}

func TestModelErrorNamesItsFileOnce(t *testing.T) {
	file := fileOfRow(t, "heartbeat", "retry the acquire without any delay")
	if got := clitest.Run(t, "check", file, "--pause", "1s"); !strings.HasPrefix(got.Err, "lockcheck: "+file+":") || strings.Count(got.Err, "mine.murphi") != 1 {
		t.Error(got.Err)
	}
}

// A step that fails hides what would follow it.
func TestRunTimeErrorClaimsNothing(t *testing.T) {
	file := fileOfRow(t, "default", "leave out the report of the grant")
	if got := clitest.Run(t, "check", file, "--brief").Out; !strings.Contains(got, "call note_grant") || strings.Contains(got, "Even so") {
		t.Error(got)
	}
}

// Figures have no counterexample that would show the error, and must not blame the durations.
func TestFiguresNameARunTimeError(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	always := fileOfRow(t, "heartbeat", "leave out the report of the grant")
	afterExpiry := editedFile(t, clitest.HeartbeatFile, [2]string{"if holds(c) then undefine holder; end;", "if holder = c then undefine holder; end;"})
	for file, want := range map[string]struct{ answer, detail string }{
		always:      {"a client can write without the lock", "call note_grant"},
		afterExpiry: {"the model has a run-time error", "undefined"},
	} {
		if got := clitest.Run(t, "threshold", file).Out; !strings.HasPrefix(got, "THRESHOLD  "+want.answer) || !strings.Contains(got, want.detail) {
			t.Error(got)
		}
		got := clitest.Run(t, "map", file, "--faults", "pause=1", "--x", "max-pause=1s..20s:2", "--y", "ttl=20s..40s:2", "--format", "csv").Out
		if !strings.Contains(strings.ToLower(got), want.answer) || !strings.Contains(got, want.detail) {
			t.Error(got)
		}
	}
}

// CI reads only the exit status, so a broken model must not pass as an unsafe lock.
func TestNoCommandPassesARunTimeError(t *testing.T) {
	file := editedFile(t, clitest.HeartbeatFile, [2]string{"begin phase[c] := ready;", `begin error "a mistake"; phase[c] := ready;`})
	t.Chdir(t.TempDir())
	const baseline = "baseline.json"
	for _, c := range []struct {
		command, flags string
		exit           cli.Exit
	}{
		{"compare", "--faults pause", 1},
		{"compare", "--faults pause --expect unsafe", 3},
		{"compare", "--faults pause --expect any", 3},
		{"compare", "--faults pause --update-baseline --baseline " + baseline, 3},
		{"threshold", "", 3},
		{"threshold", "--faults pause --vary max-pause", 3},
		{"map", "--faults pause=1 --x max-pause=1s..20s:2 --y ttl=20s..40s:2", 3},
	} {
		got := clitest.Run(t, append([]string{c.command, file}, strings.Fields(c.flags)...)...)
		text := strings.Join(strings.Fields(got.Out), " ")
		if got.Exit != c.exit || !strings.Contains(text, "run-time error") || strings.Contains(text, "data can be lost") {
			t.Errorf("%s %s: exit status %d, want %d\n%s", c.command, c.flags, got.Exit, c.exit, got.Out)
		}
	}
	if _, err := os.Stat(baseline); err == nil {
		t.Error("the baseline was stored")
	}
}

package cli_test

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// missedWakeUp lets a waiter start to watch after the release that should wake it.
var missedWakeUp = [][2]string{
	listsBeforeWork("refused, watching"), declares("refused, watching"),
	{"procedure reset(", "procedure wake(); begin for d: client do if phase[d] = watching then phase[d] := idle; end; end; end; procedure reset("},
	{"then undefine holder;", "then undefine holder; wake();"},
	{"note_expiry(c);", "note_expiry(c); wake();"},
	{`  rule "Work"`, `rule "Refuse" runs(c, idle) & !isundefined(holder) ==> begin phase[c] := refused; note_request(c); end;
		rule "Watch" runs(c, refused) ==> begin phase[c] := watching; end;
		rule "Work"`},
}

// missedWakeUpInOldCopy is the same edit for a copy that has no function stage.
var missedWakeUpInOldCopy = missedWakeUp[1:]

func TestLeavingRevealsAMissedWakeUpAndIsNoFault(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	edited := editedFile(t, clitest.StarterFiles[0], missedWakeUp...)
	text := briefText(t, "check", edited, "--fencing", "--faults", "none")
	for _, want := range []string{"UNSAFE", "This happens without any fault.", "B is stuck", "A has no more work and leaves"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in: %s", want, text)
		}
	}

	for _, format := range []string{"text", "md", "html", "mermaid"} {
		if got := clitest.Run(t, "check", edited, "--fencing", "--faults", "none", "--format", format); !strings.Contains(got.Out, "B is stuck") {
			t.Errorf("%s does not name the client:\n%s", format, got.Out)
		}
	}
	if got := clitest.Run(t, "compare", edited, "--no-cache", "--fencing", "--faults", "none", "--expect", "safe"); !strings.Contains(got.Out, "B is stuck") {
		t.Errorf("a gate does not name the client:\n%s", got.Out)
	}

	// Without the annotation the step would be a way to the goal, so a lock that nobody can acquire would pass.
	neverGrants := [2]string{"isundefined(holder) & version < TOP", "isundefined(holder) & version < TOP & version = 0"}
	args := []string{"--fencing", "--faults", "none", "--property", "recoverable"}
	clitest.ExpectViolation(t, append(args, editedFile(t, clitest.StarterFiles[0], neverGrants)), "recoverable")
	clitest.ExpectViolation(t, append(args, editedFile(t, clitest.StarterFiles[0], neverGrants, [2]string{"C0 optional", "C0 role optional"})), "")
}

// Each verdict must be that of the model without its rule Leave.
func TestLeavingNeitherStarvesNorDeadlocks(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	faults := effort.Size([]string{"none"}, []string{"none", "crash=1"}, []string{"none", "crash=1"}, []string{"none", "crash=1", "crash", "pause=1"})
	for _, file := range clitest.StarterFiles {
		stays := editedFile(t, file, [2]string{"& !has_requested[c] &", "& false &"})
		for _, question := range []string{"--fair --property starvation-freedom", "--deadlock stuck --property no-deadlock", "--property no-deadlock"} {
			for _, list := range faults {
				flags := append(strings.Fields(question), "--faults", list, "--quiet")
				got := clitest.Run(t, append([]string{"check", file}, flags...)...)
				want := clitest.Run(t, append([]string{"check", stays}, flags...)...)
				if got.Exit != want.Exit || got.Exit > cli.ExitUnsafe {
					t.Errorf("%s %v: exit status %d, want %d: %s", filepath.Base(file), flags, got.Exit, want.Exit, got.Err)
				}
			}
		}
	}

	// In this fair lock, no request overtakes a queued one. Only a client that has left goes without the lock.
	fifo := [][2]string{
		listsBeforeWork("queued"), declares("queued"),
		{"runs(c, idle) & isundefined(holder) &", "(runs(c, idle) & forall d: client do phase[d] != queued end | runs(c, queued) & isundefined(holder)) &"},
		{"    holder := c;", "if !isundefined(holder) then phase[c] := queued; note_request(c); return; end; holder := c;"},
	}
	args := []string{"--fencing", "--faults", "none", "--fair", "--property", "starvation-freedom"}
	clitest.ExpectViolation(t, append(args, editedFile(t, clitest.StarterFiles[0], fifo...)), "")

	// Leave stays enabled for a client that loses every race, but fairness must not force it out.
	text := briefText(t, append([]string{"check", clitest.StarterFiles[0]}, args...)...)
	for _, want := range []string{"UNSAFE", "A takes no step in the loop.", "unless it is a fault or optional"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in: %s", want, text)
		}
	}
}

func TestStuckRunAllowsForOptionalSteps(t *testing.T) {
	edited := editedFile(t, clitest.StarterFiles[0], missedWakeUp...)
	for _, flags := range []string{"--property recoverable", "--property recoverable --full", "--property no-deadlock"} {
		got := clitest.Run(t, append([]string{"check", edited, "--faults", "none", "--brief=false"}, strings.Fields(flags)...)...)
		if text := strings.Join(strings.Fields(got.Out), " "); !strings.Contains(text, "without a fault or an optional step") {
			t.Errorf("%s: %+v", flags, got)
		}
	}
}

func TestTimedGateDoesNotDisownItsSearchForAStuckLock(t *testing.T) {
	for _, flags := range []string{"--pause 2s", "--faults none"} {
		got := clitest.Run(t, append([]string{"compare", clitest.HeartbeatFile, "--no-cache", "--expect", "safe"}, strings.Fields(flags)...)...)
		text := strings.Join(strings.Fields(got.Out), " ")
		if got.Exit != cli.ExitOK || strings.Contains(text, "can get stuck for good; that needs") {
			t.Errorf("%s: %+v", flags, got)
		}
	}
}

func TestPictureShowsWhatStorageDidWhateverTheSentenceSays(t *testing.T) {
	mislabelled := editedFile(t, clitest.StarterFiles[0], [2]string{"{calls note_accept ? accepts : rejects}", "rejects"})
	got := clitest.Run(t, "check", mislabelled, "--faults", "pause", "--brief=false")
	if text := strings.Join(strings.Fields(got.Out), " "); !strings.Contains(text, "lands after the newer holder's") {
		t.Errorf("the writes count as rejected: %s", text)
	}
}

func TestOwnInvariantKeepsItsWordsUnderTheObserversName(t *testing.T) {
	own := editedFile(t, clitest.StarterFiles[0], [2]string{"-- Hazards.", `invariant "no-write-without-lock" version = 0;` + "\n-- Hazards."})
	for _, command := range [][]string{{"check", "--brief=false"}, {"compare", "--no-cache", "--expect", "safe"}} {
		got := clitest.Run(t, append(command, own, "--faults", "none")...)
		if text := strings.Join(strings.Fields(got.Out), " "); got.Exit != cli.ExitUnsafe || strings.Contains(text, "write without the lock") {
			t.Errorf("%s: %+v", command[0], got)
		}
	}
}

func TestSayRefusesABadChoiceOfWords(t *testing.T) {
	for choice, want := range map[string]string{
		"{calls note_acept ? a : b}": "there is no procedure note_acept",
		"{calls holds ? a : b}":      "there is no procedure holds",
		"{calls note_accept ? a}":    "two choices of plain words",
	} {
		got := clitest.Run(t, "check", editedFile(t, clitest.StarterFiles[0], [2]string{"{calls note_accept ? accepts : rejects}", choice}))
		if got.Exit != cli.ExitUsage || !strings.Contains(got.Err, want) {
			t.Errorf("%s: %+v", choice, got)
		}
	}
}

func TestCrashDoesNotBringBackAClientThatHasLeft(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, file := range clitest.StarterFiles {
		const staysIdle = "forall c: client do has_left(c) -> phase[c] = idle & !waits_or_works(c) end"
		clitest.ExpectViolation(t, []string{file, "--faults", "crash", "--invariant", staysIdle, "--property", "grant-exclusion"}, "")
		clitest.ExpectViolation(t, []string{file, "--faults", "none", "--invariant", "forall c: client do !has_left(c) end"}, "invariant-1")
	}
}

func TestUpgradeNotesLetTheClientsOfAnOldCopyLeave(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	notes, err := os.ReadFile("../../../docs/reference/upgrading.md")
	if err != nil {
		t.Fatal(err)
	}
	rule := regexp.MustCompile(`(?s)ruleset c: client do\n  rule "Leave".*?\nend;\n`).Find(notes)
	const clause = "!has_left(c) &"
	if rule == nil || !strings.Contains(string(notes), clause) {
		t.Fatal("the notes lack the rule or the clause")
	}
	mend := [][2]string{{"phase[c] = at &", "phase[c] = at & " + clause}, {"-- The faults,", string(rule) + "-- The faults,"}}
	check := func(want, file string, edits ...[2]string) {
		t.Helper()
		clitest.ExpectViolation(t, []string{editedFile(t, file, edits...), "--faults", "none"}, want)
	}

	const released = "../../lockcheck/testdata/compat/0.12.0/"
	for _, name := range []string{"my-lock", "my-heartbeat", "my-ttl"} {
		check("", released+name+".murphi", mend...)
	}
	check("", released+"my-heartbeat.murphi", missedWakeUpInOldCopy...)
	check("recoverable", released+"my-heartbeat.murphi", append(mend, missedWakeUpInOldCopy...)...)

	// A copy of 0.14.0 has a rule Leave to replace.
	const last = "../../lockcheck/testdata/compat/0.14.0/my-heartbeat.murphi"
	const oldClause = "!(at = idle & has_left(c))"
	if !strings.Contains(string(notes), "`"+oldClause+"`") {
		t.Fatal("the notes do not say what to replace in runs")
	}
	oldRule := regexp.MustCompile(`(?s)  rule "Leave".*?note_leave_early\(c\); end; end;\n`).FindString(fileText(t, last))
	replace := [][2]string{{oldClause, "!has_left(c)"}, {oldRule, ""}, mend[1]}
	lostResponse := [][2]string{
		{"isundefined(holder) & version < TOP", "(isundefined(holder) | holds(c)) & version < TOP"},
		{"(believes(c) ? !renews(c) : !in_flight(c))", "false"},
		withRules(`rule "LoseReply" --! optional
			runs(c, idle) & isundefined(holder) ==> begin holder := c; note_grant(c); end;`),
	}
	check("", last, replace...)
	check("", last, lostResponse...)
	check("recoverable", last, append(replace, lostResponse...)...)
}

func TestPlainModelNeedNotReportReads(t *testing.T) {
	plain := editedFile(t, clitest.StarterFiles[0], [2]string{`--! protocol my-lock "A lease on a database row"`, ""})
	if got := clitest.Run(t, "check", plain, "--fencing", "--quiet"); got.Exit != cli.ExitOK {
		t.Errorf("%+v", got)
	}
}

func TestOnlyAPropertyFlagRequiresTheOrderOfResources(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const property = "no-cross-resource-stale-write"
	two := editedFile(t, clitest.StarterFiles[0], [2]string{"{ data }", "{ data, index }"},
		[2]string{`  rule "Release"`, `rule "Index" runs(c, ready) & holds(c) ==> begin note_accept(stamp_of(c), index); end;
		rule "Release"`})
	for flags, want := range map[string]cli.Exit{
		"--expect safe":                                cli.ExitOK,
		"--expect no-data-loss":                        cli.ExitOK,
		"--expect safe --property no-stale-write":      cli.ExitOK,
		"--expect no-data-loss --property all":         cli.ExitUnsafe,
		"--expect no-data-loss --property " + property: cli.ExitUnsafe,
	} {
		args := append([]string{"compare", two, "--quiet", "--no-cache", "--fencing", "--faults", "pause"}, strings.Fields(flags)...)
		if got := clitest.Run(t, args...); got.Exit != want {
			t.Errorf("%s: %+v", flags, got)
		}
	}

	// Nor does any other check pay for it.
	fenced := []string{two, "--fencing", "--faults", "pause"}
	if plain, ordered := clitest.Check(t, fenced...), clitest.Check(t, append(fenced, "--property", "all")...); plain.States >= ordered.States {
		t.Errorf("%d states without the property, and %d with it", plain.States, ordered.States)
	}

	one := []string{"check", clitest.StarterFiles[0], "--fencing", "--faults", "pause", "--brief=false", "--property"}
	if got := clitest.Run(t, append(one, "all")...); got.Exit != cli.ExitOK || strings.Contains(got.Out, property) {
		t.Errorf("one resource has the property: %+v", got)
	}
	if got := clitest.Run(t, append(one, property)...); got.Exit != cli.ExitUsage || !strings.Contains(got.Err, "two or more") {
		t.Errorf("one resource has the property: %+v", got)
	}
}

func TestShortModelsSayThatALeaseMayExpireBeforeTheRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, file := range []string{clitest.StarterFiles[0], clitest.HeartbeatFile, clitest.TextbookFile("ttl"), clitest.TextbookFile("redlock")} {
		long := clitest.Run(t, "check", file, "--faults", "none", "--brief=false").Out
		text := strings.Join(strings.Fields(long), " ")
		if !strings.Contains(text, "may release after it") && !strings.Contains(text, "between the last write and the release") {
			t.Errorf("%s: %s", file, text)
		}
	}
}

// BenchmarkShortModels measures the default check of each model that users edit.
func BenchmarkShortModels(b *testing.B) {
	for _, file := range clitest.StarterFiles {
		b.Run(filepath.Base(file), func(b *testing.B) {
			for b.Loop() {
				var out, messages bytes.Buffer
				if exit := cli.Main([]string{"check", file, "--brief"}, clitest.Env(&out, &messages)); exit != cli.ExitUnsafe {
					b.Fatalf("exit status %d: %s", exit, &messages)
				}
			}
		})
	}
}

package cli_test

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func lockWithBug(t *testing.T, bug string, replace ...[2]string) string {
	t.Helper()
	return editedFile(t, "testdata/findings.murphi", append(replace, [2]string{"BUG: nothing;", "BUG: " + bug + ";"})...)
}

// commandsOf returns the arguments of each command that a long result prints beside a label.
func commandsOf(result, label string) (all [][]string) {
	for _, match := range regexp.MustCompile(`(?m)^`+label+` +lockcheck (.*)$`).FindAllStringSubmatch(result, -1) {
		all = append(all, shellWords(match[1]))
	}
	return all
}

func requireTexts(t *testing.T, name, text string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(oneLine(text), want) {
			t.Errorf("%s lacks %q:\n%s", name, want, text)
		}
	}
}

func TestSecondFindingShowsTheUsersBug(t *testing.T) {
	noRepair := [2]string{"--! repair guard=fencing", "--"}
	for _, c := range []struct {
		name, model, flags string
		headline, step     string
	}{
		{"what the fix leaves", lockWithBug(t, "two_step_release"), "", "and, even with fencing, the lock was granted", "deletes the key"},
		{"the same harm without a fix", lockWithBug(t, "late_token"), "", "and, even with fencing, another race does the same", "reads the newest token"},
		{"a hang without a fault", lockWithBug(t, "kept_flag"), "", "get stuck", "This happens without any fault."},
		{"only at the user's size", lockWithBug(t, "third_client"), "--clients 3", "and, even with fencing, the lock was granted", "releases the lock"},
		{"no repair", lockWithBug(t, "two_step_release", noRepair), "", "and, in another run, the lock was granted", "deletes the key"},
	} {
		t.Run(c.name, func(t *testing.T) {
			check := append([]string{"check", c.model}, strings.Fields(c.flags)...)
			got := clitest.Run(t, check...)
			top, _, _ := strings.Cut(got.Out, "\nDetails -")
			first, second, _ := strings.Cut(top, "\nFinding 2: ")
			headline, _, _ := strings.Cut(first, "\n\n")
			if got.Exit != cli.ExitUnsafe {
				t.Fatalf("%+v", got)
			}
			requireTexts(t, "the headline", headline, "UNSAFE an old holder overwrote", c.headline)
			requireTexts(t, "the second finding", second, c.step, "[VIOLATION]")
			if strings.Contains(first, "\nFix ") {
				requireTexts(t, "the fix", first, "This does not repair finding 2")
			}

			draws := commandsOf(top, "Draw")
			if len(draws) != 2 {
				t.Fatalf("the commands are %v", draws)
			}
			lastStep := regexp.MustCompile(`\d+\. (.*) \[VIOLATION\]`).FindStringSubmatch(second)[1]
			if drawn := clitest.Run(t, draws[1][:len(draws[1])-2]...); !strings.Contains(drawn.Out, "<svg") {
				t.Errorf("%v: %+v", draws[1], drawn)
			}
			again := clitest.Run(t, append([]string{"check"}, draws[1][1:len(draws[1])-2]...)...)
			requireTexts(t, "the check that is drawn", strings.Split(again.Out, "\nFinding 2: ")[0], lastStep+" [VIOLATION]")
		})
	}
}

func TestEveryFormatHasTheSecondFinding(t *testing.T) {
	model := lockWithBug(t, "two_step_release")
	for _, flags := range []string{"--brief", "--brief=false", "--format md", "--format html"} {
		got := clitest.Run(t, append([]string{"check", model}, strings.Fields(flags)...)...)
		requireTexts(t, flags, got.Out, "Finding 2", "deletes the key", "--fencing -o trace.svg")
	}

	var result struct {
		Findings []struct {
			Property, Repair string
			Needs            []string `json:"needed_faults"`
			Trace            struct{ Steps []struct{ Rule string } }
		}
	}
	if err := json.Unmarshal([]byte(clitest.Run(t, "check", model, "--json").Out), &result); err != nil {
		t.Fatal(err)
	}
	if len(result.Findings) != 2 {
		t.Fatalf("got %+v", result)
	}
	first, second := result.Findings[0], result.Findings[1]
	if first.Property != "no-stale-write" || second.Property != "grant-exclusion" || second.Repair != "--fencing" || second.Trace.Steps == nil || len(second.Needs) != 1 {
		t.Errorf("got %+v", result)
	}
}

func TestSecondRunReplaysInTheInterpreter(t *testing.T) {
	for _, bug := range []string{"two_step_release", "late_token", "kept_flag"} {
		r, err := verify.Check(t.Context(), lockWithBug(t, bug))
		if err != nil || len(r.Flaws()) != 2 {
			t.Fatalf("%s: %v", bug, err)
		}
		flaw := r.Flaws()[1]
		p := planOf(t, flaw.Claim.Command)
		judge := p.NewJudge()
		if _, err := judge.Again(judge.Row(flaw.Claim.Property), flaw.Report.Violation().Trace, p.Settings.Delay); err != nil {
			t.Errorf("%s: %v", bug, err)
		}
	}
}

func TestSecondFindingIsNoSequelOfTheFirst(t *testing.T) {
	// The client that is granted the lock twice is later refused by storage.
	got := clitest.Run(t, "check", lockWithBug(t, "two_step_release"), "--fencing")
	if got.Exit != cli.ExitUnsafe || strings.Contains(got.Out, "Finding 2") {
		t.Errorf("%+v", got)
	}
}

func TestFindingWithoutARepairNamesTheFaultsThatItNeeds(t *testing.T) {
	blind := lockWithBug(t, "two_step_release", [2]string{"--! repair guard=fencing", "--"})
	r, err := verify.Check(t.Context(), blind)
	if err != nil || len(r.Flaws()) != 2 || r.Flaws()[1].Report.NeededFaults == nil {
		t.Errorf("got %+v and %v", r, err)
	}
}

func TestSecondAddedInvariantCanBeDrawn(t *testing.T) {
	model := clitest.WriteModel(t, `--! protocol two "Two flags"
		var a, b: boolean;
		startstate begin a := false; b := false; end;
		rule "A" true ==> a := true; end;
		rule "B" true ==> b := true; end;`)
	top, _, _ := strings.Cut(clitest.Run(t, "check", model, "--invariant", "!a", "--invariant", "!b").Out, "\nDetails -")
	draws := commandsOf(top, "Draw")
	if len(draws) != 2 {
		t.Fatal(top)
	}
	if drawn := clitest.Run(t, draws[1][:len(draws[1])-2]...); !strings.Contains(drawn.Out, "<svg") || slices.Contains(draws[1], "!a") {
		t.Errorf("%v: %+v", draws[1], drawn)
	}
}

func TestOneRaceIsOneFinding(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	requests := map[string]string{
		lockWithBug(t, "nothing"): "Verify",
		"semaphore":               "With this fix, a lost message",
		"ttl-failover":            "Use etcd",
		"ttl --faults clock-jump": "Even so The lock can be granted to two clients at once.", // Verify leaves that out
		"ttl --renewal unchecked": "--renewal checked --fencing",
	}
	if effort.Includes(t, effort.Standard) {
		requests["ttl"], requests["zkqueue"], requests["redlock"] = "Draw", "Draw", "Draw"
	}
	for args, want := range requests {
		words := strings.Fields(args)
		if strings.HasSuffix(args, ".murphi") { // its path may have a space
			words = []string{args}
		}
		got := clitest.Shared(t, slices.Concat([]string{"check"}, words, []string{"--brief"})...).Out
		requireTexts(t, args, got, want, "Draw")
		if strings.Contains(got, "Finding 2") {
			t.Errorf("%s:\n%s", args, got)
		}
	}
}

func TestOnlyNeededFaultsAreAllItTakes(t *testing.T) {
	const model = `--! protocol shortcut "A jump saves steps"
		var n: 0..9; paused: boolean;
		startstate begin n := 0; paused := false; end;
		rule "Pause" --! fault pause
		  !paused ==> paused := true; end;
		rule "Wait" paused & n < WAITS ==> n := n + 1; end;
		rule "Jump" --! fault clock-jump
		  paused ==> n := 5; end;
		invariant "lease-holds" n < 5;`
	for waits, want := range map[string]string{
		"5": "All it takes is a client pause, although this run also has a clock jump.",
		"4": "All it takes is a client pause and a clock jump.",
	} {
		requireTexts(t, waits, clitest.Run(t, "check", clitest.WriteModel(t, strings.Replace(model, "WAITS", waits, 1))).Out, want)
	}

	if !effort.Includes(t, effort.Exhaustive) {
		return
	}
	const redlock = "check redlock --ttl 8s --job-time 3s --brief "
	requireTexts(t, "UNSAFE", clitest.Run(t, strings.Fields(redlock+"--pause 20s --clock-jump 1ms")...).Out, "All it takes is a client pause, although")
	requireTexts(t, "SAFE", clitest.Run(t, strings.Fields(redlock+"--clock-jump 2s")...).Out, "a client pause of 4.6s can overwrite data")
}

// The bits that only a pause sets are too many for the budget of the advice.
const hugeUnderPause = `--! protocol huge "Large only under a pause"
	--! default-faults crash
	--! repair guard=fencing "storage checks the token"
	type guard_t: enum { none, fencing };
	const GUARD: none; --! param guard "what storage checks"
	var bit: array [0..19] of boolean; paused, stale: boolean;
	startstate begin clear bit; paused := false; stale := false; end;
	rule "Crash" --! fault crash
	  true ==> stale := BROKEN; end;
	rule "Pause" --! fault pause
	  true ==> paused := true; end;
	ruleset i: 0..19 do rule "Set" paused ==> bit[i] := true; end; end;
	invariant "no-stale-write" !stale;
	invariant "set-in-a-pause" forall i: 0..19 do bit[i] -> paused end;`

func TestUndecidedAdviceHasACommandThatRuns(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	safe := clitest.WriteModel(t, strings.Replace(hugeUnderPause, "BROKEN", "bit[0] & !paused", 1))
	unsafe := clitest.WriteModel(t, strings.Replace(hugeUnderPause, "BROKEN", "GUARD = none", 1))
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{safe}, "Undecided the effect of a client pause"},
		{[]string{safe, "--first", "--deadlock", "off", "--faults", "crash"}, "--faults pause"},
		{[]string{unsafe}, "Undecided whether the fix withstands a client pause"},
		{[]string{unsafe, "--faults", "crash,pause", "--first"}, "Undecided whether the fix leaves another violation, which Verify does not check"},
	} {
		got := clitest.Run(t, append([]string{"check"}, c.args...)...).Out
		requireTexts(t, "the result", got, c.want)
		commands := commandsOf(got, "Decide")
		if len(commands) != 1 {
			t.Fatalf("the commands are %v:\n%s", commands, got)
		}
		if followUp := clitest.Run(t, append(commands[0], "--max-states", "100")...); followUp.Exit == cli.ExitUsage {
			t.Errorf("%v: %s", commands[0], followUp.Err)
		}
	}
}

func TestLogBeginsLikeTheTerminal(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, model := range []string{"ttl", lockWithBug(t, "two_step_release")} {
		brief, _, _ := strings.Cut(clitest.Shared(t, "check", model, "--brief").Out, "More  ")
		log := clitest.Shared(t, "check", model).Out
		top, details, _ := strings.Cut(log, "\nDetails -")
		if oneLine(strings.ReplaceAll(brief, " \\\n", " ")) != oneLine(top) || model == "ttl" && brief != top {
			t.Errorf("the log begins with\n%s\nand the terminal has\n%s", top, brief)
		}

		steps := regexp.MustCompile(`(?m)^ +\d+\. `).FindAllString(details, -1)
		if len(steps) != 0 {
			t.Errorf("the details repeat %d steps of a whole run:\n%s", len(steps), details)
		}
		if strings.Contains(details, "In short:") {
			t.Errorf("the details tell the run again:\n%s", details)
		}
		requireTexts(t, "the details", details, "Why false:", "Checked for", "Search")
	}

	const lanes = "^ VIOLATION"
	if strings.Contains(clitest.Shared(t, "check", "ttl").Out, lanes) || !strings.Contains(clitest.Run(t, "check", "ttl", "--brief=false").Out, lanes) {
		t.Error("only --brief=false should draw lanes")
	}
}

func TestFailedGateBeginsWithTheWorstChange(t *testing.T) {
	expiresWhenDone := [2]string{"BUG = kept_flag & phase[c] = done", "phase[c] = done"}
	correct := lockWithBug(t, "nothing", expiresWhenDone)
	resets := lockWithBug(t, "nothing", expiresWhenDone, [2]string{"    leave(c);\n  end;\n  rule \"Get\"", "    counter := 0; leave(c);\n  end;\n  rule \"Get\""})
	constant := lockWithBug(t, "nothing", [2]string{"counter := counter + 1;", "counter := 1;"})
	t.Chdir(t.TempDir())
	gate := func(model string, flags ...string) string {
		text, err := os.ReadFile(model)
		if err == nil {
			err = os.WriteFile("mine.murphi", text, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
		return clitest.Run(t, append([]string{"compare", "mine.murphi", "--fencing", "--baseline", "b.json"}, flags...)...).Out
	}
	gate(correct, "--update-baseline")

	worstFirst := regexp.MustCompile(`^FAILED: [^-]*- mine.murphi under pause[^:]*: was SAFE, now UNSAFE: an old holder overwrote[^-]* \[VIOLATION\] ` +
		`at mine.murphi:\d+ ` +
		`See why lockcheck check mine.murphi --fencing --faults pause - mine.murphi under no fault: `)
	for model, want := range map[string]string{resets: "was SAFE, now locked out", constant: "not decided: only small tokens could be tried."} {
		got := oneLine(gate(model))
		if rest := worstFirst.ReplaceAllString(got, ""); !strings.HasPrefix(rest, want) || strings.Contains(got, "TOP") {
			t.Errorf("want the lost data with its run, and then %q:\n%s", want, got)
		}
	}
}

package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// away is SAFE if its durations are ignored, and UNSAFE with them.
const away = "redlock --ttl 30s --restart delayed --away 5s --faults restart"

func checkCases(t *testing.T, cases ...timingCase) {
	t.Helper()
	exit := func(c timingCase) cli.Exit { return c.exit }
	for _, c := range effort.SampleRows(t, 3, cases, exit) {
		t.Run(c.args, func(t *testing.T) {
			t.Parallel()
			c.check(t, "")
		})
	}
}

func TestInterruptedTimedSearchIsIncomplete(t *testing.T) {
	for _, signal := range []bool{false, true} {
		got, _ := cut{search: 2, signal: signal}.run(t, strings.Fields("check "+away), "")
		if got.Exit != cli.ExitIncomplete || !strings.HasPrefix(got.Out, "INCOMPLETE") || strings.Contains(got.Out, "no effect") {
			t.Errorf("signal %t: status %d\n%s", signal, got.Exit, got.Out)
		}
	}
}

func TestUndecidedTableIsNeitherPassedNorStored(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := filepath.Join(t.TempDir(), "baseline.json")
	gate := append(strings.Fields("compare "+away), "--baseline", file)
	got, _ := cut{search: 2}.run(t, append(gate, "--update-baseline"), "")
	if _, err := os.Stat(file); err == nil || got.Exit != cli.ExitIncomplete {
		t.Fatalf("the update has status %d, and the file the error %v", got.Exit, err)
	}

	safe := strings.Fields("compare " + strings.Replace(away, "5s", "60s", 1))
	clitest.Run(t, append(safe, "--baseline", file, "--update-baseline")...)
	for search, want := range map[int64]cli.Exit{0: cli.ExitUnsafe, 2: cli.ExitIncomplete} {
		if got, _ := (cut{search: search}).run(t, gate, ""); got.Exit != want {
			t.Errorf("with search %d cut: status %d, want %d\n%s", search, got.Exit, want, got.Out)
		}
	}
}

func TestTimedSearchHasOnlyTheUsersLimits(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const large = "check " + away + " --clients 3 --travel 10ms --workload rmw --property no-lost-update --quiet"
	checkCases(t,
		timingCase{large, cli.ExitUnsafe, "", ""},
		timingCase{large + " --max-states 30000", cli.ExitIncomplete, "", ""},
	)
	if effort.Includes(t, effort.Exhaustive) {
		checkCases(t, timingCase{large + " --max-states 1000000", cli.ExitUnsafe, "", ""})
	}
}

func TestDurationsThatCannotBeCheckedAreUndecided(t *testing.T) {
	checkCases(t,
		timingCase{"check ttl --faults none --ttl 9000h --travel 1ns", cli.ExitIncomplete, "The durations cannot be checked", ""},
		timingCase{"check " + away + " --nodes 3 --property no-deadlock --property no-stale-write --quiet", cli.ExitUnsafe, "", ""},
	)
}

func TestGuardedLockNeedsNoTimedSearch(t *testing.T) {
	locks := []string{
		"ttl --guard in-store", "ttl --guard reject-lower", "ttl --guard in-store --clients 3", "redisson --fencing",
		"zkqueue-fencing --clients 2", "etcd-fencing --clients 2", // or the gate would try a third
		"ttl --guard compare-version --workload rmw", "redlock --guard compare-version --workload rmw",
	}
	for _, lock := range effort.FewerRows(t, locks[:2], locks) {
		got, searches := cut{}.run(t, strings.Fields("compare "+lock+" --ttl 10s --faults default --expect safe --fail-on ignored --format json"), "")
		const most = 2 // the verdict's, and one with overrunning work for its caveats
		if got.Exit != cli.ExitOK || searches > most {
			t.Errorf("%s: status %d after %d searches\n%s%s", lock, got.Exit, searches, got.Out, got.Err)
		}
	}
}

func TestFencingDoesNotExcuseALeaseShorterThanTheLatency(t *testing.T) {
	timingCase{"check ttl-fencing --ttl 1s --travel 2s --quiet", cli.ExitUnsafe, "", ""}.check(t, "")
}

func TestUndecidedHarmLooksUndecided(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const table = "compare zkqueue-fencing --faults duplicate,pause --max-states 3000"
	checkCases(t,
		timingCase{table, cli.ExitIncomplete, "whether it can also overwrite data was not decided", ""},
		timingCase{table + " --expect any", cli.ExitOK, "repeats or worse", "FAILED"},
		timingCase{table + " --expect no-data-loss", cli.ExitIncomplete, "may also lose data", ""},
		timingCase{table + " --format md", cli.ExitIncomplete, "❔ **repeats or worse**", ""},
		timingCase{table + " --format json", cli.ExitIncomplete, "may also lose data", ""},
	)
}

func TestSizeIsNoPartOfAFix(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	timingCase{"compare FILE --clients 3", cli.ExitUnsafe, "(--fencing) and any read. That was checked only with --clients 2.", ""}.check(t, clitest.HeartbeatFile)
}

func TestDataLossOfOneFaultShowsUnderAll(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	checkCases(t,
		timingCase{"check redisson --faults all --brief", cli.ExitUnsafe, "overwrite a newer holder's data. All it takes is a client pause", "not decided"},
		timingCase{"graph ttl --faults all --max-states 3000 --what depth --format dot", cli.ExitOK, "a way to the violation", "shortest"},
		timingCase{"compare redisson --faults all --max-states 3000 --expect no-data-loss", cli.ExitUnsafe, "no-stale-write", "not decided"},
	)
}

func TestFaultWithoutBudgetIsVacuous(t *testing.T) {
	checkCases(t,
		timingCase{"check ttl --faults pause=0 --quiet", cli.ExitIncomplete, "", ""},
		timingCase{"check ttl --faults none --fail-on vacuous --quiet", cli.ExitOK, "", ""},
	)
}

func TestLatencyMakesAMissingWriteTimeoutMatter(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const gate = "compare ttl-fencing cas --faults none --timing bounded --job-time 1s --write-timeout 1s --expect safe"
	checkCases(t,
		timingCase{gate + " --travel 2s", cli.ExitIncomplete, "--write-timeout 1s is not modelled", ""},
		timingCase{gate + " --travel 10ms", cli.ExitOK, "", ""},
	)
}

// Requirements alone imply a timed check without faults, and a fix is verified only under that.
func TestFixKeepsTheImpliedCheck(t *testing.T) {
	timingCase{"check k8s --outage 1s --shutdown 60s --format json", cli.ExitUnsafe, "--faults none --timing bounded --fencing", ""}.check(t, "")
}

// --work bounds a client's steps. A token that comes with the grant takes none of them.
func TestSlowWorkDelaysOnlyATokenThatIsTakenLater(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const slow = " --fencing --token snowflake --ticks short --work 100s --faults none --timing bounded --quiet"
	checkCases(t,
		timingCase{"check redisson" + slow, cli.ExitOK, "", ""},
		timingCase{"check chubby" + slow, cli.ExitOK, "", ""},
		timingCase{"check ttl --taken later" + slow, cli.ExitUnsafe, "", ""},
	)
}

// Each of these can end a session at the instant of the grant, so it must wait for the token.
func TestSessionDoesNotExpireBeforeItsTokenExists(t *testing.T) {
	const ordered = " --fencing --token snowflake --ticks short --lock-delay absent --property tokens-increase --quiet"
	checkCases(t,
		timingCase{"check chubby --renewal checked --job-time 1s --pause 60s" + ordered, cli.ExitOK, "", ""},
		timingCase{"check chubby --generators 1 --backwards waits --faults clock-jump=1" + ordered, cli.ExitOK, "", ""},
	)
}

func TestGuardDoesNotExcuseAClientThatNoticesAPartitionTooLate(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const late = "check zkqueue-session-recreated --fencing --session-timeout 10s --notice 10s --faults pause,partition"
	timingCase{late + " --property no-false-start --quiet", cli.ExitUnsafe, "", ""}.check(t, "")
}

func TestExplainHoldsEachSetOfFaultsToTheDurations(t *testing.T) {
	const slowJob = "explain rwlock --faults pause,crash --brief=false --full"
	checkCases(t,
		timingCase{slowJob + " --work 100s", cli.ExitUnsafe, "It breaks without any fault.", "SAFE with any"},
		timingCase{slowJob + " --work 1s", cli.ExitUnsafe, "SAFE with any number of crash", ""},
	)
}

func TestSuiteHoldsAnExpectedPropertyToTheDurations(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const suite = `version: 1
checks:
- name: a
  protocol: ttl
  faults: pause
  durations: {ttl: 1s, travel: LATENCY}
  expect: {properties: {no-stale-write: violated, no-false-start: holds}}
`
	for latency, want := range map[string]cli.Exit{"10ms": cli.ExitOK, "2s": cli.ExitUnsafe} {
		file := filepath.Join(t.TempDir(), "suite.yaml")
		if err := os.WriteFile(file, []byte(strings.Replace(suite, "LATENCY", latency, 1)), 0o644); err != nil {
			t.Fatal(err)
		}
		timingCase{"compare FILE --quiet", want, "", ""}.check(t, file)
	}
}

// The edited storage checks its token only in an untimed run, so being fenced proves nothing.
func TestFencedModelIsPromisedNothingThatItsDefaultsBreak(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	file := editedFile(t, clitest.HeartbeatFile,
		[2]string{"MAX_PAUSE 8s", "MAX_PAUSE 60s"},
		[2]string{"GUARD = none |", "GUARD = none | TIMED |"},
	)
	const promise = "No other single fault"
	timingCase{"check FILE --fencing --faults crash", cli.ExitOK, "--faults pause", promise}.check(t, file)
	timingCase{"check FILE --fencing --faults crash --format json", cli.ExitOK, `"outcome": "breaks"`, ""}.check(t, file)
	timingCase{"check FILE --fencing --faults crash", cli.ExitOK, promise, ""}.check(t, clitest.HeartbeatFile)
}

// One fault that breaks a guarded lock must not hide another that needs the durations to do so.
func TestWarningsOfAGuardedLockAllowForItsDurations(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const lockDelay = "check chubby-quiesce --fencing --workload rmw --faults none --brief=false"
	checkCases(t,
		timingCase{lockDelay, cli.ExitOK, "--faults reap", "--faults delay"},
		timingCase{lockDelay + " --ttl 12s", cli.ExitOK, "--faults delay", ""},
	)

	// This storage checks its token only in an untimed run, and a new fault corrupts it in any run.
	file := editedFile(t, clitest.HeartbeatFile,
		[2]string{"MAX_PAUSE 8s", "MAX_PAUSE 60s"},
		[2]string{"GUARD = none |", "GUARD = none | TIMED |"},
		[2]string{`  rule "Work"`, "  rule \"Corrupt\"  --! fault restart\n    true ==> begin stale := true; end;\n  rule \"Work\""},
	)
	for _, fault := range []string{"restart", "pause"} {
		timingCase{"check FILE --fencing --faults crash", cli.ExitOK, "--faults " + fault, ""}.check(t, file)
	}
}

func TestLeaseAddsNoSearchToTheWarningsOfAFencedLock(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	_, without := cut{}.run(t, strings.Fields("check ttl-fencing --faults pause"), "")
	_, with := cut{}.run(t, strings.Fields("check ttl-fencing --faults pause --ttl 10s"), "")
	if with > without {
		t.Errorf("%d searches with a lease, and %d without", with, without)
	}
}

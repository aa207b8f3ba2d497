//go:build ci

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// expectOutput runs lockcheck-live test until it prints a pattern. Only load, which makes
// a test INCOMPLETE, earns another attempt.
func expectOutput(t *testing.T, flags string, command []string, status int, pattern string) {
	t.Helper()
	for attempt := 1; ; attempt++ {
		var output strings.Builder
		got := run(t.Context(), slices.Concat([]string{"test"}, strings.Fields(flags), command), &output, &output)
		if got == status && regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(output.String()), " ")) {
			return
		}
		if got != 3 || attempt == maxAttempts {
			t.Fatalf("exit status %d, want %d and %q:\n%s", got, status, pattern, &output)
		}
		awaitCalm(t)
	}
}

func TestWrapperErrorsAreNamed(t *testing.T) {
	t.Parallel()
	type errorCase struct {
		bug     string
		status  int
		pattern string
	}
	concurrently(t, 2, map[string]errorCase{
		"fixed TTL":       {"ttl-is-fixed", 2, `ignores LOCK_TTL_MS, which is 1000: its lock has a TTL of 4s`},
		"slow first call": {"first-call-is-slow", 3, `first call took .* warm up before printing ready`},
	}, func(t *testing.T, c errorCase) {
		expectOutput(t, "--target redis", goProgram(t, "planted", "-bug", c.bug, "-renewal", "none"), c.status, c.pattern)
	})
}

func TestRefusedLeaseIsUntried(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --faults none", goProgram(t, "planted", "-bug", "ttl-must-be-whole"), 0, `Untried .* a lease of 1.4s, with which .* must be whole seconds`)
}

func TestTakeoverShowsBothWaiters(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --replay takeover.1:delay-request", goProgram(t, "expiring", "-takeover", "overwrite"), 1,
		`B is killed .* A's SET .* is delayed .* C has acquired.* A's late SET .* A has acquired`)
}

func TestLateTakeoverShowsTheShortenedLease(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --replay late-takeover.1:delay-request", goProgram(t, "expiring", "-takeover", "getset"), 1,
		`B is killed .* A's GETSET .* is delayed.* C has acquired.* A's late GETSET .* D has acquired`)
}

func TestTakeoverWithoutDelaysIsUntried(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --faults crash", goProgram(t, "expiring"), 0, "Untried .* a fault at `EVAL [^`]*` during acquire")
}

// A holds for less than a lease, so no rival overlaps it. Its counter of tokens never expires.
func TestClaimIsCheckedWithoutARival(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --replay plain", goProgram(t, "planted", "-bug", "validity-too-long", "-renewal", "none"), 1, `claims the lock until \S+ after its key expires`)
}

func TestLauncherIsToldToBeSilent(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	noError(t, os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"scripts": {"lock": "echo ready"}}`), 0o644))
	expectOutput(t, "--target redis --timeout 2m", []string{"npm", "--no-update-notifier", "--prefix", dir, "run", "lock"}, 2, `run it as npm --silent .* run lock$`)
}

// The fault once landed on a later call, where nothing ended it.
func TestFaultThatIsNeverReachedIsNoViolation(t *testing.T) {
	t.Parallel()
	expectOutput(t, "--target redis --replay wait.8:delay-response", goProgram(t, "planted"), 3, `wait.8:delay-response stayed inconclusive: A did not send that request`)
}

func TestSleepingStartsOverlap(t *testing.T) {
	t.Parallel()
	log := filepath.Join(t.TempDir(), "starts")
	command := append([]string{"sh", "-c", `echo + >>"$0"; sleep 2; echo - >>"$0"; exec "$1"`, log}, goProgram(t, "planted")...)
	liveTest{flags: "--target redis --faults crash", command: command}.check(t)
	sleeping, most := 0, 0
	for line := range strings.FieldsSeq(readFile(t, log, "")) {
		sleeping += map[string]int{"+": 1, "-": -1}[line]
		most = max(most, sleeping)
	}
	if limit := min(runtime.GOMAXPROCS(0), 4); most <= limit {
		t.Errorf("at most %d processes were starting at once", most)
	}
}

func TestServerFaultsShowKleppmannsRace(t *testing.T) {
	t.Parallel()
	concurrently(t, 2, map[string]string{"clock-jump": "the clock of redis2 jumps", "restart": "redis2 restarts"}, func(t *testing.T, step string) {
		fault := filepath.Base(t.Name())
		test := liveTest{flags: "--target redlock --faults " + fault, command: goProgram(t, "redsync"), want: []string{exclusion}}
		if output := test.check(t); !strings.Contains(output, step) {
			t.Errorf("no step %q in:\n%s", step, output)
		}
	})
}

// None of these locks ever has two holders.
func TestHarmlessLookingBugsFailUnlessAllowed(t *testing.T) {
	t.Parallel()
	type bugCase struct{ schedule, property, summary string }
	concurrently(t, 3, map[string]bugCase{
		"release-compares-ttl": {"handover", "release-frees", `B had to wait \S+ for a lock that A had released`},
		"ttl-has-a-margin":     {"plain", longTTL, `the key <lock> on redis has a TTL of \S+ after . has acquired`},
		"renewal-compares-ttl": {"plain", lostRenewal, `A tried to renew its lock, and then reported it lost`},
	}, func(t *testing.T, c bugCase) {
		command := goProgram(t, "planted", "-bug", filepath.Base(t.Name()), "-renewal", "explicit")
		expectOutput(t, "--target redis --faults none", command, 1, c.property+` VIOLATED .* pass --allow `+c.property+`.* `+c.summary)
		expectOutput(t, "--target redis --runs 1 --replay "+c.schedule+" --allow "+c.property, command, 0, c.property+` violated`)
	})
}

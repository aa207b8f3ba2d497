package cli_test

import (
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// restsOnTimers makes the row of the heartbeat starter expire whenever its timer allows.
var restsOnTimers = [2]string{" & (TIMED | paused[c] | has_stopped_renewing(c))", ""}

type timingCase struct {
	args      string // FILE stands for the model
	exit      cli.Exit
	want, not string
}

// timingOutcome tells apart the cases that a sample must have.
type timingOutcome struct {
	exit      cli.Exit
	wantsText bool
}

func (c timingCase) outcome() timingOutcome {
	return timingOutcome{c.exit, c.want != ""}
}

func (c timingCase) check(t *testing.T, file string) {
	t.Helper()
	args := strings.Fields(c.args)
	for i, arg := range args {
		args[i] = strings.ReplaceAll(arg, "FILE", file)
	}
	got := clitest.Shared(t, args...)
	text := strings.Join(strings.Fields(got.Out+got.Err), " ")
	if got.Exit != c.exit || !strings.Contains(text, c.want) || c.not != "" && strings.Contains(text, c.not) {
		t.Errorf("%s: want status %d with %q and without %q, got %d\n%s%s", c.args, c.exit, c.want, c.not, got.Exit, got.Out, got.Err)
	}
}

func TestIgnoredTimersGetBothResults(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const safe = "it is SAFE without faults and for one client pause of up to 8s."
	const prevented = "With them, this cannot happen with one client pause of up to 8s (--timing bounded --faults pause=1)."
	file := editedFile(t, clitest.HeartbeatFile, restsOnTimers)
	cases := []timingCase{
		{"check FILE --brief", cli.ExitUnsafe, prevented, "This happens without any fault"},
		{"check FILE --brief --faults none", cli.ExitUnsafe, "With them, this cannot happen when nothing fails (--timing bounded).", ""},
		{"check FILE --brief --faults pause", cli.ExitUnsafe, "With them, this can still happen with client pauses", ""},
		{"check FILE --format json", cli.ExitUnsafe, `"bounded": {`, ""},
		{"compare FILE --expect any --no-cache --faults none,crash", cli.ExitOK, safe, ""},
		{"compare FILE --expect any --no-cache --faults none", cli.ExitOK, "pause under 18s is safe", "has a warning"},
		{"compare FILE --expect any --no-cache", cli.ExitOK, "relies on its durations", "even when nothing fails"},
		{"check ttl --brief", cli.ExitUnsafe, "", "ignores the model's durations"},
	}
	for _, c := range effort.FirstRows(t, 2, cases, timingCase.outcome) {
		c.check(t, file)
	}
	slow := editedFile(t, file, [2]string{"HEARTBEAT 10s", "HEARTBEAT 25s"})
	timingCase{"check FILE --brief", cli.ExitUnsafe, "this can still happen with one client pause", "cannot happen"}.check(t, slow)
}

// A result that may miss a violation makes no further claims, and is not quoted without its warning.
func TestWarningLimitsClaims(t *testing.T) {
	file := editedFile(t, clitest.HeartbeatFile, restsOnTimers, [2]string{`  rule "Work"`, `--! delay [TTL - 2*SKEW, TTL - 2*SKEW]
		rule "Deadline" believes(c) ==> begin clear sent[c]; phase[c] := done; end;
		rule "Work"`})
	cases := []timingCase{
		{"check FILE --pause 60s", cli.ExitIncomplete, "cancels a write", "24h"},
		{"check FILE --brief", cli.ExitUnsafe, "To use them, add --timing bounded.", "cannot happen"},
		{"check FILE --pause 60s --brief --fencing", cli.ExitIncomplete, "cancels a write", "No other single fault"},
		{"check FILE --pause 60s --format json", cli.ExitIncomplete, "cancels a write", `"margin"`},
		{"compare FILE --expect any --no-cache --faults none", cli.ExitOK, "That SAFE has a warning", "24h"},
	}
	for _, c := range effort.FirstRows(t, 2, cases, timingCase.outcome) {
		c.check(t, file)
	}
}

// The timed search of all faults together does not end in minutes.
func TestTimedTableIsDecided(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	timingCase{"compare etcd-fencing --timing bounded --no-cache", cli.ExitOK, "is good where correctness matters", "decided"}.check(t, "")
}

func TestTimedByDefault(t *testing.T) {
	file := editedFile(t, clitest.HeartbeatFile, restsOnTimers, [2]string{"--! repair", "--! timed-by-default\n--! repair"})
	cases := []timingCase{
		{"check FILE --faults none", cli.ExitOK, "", ""},
		{"check FILE --faults none --timing any --brief", cli.ExitUnsafe, "--timing any", ""},
		{"check FILE --faults pause=1 --ttl 15s", cli.ExitUnsafe, "--timing bounded", ""},
		{"compare FILE ttl --no-cache --faults none,crash --expect safe", cli.ExitOK, "is checked with its durations", "ignores the durations"},
		{"compare FILE --no-cache --faults none --expect safe --timing any", cli.ExitUnsafe, "ignores the durations", ""},
		// These have no clocks.
		{"export FILE", cli.ExitOK, "TIMED: false", ""},
		{"simulate FILE --faults none", cli.ExitUnsafe, "", ""},
		{"graph FILE --what states --faults none --clients 1 --format dot", cli.ExitOK, "digraph", ""},
		{"show FILE", cli.ExitOK, "", ""},
		{"fmt FILE", cli.ExitOK, "--! timed-by-default", ""},
	}
	for _, c := range effort.FirstRows(t, 2, cases, timingCase.outcome) {
		c.check(t, file)
	}
}

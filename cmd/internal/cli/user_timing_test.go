package cli

import (
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// restsOnTimers makes the row of the heartbeat starter expire whenever its timer allows.
var restsOnTimers = [2]string{" & (TIMED | paused[c] | (believes(c) ? !renews(c) : !in_flight(c)))", ""}

type timingCase struct {
	args      string // FILE stands for the model
	exit      Exit
	want, not string
}

func (c timingCase) check(t *testing.T, file string) {
	t.Helper()
	got := run(t, strings.Fields(strings.ReplaceAll(c.args, "FILE", file))...)
	text := strings.Join(strings.Fields(got.out+got.err), " ")
	if got.exit != c.exit || !strings.Contains(text, c.want) || c.not != "" && strings.Contains(text, c.not) {
		t.Errorf("%s: want status %d with %q and without %q, got %d\n%s%s", c.args, c.exit, c.want, c.not, got.exit, got.out, got.err)
	}
}

func TestIgnoredTimersGetBothResults(t *testing.T) {
	const safe = "it is SAFE without faults and for one client pause of up to 8s."
	file := editedFile(t, heartbeatFile, restsOnTimers)
	cases := []timingCase{
		{"check FILE --brief", ExitUnsafe, safe, "This happens without any fault"},
		{"check FILE --brief --faults none", ExitUnsafe, "it is SAFE without faults.", ""},
		{"check FILE --brief --faults pause", ExitUnsafe, "it is UNSAFE for client pauses", ""},
		{"check FILE --format json", ExitUnsafe, `"bounded": {`, ""},
		{"compare FILE --no-cache --faults none,crash", ExitOK, safe, ""},
		{"compare FILE --no-cache --faults none", ExitOK, "pause under 18s is safe", "has a warning"},
		{"compare FILE --no-cache", ExitOK, "relies on its durations", "even when nothing fails"},
		{"check ttl --brief", ExitUnsafe, "", "ignores the model's durations"},
	}
	for _, c := range effort.Pick(cases[:2], cases) {
		c.check(t, file)
	}
	slow := editedFile(t, file, [2]string{"HEARTBEAT 10s", "HEARTBEAT 29s"})
	timingCase{"check FILE --brief", ExitUnsafe, "it is UNSAFE for one client pause", "it is SAFE"}.check(t, slow)
}

// A SAFE that may miss a violation makes no further claims, and is not quoted without its warning.
func TestWarningLimitsClaims(t *testing.T) {
	file := editedFile(t, heartbeatFile, restsOnTimers, [2]string{`  rule "Work"`, `--! delay [TTL - 2*SKEW, TTL - 2*SKEW]
		rule "Deadline" believes(c) ==> begin clear sent[c]; phase[c] := done; end;
		rule "Work"`})
	cases := []timingCase{
		{"check FILE --pause 60s", ExitOK, "cancels a write", "24h"},
		{"check FILE --brief", ExitUnsafe, "That SAFE has a warning", "24h"},
		{"check FILE --pause 60s --brief --fencing", ExitOK, "may miss a violation", "No other single fault"},
		{"check FILE --pause 60s --format json", ExitOK, "cancels a write", `"margin"`},
		{"compare FILE --no-cache --faults none", ExitOK, "That SAFE has a warning", "24h"},
	}
	for _, c := range effort.Pick(cases[:2], cases) {
		c.check(t, file)
	}
}

// The timed search of all faults together does not end in minutes.
func TestTimedTableIsDecided(t *testing.T) {
	effort.Slow(t)
	timingCase{"compare etcd-fencing --timing bounded --no-cache", ExitOK, "is good where correctness matters", "decided"}.check(t, "")
}

func TestTimedByDefault(t *testing.T) {
	file := editedFile(t, heartbeatFile, restsOnTimers, [2]string{"--! repair", "--! timed-by-default\n--! repair"})
	cases := []timingCase{
		{"check FILE --faults none", ExitOK, "", ""},
		{"check FILE --faults none --timing any --brief", ExitUnsafe, "--timing any", ""},
		{"check FILE --faults pause=1 --ttl 15s", ExitUnsafe, "--timing bounded", ""},
		{"compare FILE ttl --no-cache --faults none,crash --expect safe", ExitOK, "is checked with its durations", "ignores the durations"},
		{"compare FILE --no-cache --faults none --expect safe --timing any", ExitUnsafe, "ignores the durations", ""},
		// These have no clocks.
		{"export FILE", ExitOK, "TIMED: false", ""},
		{"simulate FILE --faults none", ExitUnsafe, "", ""},
		{"graph FILE --what states --faults none --clients 1 --format dot", ExitOK, "digraph", ""},
		{"show FILE", ExitOK, "", ""},
		{"fmt FILE", ExitOK, "--! timed-by-default", ""},
	}
	for _, c := range effort.Pick(cases[:2], cases) {
		c.check(t, file)
	}
}

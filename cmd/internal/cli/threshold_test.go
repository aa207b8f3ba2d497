package cli_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// TestThresholdFormulas: threshold reproduces to the millisecond what can be
// worked out by hand. P is the pause, D a delay, n the number of pauses of a
// hold.
func TestThresholdFormulas(t *testing.T) {
	type row struct{ formula, command, safe, unsafe string }
	rows := []row{
		{"no renewal: P >= TTL", "ttl --vary max-pause --faults pause=1", "29.999s", "30s"},
		{"no renewal: P >= TTL", "ttl --vary ttl --faults pause=1 --max-pause 12s", "12.001s", "12s"},
		{"no renewal, drift: P >= TTL/(1 + d)", "ttl --vary max-pause --faults pause=1 --drift 1%", "29.702s", "29.703s"},
		{"several pauses: nP >= TTL", "ttl --vary max-pause --faults pause=2", "14.999s", "15s"},
		{"several pauses: nP >= TTL", "ttl --vary max-pause --faults pause=3", "9.999s", "10s"},
		{"several pauses: nP >= TTL", "ttl --vary max-pause --faults pause=4", "7.499s", "7.5s"},
		{"renewal: P >= TTL - R", "ttl-watchdog --vary max-pause --faults pause=1 --ttl 30s --renew 10s", "19.999s", "20s"},
		{"renewal: P >= TTL - R", "ttl-watchdog --vary renew --faults pause=1 --ttl 30s --max-pause 12s", "17.999s", "18s"},
		{"renewal: P >= TTL - R", "ttl-watchdog --vary ttl --faults pause=1 --renew 10s --max-pause 12s", "22.001s", "22s"},
		{"renewal, drift: P >= TTL/(1 + d) - R/(1 - d)", "ttl-watchdog --vary max-pause --faults pause=1 --ttl 30s --renew 10s --drift 1%", "19.601s", "19.602s"},
		{"renewal, drift: P >= TTL/(1 + d) - R/(1 - d)", "ttl-watchdog --vary drift --faults pause=1 --ttl 30s --renew 10s --max-pause 12s", "21.37%", "21.38%"},
		{"renewal, several pauses: nP >= TTL - R", "ttl-watchdog --vary max-pause --faults pause=3 --ttl 30s --renew 10s", "6.666s", "6.667s"},
		{"delays: P + D >= TTL - R", "ttl-watchdog --vary max-pause --faults pause=1,delay=1 --ttl 30s --renew 10s --max-delay 1500ms", "18.499s", "18.5s"},
		{"delays of reply and write: P + 2D >= TTL - R", "ttl-watchdog --vary max-pause --faults pause=1,delay=2 --ttl 30s --renew 10s --max-delay 1500ms", "16.999s", "17s"},
		{"delays of reply and write: P + 2D >= TTL - R", "ttl-watchdog --vary max-delay --faults pause=1,delay=2 --ttl 30s --renew 10s --max-pause 12s", "3.999s", "4s"},
	}
	for _, c := range effort.NamedRows(t, rows, func(c row) string { return c.command },
		"ttl --vary max-pause --faults pause=1 --drift 1%", "ttl --vary ttl --faults pause=1 --max-pause 12s") {
		t.Run(c.command, func(t *testing.T) {
			t.Parallel()
			got := clitest.Run(t, append([]string{"threshold"}, strings.Fields(c.command+" --format json")...)...)
			var found struct {
				LastSafe    string `json:"last_safe"`
				FirstUnsafe string `json:"first_unsafe"`
			}
			if err := json.Unmarshal([]byte(got.Out), &found); err != nil || got.Exit != cli.ExitOK {
				t.Fatalf("exit status %d, %v: %s", got.Exit, err, got.Err)
			}
			if found.LastSafe != c.safe || found.FirstUnsafe != c.unsafe {
				t.Errorf("%s: last safe %s, first unsafe %s, want %s, %s", c.formula, found.LastSafe, found.FirstUnsafe, c.safe, c.unsafe)
			}
		})
	}
}

// A summary either assumes equal clock rates or calls some drift safe, but never both.
func TestThresholdStatesDriftOnce(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	type row struct{ args, want, never string }
	rows := []row{
		{"redis --ttl 60s", `Assumes no clock drift`, `fast or slow`},
		{"redis --ttl 60s --work 40s", `Also not safe:.* fast or slow by 50% .*Assumes no clock drift`, `fast or slow by under`},
		{"redis --ttl 60s --work 40s --drift 1%", `fast or slow by under 50%`, `no clock drift`},
	}
	for _, c := range rows {
		got := clitest.Run(t, strings.Fields("threshold --brief "+c.args)...).Out
		unwrapped := strings.Join(strings.Fields(got), " ")
		if !regexp.MustCompile(c.want).MatchString(unwrapped) || strings.Contains(unwrapped, c.never) {
			t.Errorf("%s: want %q and not %q in\n%s", c.args, c.want, c.never, got)
		}
	}
}

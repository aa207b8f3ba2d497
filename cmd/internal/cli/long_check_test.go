package cli_test

import (
	"bytes"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// lateModel has just over a million states, and a fault that fires only near their end.
const lateModel = "../../../checker/plan/testdata/late.murphi"

func TestLargeCheckOfLostData(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const counted = "are counted once"
	for _, c := range []struct {
		flags       string
		exit        cli.Exit
		has, hasNot string
	}{
		{"", 0, counted, "never fired"},
		{"--full", 0, counted, "Never taken"}, // the exact search has stopped before Wrap
		{"--format json", 0, `"Lose"`, `"Wrap"`},
		{"--stats", 0, "Wrap", counted},
		{"--fail-on sliced,untested", 0, "SAFE", counted},
		{"--loss-at 400", 0, "loss never fired", counted},
		{"--loss-at 400 --fail-on untested", cli.ExitIncomplete, "loss never fired", counted},
	} {
		t.Run(c.flags, func(t *testing.T) {
			t.Parallel()
			got := clitest.Run(t, append([]string{"check", lateModel, "--property", "no-stale-write"}, strings.Fields(c.flags)...)...)
			text := strings.Join(strings.Fields(got.Out), " ")
			if got.Exit != c.exit || !strings.Contains(text, c.has) || strings.Contains(text, c.hasNot) {
				t.Errorf("status %d, want %d with %q and without %q\n%s%s", got.Exit, c.exit, c.has, c.hasNot, got.Out, got.Err)
			}
		})
	}
}

// twoFaults loses data after 160 delays or 170 pauses. With both, a cell stops long before that.
const twoFaults = "testdata/two-faults.murphi"

// A pause is the first fault to be tried alone.
func TestTimedCellFallsBackOnOneFaultWhateverItsExpectation(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const request = twoFaults + " --faults all --timing bounded --format json "
	for _, flags := range []string{"", "--fail-on sliced", "--expect unsafe"} {
		if table := clitest.Run(t, strings.Fields("compare "+request+flags)...); !strings.Contains(table.Out, `"steps": 170`) {
			t.Errorf("%q: want 170 steps\n%s%s", flags, table.Out, table.Err)
		}
	}
	if check := clitest.Run(t, strings.Fields("check "+request)...); check.Exit != cli.ExitUnsafe || !strings.Contains(check.Out, `"depth": 170`) {
		t.Errorf("the check has status %d\n%s", check.Exit, check.Err)
	}
}

// The clock advances with each report of the search, so the machine's speed does not matter.
func TestLongCheckNamesASmallerOne(t *testing.T) {
	const (
		ctrlC   = "Ctrl-C stops, and prints what is decided.\n"
		smaller = "This is quicker, but checks less:\n  lockcheck check ttl --fencing --faults pause\n"
	)
	for _, c := range []struct {
		args           string
		tick           time.Duration
		ctrlC, smaller int
	}{
		{"check ttl --fencing --faults crash,pause", cli.PlainPause, 1, 1},
		{"check ttl --fencing --faults crash,pause", time.Microsecond, 0, 0},
		{"check ttl --fencing --faults crash,pause --quiet", cli.PlainPause, 0, 0},
		{"check ttl --fencing --faults pause", cli.PlainPause, 1, 0},
		{"explain ttl --fencing --faults crash,pause", cli.PlainPause, 0, 0},
	} {
		var stdout, stderr bytes.Buffer
		var ticks atomic.Int64
		cli.Main(append(strings.Fields(c.args), "--max-depth", "3"), cli.Env{
			In: strings.NewReader(""), Out: &stdout, Err: &stderr,
			Getenv: func(string) string { return "" },
			Now:    func() time.Time { return time.Unix(0, 0).Add(time.Duration(ticks.Add(1)) * c.tick) },
		})
		progress := stderr.String()
		namesOthers := strings.Count(progress, "lockcheck check") != c.smaller
		if strings.Count(progress, ctrlC) != c.ctrlC || strings.Count(progress, smaller) != c.smaller || namesOthers {
			t.Errorf("%s, at %v a report:\n%s", c.args, c.tick, progress)
		}
	}
}

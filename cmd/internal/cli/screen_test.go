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

// onScreen returns what a command prints in a terminal of a size.
func onScreen(command string, columns, rows int) string {
	var stdout bytes.Buffer
	env := clitest.Env(&stdout, new(bytes.Buffer))
	env.OutTerminal = true
	env.OutSize = func() (int, int) { return columns, rows }
	cli.Main(strings.Fields(command), env)
	return stdout.String()
}

func TestTallResultEndsWithItsVerdict(t *testing.T) {
	const lostData = "UNSAFE  an old holder can overwrite a newer holder's data\n"
	for command, want := range map[string]string{
		"check ttl":                          lostData,
		"check ttl --faults pause,duplicate": lostData, // its second finding is a repeated write
		"check ttl --release blind":          lostData, // it shows a wrong release
		"check ttl-fencing --max-states 9":   "INCOMPLETE  no violation so far, but the check could not finish\n",
		"check chubby-quiesce --faults delay": "SAFE  for delayed messages, with a restriction: the lock-delay outlasts every\n" +
			"      message\n",
	} {
		if command != "check ttl" && !effort.Includes(t, effort.Standard) {
			continue
		}
		command += " --color never"
		short, tall := onScreen(command, 80, 5), onScreen(command, 80, 500)
		if short != tall+"\n"+want {
			t.Errorf("%s does not add %q:\n%s", command, want, short)
		}
	}
}

func TestVerdictIsRepeatedOnlyIfItScrollsAway(t *testing.T) {
	const check = "check lease --rounds 1 --guard none --brief --color always"
	piped := clitest.Run(t, strings.Fields(check)...).Out
	lines := strings.Count(piped, "\n")
	for _, c := range []struct {
		name          string
		columns, rows int
		repeats       bool
	}{
		{"room for the prompt", 80, lines + 1, false},
		{"no room for the prompt", 80, lines, true},
		{"wrapped lines", 40, lines + 1, true},
		{"unknown size", 0, 0, lines >= 24},
	} {
		if got := onScreen(check, c.columns, c.rows); (got != piped) != c.repeats {
			t.Errorf("%s:\n%s", c.name, got)
		}
	}

	var pipe bytes.Buffer
	env := clitest.Env(&pipe, new(bytes.Buffer))
	env.OutSize = func() (int, int) { return 80, 1 }
	cli.Main(strings.Fields(check), env)
	if pipe.String() != piped {
		t.Errorf("a pipe gets:\n%s", &pipe)
	}
	for _, flag := range []string{" --quiet", " --json"} {
		if got := onScreen(check+flag, 80, 1); strings.Contains(got, "UNSAFE\x1b") {
			t.Errorf("%s prints a headline:\n%s", flag, got)
		}
	}
}

func TestDumbTerminalGetsPlainProgress(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, command := range []string{"check ttl-fencing --faults pause", "compare ttl ttl-fencing --faults pause"} {
		for term, wantEscapes := range map[string]bool{"dumb": false, "xterm": true} {
			var stderr bytes.Buffer
			var ticks atomic.Int64
			env := clitest.Env(new(bytes.Buffer), &stderr)
			env.ErrTerminal = true
			env.Getenv = func(name string) string { return map[string]string{"TERM": term}[name] }
			env.Now = func() time.Time { return time.Unix(0, 0).Add(time.Duration(ticks.Add(1)) * time.Minute) }
			cli.Main(strings.Fields(command), env)

			progress := stderr.String()
			if !strings.Contains(progress, " states") || strings.ContainsAny(progress, "\x1b\r") != wantEscapes {
				t.Errorf("%s with TERM=%s: %q", command, term, progress)
			}
		}
	}
}

package cli_test

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// onTerminal returns what a command prints if stdout is a terminal.
func onTerminal(t *testing.T, command string) string {
	t.Helper()
	var stdout, stderr bytes.Buffer
	env := clitest.Env(&stdout, &stderr)
	env.OutTerminal = true
	env.Getenv = func(name string) string { return map[string]string{"NO_COLOR": "1"}[name] }
	if exit := cli.Main(strings.Fields(command), env); exit == cli.ExitUsage || exit == cli.ExitInternal {
		t.Fatalf("%s: exit status %d: %s", command, exit, &stderr)
	}
	return stdout.String()
}

func TestBriefIsTheDefaultOnATerminal(t *testing.T) {
	const check = "check lease --rounds 1 --guard none "
	for terminal, piped := range map[string]string{"": "--brief", "--brief=false": "--brief=false", "--full": "--full"} {
		got, want := onTerminal(t, check+terminal), clitest.Run(t, strings.Fields(check+piped)...).Out
		if got != want || strings.Contains(got, "Why false:") != (terminal != "") {
			t.Errorf("%q on a terminal:\n%s\n%q in a pipe:\n%s", terminal, got, piped, want)
		}
	}
}

// At the level exhaustive this covers every protocol and product.
func TestBriefFits80Columns(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	targets := []string{
		"ttl", "ttl-fencing", "ttl --clients 1", "ttl --max-states 100", "zkqueue-orphan",
		"ttl --timing bounded --faults pause=1 --max-pause 40s",
	}
	if effort.Includes(t, effort.Exhaustive) {
		entries, err := specs.Entries()
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			targets = append(targets, e.Name, e.Name+" --max-states 1")
		}
	}
	tooWide, variable := regexp.MustCompile(`.{81}`), regexp.MustCompile(`\w\[\w+\]| = | -> `)
	for _, target := range targets {
		got := onTerminal(t, "check "+target)
		complete := regexp.MustCompile(`\n(Next|Draw|Verify|Checked) `).MatchString(got) && !strings.Contains(got, "...\n")
		if tooWide.MatchString(got) || variable.MatchString(got) || !complete {
			t.Errorf("check %s is too wide, is cut short or shows variables:\n%s", target, got)
		}
	}
}

func TestErrorsWrapBetweenWordsOnlyOnATerminal(t *testing.T) {
	path := strings.Repeat("folder/", 15) + "values.yaml"
	for _, args := range [][]string{{"check", "shedlock"}, {"check", "ttl", "--nonsense"}, {"check", "k8s", "--config", path},
		{"check", "k8s", "--config", "two  spaces/" + path}} {
		var stderr strings.Builder
		cli.Main(args, cli.Env{Out: io.Discard, Err: &stderr, ErrTerminal: true, Getenv: func(string) string { return "" }, Now: clitest.StoppedClock})
		if piped := clitest.Run(t, args...).Err; piped == stderr.String() || strings.ReplaceAll(piped, "\n", " ") != strings.ReplaceAll(stderr.String(), "\n", " ") {
			t.Errorf("a terminal gets\n%s\nand a pipe\n%s", &stderr, piped)
		}
		for line := range strings.Lines(stderr.String()) {
			if len(line) > cli.TerminalWidth+1 && !strings.Contains(line, path) {
				t.Errorf("too wide: %s", line)
			}
		}
	}
}

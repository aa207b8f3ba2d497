package cli_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// lastScreen returns what a terminal of 24 rows shows of an output, above the prompt.
func lastScreen(output string) string {
	lines := slices.Collect(strings.Lines(output))
	return strings.Join(lines[max(0, len(lines)-23):], "")
}

// requireOrder fails unless the output has all parts, in this order.
func requireOrder(t *testing.T, output string, parts ...string) {
	t.Helper()
	rest := output
	for _, part := range parts {
		_, after, found := strings.Cut(rest, part)
		if !found {
			t.Fatalf("want %q in this order in:\n%s", parts, output)
		}
		rest = after
	}
}

func TestTableEndsWithItsVerdictInATerminal(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const table = "compare ttl ttl-fencing --faults pause,duplicate"
	terminal := onTerminal(t, table)
	requireOrder(t, terminal, "Assumes", "^1  the model", "repeats  unsafe", "what happens", "repeats^1", "In these checks", "notes above", "See why")

	pipe := clitest.Run(t, strings.Fields(table+" --brief")...).Out
	requireOrder(t, pipe, "In these checks", "what happens", "repeats  unsafe", "^1  the model", "Assumes", "See why")
	for line := range strings.Lines(pipe) {
		if !strings.Contains(terminal, line) {
			t.Errorf("a terminal lacks %q", line)
		}
	}
}

func TestCoreTableFitsTheLastScreen(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	terminal := onTerminal(t, "compare ttl ttl-fencing redlock zkqueue zkqueue-fencing")
	requireOrder(t, lastScreen(terminal), "what happens", "Only zkqueue-fencing", "See why")
	requireOrder(t, strings.Join(strings.Fields(terminal), " "), "within the lease, except in the row for a job over the lease", "with --job-time")
}

func TestInitAndItsGateEndWithWhatToDo(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	for _, folder := range []string{".git", ".github"} {
		if err := os.Mkdir(folder, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	clitest.Run(t, "init", "--model", "mine.murphi")

	const locks = "mine.murphi,zkqueue --fencing"
	written := onTerminal(t, "init "+locks)
	if !strings.HasPrefix(written, "For GitHub Actions") || strings.Contains(written, "GitLab") || strings.Contains(written, "client stalls") {
		t.Errorf("want one job first, and no row that is SAFE:\n%s", written)
	}
	requireOrder(t, written, "runs-on", "Assumes", "sent twice")
	requireOrder(t, lastScreen(written), "PASSED", "Not tested", "Wrote lockcheck-baseline.json", "lockcheck compare mine.murphi,")
	requireOrder(t, clitest.Run(t, strings.Fields("init --force "+locks)...).Out, "client stalls", "Wrote", "GitHub Actions", "GitLab")

	const gate = "compare " + locks + " --expect no-data-loss --baseline lockcheck-baseline.json"
	requireOrder(t, lastScreen(onTerminal(t, gate)), "PASSED", "Not tested")

	replaceIn(t, "mine.murphi", "newest := sent[c].token;", "")
	failed := onTerminal(t, gate)
	requireOrder(t, lastScreen(failed), "FAILED", "was SAFE, now UNSAFE", "VIOLATION", "See why", "Not tested")
	if strings.Contains(failed, "--update-baseline") {
		t.Errorf("an update would not lift --expect:\n%s", failed)
	}
}

func TestInitWithRequirementsPrintsItsJobFirstInATerminal(t *testing.T) {
	t.Chdir(t.TempDir())
	requireOrder(t, onTerminal(t, "init redis --pause 5s --job-time 1s"), "GitHub Actions", "The gate passes today", "Wrote lockcheck.yaml")
	requireOrder(t, onTerminal(t, "init redisson,curator --max-failover 1m"), "GitHub Actions", "curator", "Wrote lockcheck-baseline.json")
}

func TestTimedResultsNameADefaultJobInTheirFirstLines(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, command := range []string{"check redlock --pause 20s", "threshold redlock", "explain redlock --pause 5s", "compare redlock redsync --pause 20s"} {
		for flags, want := range map[string]bool{" --ttl 30s --nodes 1": true, " --ttl 30s --nodes 1 --job-time 15s": false} {
			lines := strings.Split(clitest.Run(t, strings.Fields(command+flags)...).Out, "\n")
			if first := strings.Join(lines[:6], " "); strings.Contains(first, "Give yours with --job-time") != want {
				t.Errorf("%s begins with: %s", command+flags, first)
			}
		}
	}
}

func TestPictureInATerminalEndsWithTheFlagForAFile(t *testing.T) {
	var screen bytes.Buffer
	env := clitest.Env(&screen, &screen)
	env.OutTerminal = true
	cli.Main([]string{"graph", "ttl"}, env)
	requireOrder(t, screen.String(), "</svg>", "-o race.svg")
}

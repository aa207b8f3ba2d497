package startercheck

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/startercheck/edits"
	"lockcheck/model/effort"
)

const model = "mine.murphi"

func TestMurphiStarters(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	table := edits.Load(t)
	for _, s := range table.Starters {
		if s.Name == edits.Go {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			cells := sample(t, table, s)
			unedited := table.Named(t, s.Name, "nothing is edited")
			cache := t.TempDir() // so that the gate's other column is checked once
			t.Chdir(t.TempDir())
			gate := writeGate(t, unedited)

			for _, cell := range cells {
				t.Run(cell.Row.Name, func(t *testing.T) {
					save(t, cell)
					for _, want := range cell.Checks {
						expectOutcome(t, want, cell.Row.Why)
					}
					expectGate(t, gate, cache, cell.Gate)
				})
			}
		})
	}
}

func save(t *testing.T, cell edits.Cell) {
	t.Helper()
	if err := os.WriteFile(model, []byte(cell.Text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// writeGate follows the advice of init --model, and returns the command that runs the gate.
func writeGate(t *testing.T, unedited edits.Cell) []string {
	t.Helper()
	write := []string{"init", "--model", model}
	if name := unedited.Starter.Name; name != "default" {
		write = append(write, "--from", name)
	}
	store := printedCommand(t, clitest.Run(t, write...), "init")
	if flags := unedited.Starter.Words["safe"]; !strings.HasSuffix(strings.Join(store, " "), flags) {
		t.Fatalf("init prints %v, but the table has the flags %s", store, flags)
	}

	save(t, unedited) // init gives the queue a third client, which is too slow for every row
	return printedCommand(t, clitest.Run(t, store...), "compare")
}

// printedCommand returns the arguments of the first line of an output that runs a command.
func printedCommand(t *testing.T, output clitest.Output, command string) []string {
	t.Helper()
	line := regexp.MustCompile(`(?m)^lockcheck (` + command + ` .*)$`).FindStringSubmatch(output.Out)
	if line == nil {
		t.Fatalf("no line runs %s: %+v", command, output)
	}
	return strings.Fields(line[1])
}

// expectOutcome runs a check, and a gate without a baseline that has its flags.
func expectOutcome(t *testing.T, want edits.Check, why string) {
	t.Helper()
	if got := want.Run(t, model); got != want {
		t.Errorf("got %+v, want %+v\n%s", got, want, why)
		return
	}

	// Without --faults, a table also has the faults that are off by default.
	mayDiffer := want.IsSafe() && !strings.Contains(want.Flags, "--faults")
	onlyCheckHasFlag := strings.Contains(want.Flags, "--fair") || strings.Contains(want.Flags, "--deadlock")
	if want.Limit != "" || mayDiffer || onlyCheckHasFlag {
		return
	}
	gate := clitest.Run(t, append([]string{"compare", model, "--expect", "safe"}, strings.Fields(want.Flags)...)...)
	if passes := gate.Exit == cli.ExitOK; passes != want.IsSafe() {
		t.Errorf("compare %s --expect safe disagrees with check: %+v", want.Flags, gate)
	}
}

func expectGate(t *testing.T, gate []string, cache, want string) {
	t.Helper()
	if want == "" {
		return
	}
	var output bytes.Buffer
	env := clitest.Env(&output, &output)
	env.Cache = cache
	exit := cli.Main(gate, env)
	if passes := exit == cli.ExitOK; passes != (want == edits.Passes) || exit == cli.ExitInternal {
		t.Errorf("want a gate that %s, got exit status %d:\n%s", want, exit, &output)
	}
}

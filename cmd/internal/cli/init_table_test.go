package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestJobOfInitLooksAtAThirdClient(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const expectation = "--expect no-data-loss"
	type row struct {
		args    string
		expects bool
		says    string
		gate    cli.Exit
	}
	rows := []row{
		{"ttl,redis --fencing --faults none", true, "misses a race that needs more", cli.ExitOK}, // they have no queue
		{"ttl,zkqueue --faults none --property recoverable", false, "The gate searches 2 clients", cli.ExitOK},
		{"ttl,zkqueue --fencing --faults none", true, "misses a race that needs more", cli.ExitOK}, // it is pretested
		{"ttl,curator --fencing --faults none", true, "also tries a third for curator.", cli.ExitOK},
		{"zkqueue-no-recheck,ttl --faults crash", false, "this run takes --clients 3", cli.ExitOK},
		{"ttl,zkqueue --faults pause", false, "The gate searches 2 clients", cli.ExitOK},
		{"ttl,zkqueue --faults pause --expect unsafe", false, "The gate searches 2 clients", cli.ExitOK},
	}
	for _, c := range rows {
		t.Run(c.args, func(t *testing.T) {
			t.Chdir(t.TempDir())
			got := clitest.Run(t, strings.Fields("init "+c.args)...)
			command := regexp.MustCompile(`(?m)^lockcheck (compare .*--baseline \S+)`).FindStringSubmatch(got.Out)
			if got.Exit != cli.ExitOK || command == nil {
				t.Fatalf("init exits %d:\n%s%s", got.Exit, got.Out, got.Err)
			}
			requireTexts(t, "init", got.Out, c.says)

			inJob := strings.Contains(lineWith(got.Out, "args: "), expectation)
			if strings.Contains(command[1], expectation) != c.expects || inJob != c.expects {
				t.Errorf("the gate is %s:\n%s", command[1], got.Out)
			}
			if gate := clitest.Run(t, append(clitest.Words(t, command[1]), "--quiet")...); gate.Exit != c.gate {
				t.Errorf("the gate exits %d:\n%s%s", gate.Exit, gate.Out, gate.Err)
			}
		})
	}
}

package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestListFindsBugsAndFlagsWithTheirCommands(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for query, want := range map[string]string{"quorum": "check redlock", "GUID": "check zkqueue", "session expired": "check zkqueue", "drift": "--drift"} {
		got := clitest.Run(t, "list", query)
		command := regexp.MustCompile(`(?m)^    lockcheck (.*` + want + `.*)`).FindStringSubmatch(got.Out)
		if command == nil {
			t.Errorf("list %s has no command with %q:\n%s%s", query, want, got.Out, got.Err)
		} else if got := clitest.Run(t, strings.Fields(command[1]+" --quiet --max-states 1")...); got.Exit == cli.ExitUsage {
			t.Errorf("%s: %s", command[1], got.Err)
		}
	}
}

func TestHintsLeadToTheNextStep(t *testing.T) {
	for command, want := range map[string]string{
		"list":                        `^The core locks +ttl, ttl-fencing, redlock, zkqueue`,
		"list xylophone":              `"xylophone"\n.*init --model.*\n.*lockcheck live`,
		"list kleppmann":              `(?s) ttl: .* ttl-fencing: .* redlock: .* redlock-clock-jump: `,
		"list redlok":                 `did you mean redlock\?`,
		"show ttl-fencing":            `init --model short.murphi --from ttl\n`,
		"graph --all --out-dir .":     `graph has no flag --all\b`,
		"check ttl --lock-timeout 5s": `no such flag; see`,
		"check redlock --clock-drift": `did you mean --drift\?`,

		"check ttl-fencing --clients 4 --max-states 9 --brief": `check ttl-fencing --clients 3\n.*lockcheck prove ttl-fencing\n.*--run-dir`,
		// Neither a proof nor a run directory supports a timed check.
		"check ttl-fencing --clients 4 --max-states 9 --pause 1s": `check ttl-fencing --clients 3 --pause 1s\n\nDetails`,
		"check ttl-fencing --faults pause,crash --max-states 9":   `check ttl-fencing --faults pause\nResume`,
	} {
		if got := clitest.Run(t, strings.Fields(command)...); !regexp.MustCompile(want).MatchString(got.Out + got.Err) {
			t.Errorf("%s: want %s in\n%s%s", command, want, got.Out, got.Err)
		}
	}
}

func TestListAnswersCommonQuestions(t *testing.T) {
	const wait = "Redis's WAIT does not cover a failover"
	for query, want := range map[string]string{
		"del":    "Flags\n  --release blind: DEL without comparing\n    lockcheck check ttl --release blind\n",
		"wait":   wait,
		"faults": "`lockcheck faults`",
	} {
		if got := clitest.Run(t, "list", query).Out; !strings.HasPrefix(got, want) {
			t.Errorf("list %s does not begin with %q:\n%s", query, want, got)
		}
	}
	requireOrder(t, lastScreen(onTerminal(t, "list wait")), wait, "--faults failover")
}

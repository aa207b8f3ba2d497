package cli_test

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestLongResultHasEachConditionOfItsJSON(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, flags := range map[string][]string{
		"check k8s --pause 4s":                          {"--shutdown 0s", "--drift 0%", "--travel 0s"},
		"check redisson --pause 15s --outage 6s":        {"--drift 0%", "--travel 0s", "--work 0s"},
		"check zookeeper --max-failover 60s --pause 8s": {"--min-session-timeout 0s", "--max-session-timeout 40s"},
		"threshold k8s":                                 {"--shutdown 0s", "--drift 0%", "--travel 0s"},
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			var result struct {
				Conditions []report.Condition
				Caveats    []report.Caveat
			}
			asJSON := clitest.Run(t, strings.Fields(command+" --format json")...).Out
			if err := json.Unmarshal([]byte(asJSON), &result); err != nil || len(result.Conditions) == 0 {
				t.Fatalf("got %v and the error %v", result, err)
			}
			long := clitest.Run(t, strings.Fields(command)...).Out
			requireTexts(t, "the long result", oneLine(long), flags...)
			requireTexts(t, "the JSON", asJSON, flags...)
			for _, condition := range result.Conditions {
				listsDefaults := strings.Contains(condition.Text, "(--drift)") // the flags above stand for it
				if !listsDefaults && !states(long, condition) {
					t.Errorf("the long result lacks %q:\n%s", condition.Text, long)
				}
			}
		})
	}
}

func TestLongTableHasWhatTheBriefOneShortens(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, texts := range map[string][]string{
		"compare ttl redlock --faults restart,partition": {"appendonly yes and appendfsync always", "which node-redlock does not", "--hold overruns"},
		"compare redis etcd --job-time 20s --pause 8s --max-failover 70s": {
			"renews every lease, the dead holder's too", "the interval at which your application retries", "when the holder dies",
		},
	} {
		long := oneLine(clitest.Run(t, strings.Fields(command)...).Out)
		brief := oneLine(clitest.Run(t, strings.Fields(command+" --brief")...).Out)
		for _, text := range texts {
			if !strings.Contains(long, text) || strings.Contains(brief, text) {
				t.Errorf("%s: want %q only in the long form:\n%s\n%s", command, text, long, brief)
			}
		}
	}
}

func TestOptionOfATakeoverGetsOneLine(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	got := clitest.Run(t, strings.Fields("compare postgres k8s --max-failover 60s --client-connection-check-interval 5s --pause 12s --job-time 4m")...)
	statements, _, _ := strings.Cut(got.Err+got.Out, "See all")
	_, statements, _ = strings.Cut(statements, "\nSettings") // the offer above may change the option
	if n := strings.Count(wordsOf(statements), wordsOf("client connection check interval")); n != 1 || strings.Contains(statements, "no effect") {
		t.Errorf("it is named %d times:\n%s", n, statements)
	}
}

func TestTableInAFileAlsoPrintsItsVerdict(t *testing.T) {
	file := filepath.Join(t.TempDir(), "table.csv")
	for _, c := range []struct {
		args, want string
		exit       cli.Exit
	}{
		{"postgres etcd --faults pause", "FAILED: data can be lost in", cli.ExitUnsafe},
		{"ttl --faults crash", "ttl is SAFE", cli.ExitOK},
		{"ttl --faults pause --expect safe", "FAILED", cli.ExitUnsafe},
		{"ttl --max-failover 10s --format json", "ttl is UNSAFE", cli.ExitUnsafe},
		{"ttl --faults pause --quiet", "", cli.ExitUnsafe},
	} {
		got := clitest.Run(t, append(strings.Fields("compare "+c.args), "-o", file)...)
		if got.Exit != c.exit || got.Out != "" || !strings.Contains(got.Err, c.want) || (got.Err == "") != (c.want == "") {
			t.Errorf("%s: exit status %d, %q and %q", c.args, got.Exit, got.Out, got.Err)
		}
	}
}

func TestMarkdownOfATableHasItsCommand(t *testing.T) {
	const command = "compare ttl ttl-fencing --faults crash --expect any"
	requireTexts(t, "the Markdown", clitest.Run(t, strings.Fields(command+" --format md")...).Out, "Made by `lockcheck "+command+"`")
}

package cli_test

import (
	"bytes"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/model/effort"
)

func TestFlagValuesComplete(t *testing.T) {
	for line, want := range map[string]string{
		"__complete check ttl --format":       "json",
		"__completeNoDesc check ttl --timing": "bounded",
		"__complete threshold ttl --vary":     "max-pause",
		"__complete map ttl --x":              "max-pause",
		"__complete init --from":              scaffold.HeartbeatStarter,

		"__complete check ttl --faults pause --guard":        "reject-lower",
		"__complete check --faults pause ttl --guard":        "reject-lower",
		"__complete check redis --PX 30000 --guard":          "reject-lower",
		"__complete compare ttl etcd --faults pause --guard": "reject-lower",
		"__complete check --guard none":                      "ttl-fencing",
	} {
		if got := clitest.Run(t, append(strings.Fields(line), "")...); !slices.Contains(strings.Fields(got.Out), want) {
			t.Errorf("%s: got %q, want %s among them", line, got.Out, want)
		}
	}
}

// complete returns what the shell offers for the last of args.
func complete(t *testing.T, args ...string) []string {
	t.Helper()
	lines := strings.Fields(clitest.Run(t, append([]string{"__completeNoDesc"}, args...)...).Out)
	return slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, ":") }) // cobra's directive
}

func TestCompletionWorksAfterEveryFlag(t *testing.T) {
	var commands []string
	for _, cmd := range cli.Commands().Commands() {
		if !cmd.DisableFlagParsing { // the flags of live are another program's
			commands = append(commands, cmd.Name())
		}
	}

	for _, command := range effort.FewerRows(t, []string{"check", "list"}, commands) {
		flags := complete(t, command, "cron-lock", "--")
		if len(flags) == 0 {
			t.Errorf("%s: no flag completes", command)
		}
		for _, flag := range flags {
			if flag == "--help" { // cobra completes nothing after it
				continue
			}
			listed := complete(t, command, "cron-lock", flag+"=")
			values := append(listed, "1", "1s", "64MiB", "json=out.json", "text", "safe")
			completes := func(value string) bool {
				return slices.Contains(complete(t, command, "cron-lock", flag+"="+value, "--he"), "--help")
			}
			if !slices.ContainsFunc(values, completes) {
				t.Errorf("%s: nothing completes after %s with any of %q", command, flag, values)
			}
		}
	}
}

// The sweeps call Main thousands of times in one process.
func TestMainRetainsNothing(t *testing.T) {
	out := new(bytes.Buffer)
	retained := weak.Make(out)
	if exit := cli.Main([]string{"check", "ttl", "--faults", "none", "--quiet"}, clitest.Env(out, new(bytes.Buffer))); exit != cli.ExitOK {
		t.Fatalf("exit status %d", exit)
	}
	runtime.GC()
	runtime.GC() // a sync.Pool keeps its items for one collection
	if retained.Value() != nil {
		t.Error("the command's state is still reachable after Main")
	}
}

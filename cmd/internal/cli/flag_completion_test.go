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
)

func TestFlagValuesComplete(t *testing.T) {
	for line, want := range map[string]string{
		"__complete check ttl --format":       "json",
		"__completeNoDesc check ttl --timing": "bounded",
		"__complete threshold ttl --vary":     "max-pause",
		"__complete init --from":              scaffold.HeartbeatStarter,
	} {
		if got := clitest.Run(t, append(strings.Fields(line), "")...); !slices.Contains(strings.Fields(got.Out), want) {
			t.Errorf("%s: got %q, want %s among them", line, got.Out, want)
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

package cli

import (
	"bytes"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"lockcheck/cmd/internal/scaffold"
)

func TestFlagValuesComplete(t *testing.T) {
	for line, want := range map[string]string{
		"__complete check ttl --format":       "json",
		"__completeNoDesc check ttl --timing": "bounded",
		"__complete threshold ttl --vary":     "max-pause",
		"__complete init --from":              scaffold.HeartbeatStarter,
	} {
		if got := run(t, append(strings.Fields(line), "")...); !slices.Contains(strings.Fields(got.out), want) {
			t.Errorf("%s: got %q, want %s among them", line, got.out, want)
		}
	}
}

// The sweeps call Main thousands of times in one process.
func TestMainRetainsNothing(t *testing.T) {
	out := new(bytes.Buffer)
	retained := weak.Make(out)
	if exit := Main([]string{"check", "ttl", "--faults", "none", "--quiet"}, testEnv(out, new(bytes.Buffer))); exit != ExitOK {
		t.Fatalf("exit status %d", exit)
	}
	runtime.GC()
	runtime.GC() // a sync.Pool keeps its items for one collection
	if retained.Value() != nil {
		t.Error("the command's state is still reachable after Main")
	}
}

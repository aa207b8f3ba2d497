package cli_test

import (
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/model/effort"
)

func TestCacheKeepsChecksAndProofsApart(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	cache := t.TempDir()
	run := func(args string) (status int, out string) {
		got, _ := cut{}.run(t, strings.Fields("compare --expect safe --faults none "+args), cache)
		return int(got.Exit), got.Out
	}

	// Each of these passes with two clients.
	for lock, want := range map[string]int{"ttl": 0, "redlock": int(cli.ExitIncomplete), "zkqueue --watch parent": int(cli.ExitUnsafe)} {
		var outputs []string
		for range 2 {
			if status, out := run(lock); status != 0 || strings.Contains(out, "proved") {
				t.Errorf("%s: status %d\n%s", lock, status, out)
			}
			status, out := run(lock + " --clients any")
			if status != want {
				t.Errorf("%s --clients any: status %d, want %d\n%s", lock, status, want, out)
			}
			outputs = append(outputs, out)
		}
		if outputs[0] != outputs[1] {
			t.Errorf("the cache changed\n%s\ninto\n%s", outputs[0], outputs[1])
		}
	}
}

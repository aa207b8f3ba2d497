//go:build ci

package main

import (
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// These tests mostly wait, so they share one slot of -parallel.
func TestLocksWithSeveralKeys(t *testing.T) {
	t.Parallel()
	lock := func(name string) []string { return goProgram(t, "multikey", name) }
	const reap, reaped = "--target redis --faults reap", `^(Progress.*)?PASSED .* \(reap\) at 1 point`
	concurrently(t, 4, map[string]func(*testing.T){
		"an interrupt prints the violation": testInterruptAfterConfirmation,
		"the release trusts a marker": func(t *testing.T) {
			expectOutput(t, reap, lock("marker"), 1,
				`no-wrong-release VIOLATED .* A's key <lock> is deleted on redis \[fault: reap\] .* B has acquired.* A is told to release .* C has acquired.* --replay acquired:reap`)
		},
		"a counter survives": func(t *testing.T) { expectOutput(t, reap, lock("counter"), 0, reaped) },
		"the release fails":  func(t *testing.T) { expectOutput(t, reap, lock("strict"), 0, reaped) },
		"every node loses the key": func(t *testing.T) {
			expectOutput(t, "--target redlock --replay acquired:reap", goProgram(t, "redlock", "-bug", "release-does-not-compare"), 1, `is deleted on all servers`)
		},
		"no rival acquires": func(t *testing.T) {
			expectOutput(t, reap, lock("guarded"), 0, `no rival then acquired.* not reached: acquired:reap`)
		},
		"a trace names each key": func(t *testing.T) {
			expectOutput(t, "--target redis --replay plain", lock("shards"), 1, `SET <lock>:0 [^(]* SET <lock>:1 [^(]* SET <lock>:2 `)
		},
	}, func(t *testing.T, test func(*testing.T)) { test(t) })
}

func testInterruptAfterConfirmation(t *testing.T) {
	file := filepath.Join(t.TempDir(), "result.xml")
	args := slices.Concat([]string{"test", "--target", "redis", "--report", "junit=" + file}, goProgram(t, "multikey", "sleeper"))
	for attempt := 1; ; attempt++ {
		ctx, interrupt := context.WithCancel(t.Context())
		var stdout strings.Builder
		stderr := watchedOutput{onWrite: func(line string) {
			if strings.Contains(line, "Ctrl-C prints its trace") {
				interrupt()
			}
		}}
		status := run(ctx, args, &stdout, &stderr)
		interrupt()
		if status == 3 && !strings.Contains(stdout.String(), "interrupted") && attempt < maxAttempts { // load has ended it
			awaitCalm(t)
			continue
		}

		want := regexp.MustCompile(`(?s)^VIOLATED .*The test was interrupted.*BLPOP.*\[VIOLATION\]`)
		if status != 1 || !want.MatchString(stdout.String()) {
			t.Fatalf("exit status %d:\n%s%s", status, &stderr.text, &stdout)
		}
		if report := readFile(t, file, ""); !strings.Contains(report, `failures="1"`) || !strings.Contains(report, `<error message="the test was interrupted"`) {
			t.Errorf("got the report:\n%s", report)
		}
		return
	}
}

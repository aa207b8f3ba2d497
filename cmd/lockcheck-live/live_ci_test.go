//go:build ci

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockcheck/model/effort"
)

// concurrently runs subtests that mostly sleep, so more of them than -parallel allows.
func concurrently[T any](t *testing.T, limit int, cases map[string]T, test func(*testing.T, T)) {
	var running sync.WaitGroup
	slots := make(chan struct{}, limit)
	for name, c := range cases {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(name, func(t *testing.T) { test(t, c) })
		})
	}
	running.Wait()
}

// runIn runs a program in a directory.
func runIn(dir string, argv ...string) error {
	cmd := exec.Command(argv[0], argv[1:]...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(argv, " "), err, output)
	}
	return nil
}

// fixture returns a function that fills a temporary directory on its first call, and
// returns it. The script runs in the package's directory and writes to $OUT.
func fixture(name, script string) func(*testing.T) string {
	prepare := sync.OnceValues(func() (string, error) {
		dir := filepath.Join(filepath.Dir(program), name)
		if err := os.Mkdir(dir, 0o755); err != nil {
			return "", err
		}
		return dir, runIn(".", "env", "OUT="+dir, "sh", "-ec", script)
	})
	return func(t *testing.T) string {
		t.Helper()
		dir, err := prepare()
		noError(t, err)
		return dir
	}
}

var goPrograms = fixture("go", `go build -o "$OUT" . ./testdata/planted ./testdata/redlock ./testdata/advisory ./testdata/expiring ./testdata/confirming ./testdata/reentrant ./testdata/multikey ./testdata/gateway ./testdata/blob ./examples/go/...`)

// liveTest is a run of lockcheck-live test, and the properties that it must report as violated.
type liveTest struct {
	flags           string
	lease           time.Duration // 0 is one second
	omitsLease      bool          // in every attempt; at the level exhaustive, the first attempt omits one second too
	command         []string
	want, tolerated []string
}

// maxAttempts bounds the repetitions of a test that load has left without a result.
const maxAttempts = 4

// check returns the test's output. A wrong PASSED or a false alarm fails at once, whatever
// the load. Load may leave a property undecided, or show a violation in a schedule that a faster
// run survives. Both are tried again with a longer lease.
func (test liveTest) check(t *testing.T) string {
	t.Helper()
	file, lease := filepath.Join(t.TempDir(), "result.json"), cmp.Or(test.lease, time.Second)
	for attempt := 1; ; attempt++ {
		var output strings.Builder
		args := []string{"test", "--report", "json=" + file, "--timeout", longWait.String()}
		if !test.omitsLease && (!effort.Includes(t, effort.Exhaustive) || lease != time.Second) {
			args = append(args, "--lease", lease.String())
		}
		status := run(t.Context(), slices.Concat(args, strings.Fields(test.flags), test.command), &output, &output)
		if status == 0 && len(test.want) > 0 {
			t.Fatalf("want violations of %v:\n%s", test.want, &output)
		}
		var replays map[string]string
		if status != 2 {
			replays = test.violations(t, file, output.String())
		}
		problem := fmt.Errorf("exit status %d, want violations of %v:\n%s", status, test.want, &output)
		if status < 2 && len(replays) == len(test.want) {
			t.Logf("attempt %d: %s", attempt, regexp.MustCompile(`(?m)^[A-Z]+  \d.*`).FindString(output.String()))
			busy := overloaded()
			problem = runReplays(t, replays)
			if problem == nil {
				return output.String()
			}
			if !busy {
				t.Fatal(problem)
			}
		}
		if attempt == maxAttempts {
			t.Fatalf("in attempt %d: %v", attempt, problem)
		}
		t.Logf("trying again after: %v", problem)
		awaitCalm(t)
		lease *= 2
	}
}

// violations returns the Replay command of each wanted property that a result reports as violated.
func (test liveTest) violations(t *testing.T, file, output string) map[string]string {
	t.Helper()
	var result struct {
		Properties []struct {
			Name, Status string
			Violation    struct{ Replay string }
		}
	}
	noError(t, json.Unmarshal([]byte(readFile(t, file, "")), &result))
	replays := map[string]string{}
	for _, p := range result.Properties {
		switch {
		case p.Status != "violated":
		case slices.Contains(test.want, p.Name):
			replays[p.Name] = p.Violation.Replay
		case !slices.Contains(test.tolerated, p.Name):
			t.Fatalf("false alarm:\n%s", output)
		}
	}
	return replays
}

// runReplays runs printed commands as a user would, at the level exhaustive.
func runReplays(t *testing.T, replays map[string]string) error {
	t.Helper()

	// The other Go programs must stay off the path, or the example named etcd would hide the server.
	bin := t.TempDir()
	noError(t, os.Symlink(filepath.Join(goPrograms(t), "lockcheck-live"), filepath.Join(bin, "lockcheck-live")))

	for property, line := range replays {
		for attempt := 1; effort.Includes(t, effort.Exhaustive); attempt++ {
			cmd := exec.Command("sh", "-c", line)
			cmd.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"))
			output, _ := cmd.CombinedOutput()
			if regexp.MustCompile(property + ` +VIOLATED`).Match(output) {
				break
			}
			if cmd.ProcessState.ExitCode() != 3 || attempt == maxAttempts {
				return fmt.Errorf("%s does not reproduce the violation of %s:\n%s", line, property, output)
			}
			awaitCalm(t)
		}
	}
	return nil
}

// awaitCalm gives an overloaded machine a minute to recover, before a test is tried again.
func awaitCalm(t *testing.T) {
	for i := 0; i < 12 && overloaded() && t.Context().Err() == nil; i++ {
		time.Sleep(5 * time.Second)
	}
}

func overloaded() bool {
	var load float64
	text, _ := os.ReadFile("/proc/loadavg")
	_, _ = fmt.Sscan(string(text), &load)
	return load > 2*float64(runtime.NumCPU())
}

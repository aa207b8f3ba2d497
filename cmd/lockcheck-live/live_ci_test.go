//go:build ci

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// exhaustive is set by the build tag of that name.
var exhaustive bool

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

var goPrograms = fixture("go", `go build -o "$OUT" . ./testdata/planted ./examples/go/etcd`)

// expectViolations runs lockcheck-live test and compares the violated properties with want.
// A violation that is not in want or tolerated fails at once. Load may hide one or leave
// the test INCOMPLETE, so those outcomes get more attempts.
func expectViolations(t *testing.T, args []string, want, tolerated []string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "result.json")
	for attempt := 1; ; attempt++ {
		var output strings.Builder
		status := run(t.Context(), slices.Concat([]string{"test", "--report", "json=" + file}, args), &output, &output)
		var result struct {
			Properties []struct{ Name, Status string }
		}
		if status != 2 {
			noError(t, json.Unmarshal([]byte(readFile(t, file, "")), &result))
		}
		missing := slices.Clone(want)
		for _, p := range result.Properties {
			if p.Status != "violated" {
				continue
			}
			if missing = slices.DeleteFunc(missing, func(name string) bool { return name == p.Name }); !slices.Contains(slices.Concat(want, tolerated), p.Name) {
				t.Fatalf("false alarm:\n%s", &output)
			}
		}
		headline, _, _ := strings.Cut(output.String(), "\n")
		switch {
		case len(missing) == 0 && status == min(len(want), 1):
			t.Logf("attempt %d: %s", attempt, headline)
			return
		case attempt < 2:
			t.Logf("trying again after:\n%s", &output)
		case overloaded():
			t.Skipf("the machine is overloaded:\n%s", &output)
		default:
			t.Fatalf("exit status %d, want violations of %v:\n%s", status, want, &output)
		}
	}
}

func overloaded() bool {
	var load float64
	text, _ := os.ReadFile("/proc/loadavg")
	_, _ = fmt.Sscan(string(text), &load)
	return load > 2*float64(runtime.NumCPU())
}

//go:build ci

package grammar

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/request"
)

// TestRumurAgrees compares verdicts and, since Rumur stops at a violation, the numbers
// of states and transitions of the safe models.
func TestRumurAgrees(t *testing.T) {
	dir := t.TempDir()
	run := func(command string) (string, error) {
		args := strings.Fields(command)
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	compile := "cc -std=c11 -O0 -w -o m m.c -lpthread -latomic"
	if runtime.GOARCH == "amd64" {
		compile += " -mcx16"
	}
	eachSeed(t, 20, "safe", func(seed uint64) string {
		text := strings.ReplaceAll(Model(seed, Options{Portable: true}), "--!", "--")
		_, res := check(t, text, request.Request{NoSymmetry: true, Limits: request.Limits{MaxStates: 5000, First: true}})
		if res == nil || res.Verdict == checker.Incomplete {
			return "invalid or too large"
		}
		if err := os.WriteFile(filepath.Join(dir, "m.m"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, command := range []string{"rumur --symmetry-reduction off --deadlock-detection off --threads 1 --colour off -o m.c m.m", compile} {
			if out, err := run(command); err != nil {
				t.Logf("seed %d: %v: %.300s", seed, err, out)
				return "rejected by Rumur"
			}
		}
		want := "error(s) found"
		if res.Verdict == checker.Safe {
			want = fmt.Sprintf("\t%d states, %d rules fired", res.States, res.Transitions)
		}
		if out, err := run("./m"); (err == nil) != (res.Verdict == checker.Safe) || !strings.Contains(out, want) {
			t.Errorf("seed %d: want %q, got\n%s\n%s", seed, want, out, text)
		}
		return res.Verdict.String()
	})
}

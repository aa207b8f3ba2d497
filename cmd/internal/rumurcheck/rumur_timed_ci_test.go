//go:build ci

package rumurcheck

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

// Rumur has no clocks, and without them these models fail within a few steps. So the test makes
// their invariants true, and compares the number of all their untimed states.
func TestRumurAgreesOnLoopsAndStarters(t *testing.T) {
	invariant := regexp.MustCompile(`(?m)^invariant "[^"]+"`)
	withObserver := map[string]string{"starter.murphi": specs.Starter, "heartbeat.murphi": specs.HeartbeatStarter}
	fewerFaults := map[string]string{"starter.murphi": "pause=1,delay=1", "heartbeat.murphi": "pause=1,crash=1"}
	for _, folder := range []string{"loop", "starter"} {
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS("../../../specs/"+folder)); err != nil {
			t.Fatal(err)
		}
		models, _ := filepath.Glob(filepath.Join(dir, "*.murphi"))
		parts, _ := filepath.Glob(filepath.Join(dir, "part", "*.murphi"))
		if len(models) == 0 {
			t.Fatalf("specs/%s has no models", folder)
		}
		for _, file := range append(parts, models...) {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			text := cmp.Or(withObserver[filepath.Base(file)], string(source))
			text = invariant.ReplaceAllString(text, "$0 true |")
			text = strings.ReplaceAll(text, "TIMEOUT", "TIME_LIMIT") // --timeout is a flag of check
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		for _, file := range models {
			t.Run(filepath.Base(file), func(t *testing.T) {
				t.Parallel()
				args := []string{file, "--timing", "any", "--faults", "all"}
				sample, isLarge := fewerFaults[filepath.Base(file)]
				if isLarge && !effort.Includes(t, effort.Exhaustive) {
					args[len(args)-1] = sample
				}
				exported := Export(t, append(args, "--without", "covers"))
				ours, theirs := checkPlainly(t, args), Run(t, exported)
				if strings.Contains(exported, "calm: boolean") { // liveness: before and after the last fault
					ours.States *= 2
				}
				if ours.Violated || ours != theirs {
					t.Errorf("lockcheck: %+v, Rumur: %+v", ours, theirs)
				}
			})
		}
	}
}

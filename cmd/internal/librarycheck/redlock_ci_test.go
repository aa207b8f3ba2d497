//go:build ci

package librarycheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/cmd/internal/rumurcheck"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// Rumur has no ranks, so it covers only the first grants: enough for each violation here.
func TestRumurConfirmsRedlockSchemes(t *testing.T) {
	for _, s := range redlockSchemes {
		if s.name != "version" && !effort.Includes(t, effort.Exhaustive) {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			library, dir := specs.Files(), t.TempDir()
			if s.replace != "" {
				library = replaced(t, s.replace, s.with)
			}
			if err := os.CopyFS(dir, library); err != nil {
				t.Fatal(err)
			}
			for property, want := range s.violates() {
				row := specs.Expect{Faults: s.faults, Params: s.params(), Properties: []string{property}}
				model := rumurcheck.Export(t, append(arguments(specs.Entry{Name: filepath.Join(dir, "redlock.murphi")}, row), "--without", "covers"))
				top := "TOP: 3;"
				if s.token == "written-back" { // the history numbers its grants twice
					top = "TOP: 6;"
				}
				if got := rumurcheck.Run(t, strings.Replace(model, "TOP: 7;", top, 1)); got.Violated != want {
					t.Errorf("%s: Rumur says violated = %v after %d states", property, got.Violated, got.States)
				}
			}
		})
	}
}

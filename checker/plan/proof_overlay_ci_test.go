//go:build ci

package plan_test

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// The command export cannot write a restated model, so the CLI's comparisons with Rumur miss these.
func TestRumurAgreesOnOverlays(t *testing.T) {
	const suffix = "-unbounded.murphi"
	overlays, err := fs.Glob(specs.Files(), "proof/*"+suffix)
	if len(overlays) == 0 {
		t.Fatal("no overlays:", err)
	}
	for _, overlay := range overlays {
		name := strings.TrimSuffix(path.Base(overlay), suffix)
		req := request.Request{Faults: "crash=1", Params: map[string]string{"nodes": "3"}, Properties: []string{"no-stale-write", "grant-exclusion"}}
		if name != "redlock" {
			name += "-fencing"
			req = request.Request{Faults: "reap=1", Properties: []string{"no-stale-write", "fifo", "no-herd"}}
		}
		t.Run(name, func(t *testing.T) {
			if name == "zkqueue-fencing" { // it takes as long as the others together
				effort.SkipBelow(t, effort.Exhaustive)
			}
			t.Parallel()
			p := proofPlan(t, name, req)
			if got := plan.OverlayOf(p); got != overlay {
				t.Fatalf("the overlay is %q, want %q", got, overlay)
			}
			p.Request.Prove, p.Request.NoSymmetry, p.Request.NoRanks = false, true, true
			q := plantest.Must(plan.WithProofClients(p, 2, true))
			if err := q.Compile(); err != nil {
				t.Fatal(err)
			}
			ours, err := engine.Check(t.Context(), q.System, q.EngineOptions(request.Limits{Workers: 1}))
			if err != nil || ours.Verdict == checker.Unsafe {
				t.Fatalf("lockcheck: %+v, error %v", ours, err)
			}
			model := murphi.Export(q.Model, murphi.ExportOptions{Properties: q.Properties, WithoutCovers: true})
			theirs := passRumur(t, strings.ReplaceAll(model, "number of clients", "CLIENTS")) // WithClients hides the constant
			if want := fmt.Sprintf("\t%d states,", ours.States); !strings.Contains(theirs, want) {
				t.Errorf("want %q, got\n%s", want, theirs)
			}
		})
	}
}

// passRumur requires Rumur to find no violation in a model, and returns its output.
func passRumur(t *testing.T, model string) string {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "m.m"), []byte(model), 0o600); err != nil {
		t.Fatal(err)
	}
	compile := "cc -std=c11 -O1 -w -o m m.c -lpthread -latomic"
	if runtime.GOARCH == "amd64" {
		compile += " -mcx16"
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", "rumur --symmetry-reduction off --deadlock-detection off --threads 1 --colour off -o m.c m.m && "+compile+" && ./m")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("Rumur: %v\n%s", err, out)
	}
	return string(out)
}

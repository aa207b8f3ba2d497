//go:build ci

package plan_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify"
)

func TestFairAgreesWithSpin(t *testing.T) {
	for name, sizes := range map[string][]int{"ttl": {1, 2}, "row-lease": {1, 2}, "zkqueue": {2, 3}} {
		for _, clients := range sizes {
			t.Run(fmt.Sprint(name, "/", clients), func(t *testing.T) {
				dir := t.TempDir()
				if err := os.CopyFS(dir, os.DirFS("testdata/fair")); err != nil {
					t.Fatal(err)
				}
				run := func(program string, args ...string) string {
					cmd := exec.Command(program, args...)
					cmd.Dir = dir
					out, err := cmd.CombinedOutput()
					if err != nil {
						t.Fatalf("%s: %v\n%s", program, err, out)
					}
					return string(out)
				}
				starves := func(flags ...string) bool {
					out := run(filepath.Join(dir, "pan"), append(flags, "-a", "-w20", "-m100000")...)
					cycle := strings.Contains(out, "acceptance cycle (at depth")
					if !cycle && (!strings.Contains(out, "errors: 0") || strings.Contains(out, "too small")) {
						t.Fatalf("Spin did not finish:\n%s", out)
					}
					return cycle
				}
				run("spin", "-a", fmt.Sprint("-DN=", clients), name+".pml")
				run("gcc", "-w", "-DNOREDUCE", "-DNFAIR=12", "-o", "pan", "pan.c")
				if clients > 1 && !starves() {
					t.Error("no client starves even without fairness")
				}
				r, err := verify.Check(t.Context(), name, verify.Fair(), verify.Faults("none"),
					verify.Param("clients", clients), verify.Properties("starvation-freedom"))
				if err != nil {
					t.Fatal(err)
				}
				want := checker.Safe
				if starves("-f") {
					want = checker.Unsafe
				}
				if r.Result.Verdict != want {
					t.Errorf("%v, but Spin says %v", r.Result.Verdict, want)
				}
			})
		}
	}
}

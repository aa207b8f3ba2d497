// Package rumurcheck compares lockcheck with Rumur, an independent Murphi checker. Its tests need
// the build tag ci, and the programs rumur and gcc.
package rumurcheck

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// Outcome is what both checkers say.
type Outcome struct {
	Violated bool
	Steps    int // of the shortest trace to a violated invariant; 0 if none is: Rumur's traces for liveness are not shortest
	States   int
}

// Export returns the plain Murphi that `lockcheck export` writes for some arguments.
func Export(t *testing.T, args []string) string {
	var out, messages bytes.Buffer
	if status := cli.Main(append([]string{"export"}, args...), clitest.Env(&out, &messages)); status != cli.ExitOK {
		t.Fatalf("export: status %d: %s", status, &messages)
	}
	return out.String()
}

var (
	rumurStates = regexp.MustCompile(`(?m)^\s*(\d+) states, \d+ rules fired`)
	rumurStep   = regexp.MustCompile(`(?m)^Rule ".*fired\.$`)
)

// Run decides a model with Rumur on one thread, so that its traces are
// shortest.
func Run(t *testing.T, model string) Outcome {
	dir := t.TempDir()
	file := filepath.Join(dir, "model.m")
	if err := os.WriteFile(file, []byte(model), 0o644); err != nil {
		t.Fatal(err)
	}
	command(t, dir, "rumur", "--threads", "1", "--symmetry-reduction", "off", "--deadlock-detection", "off", "-o", "model.c", "model.m")
	command(t, dir, "gcc", "-std=c11", "-O1", "-w", "-mcx16", "-o", "model", "model.c", "-lpthread")
	out, err := exec.Command(filepath.Join(dir, "model")).CombinedOutput()
	text := string(out)
	m := rumurStates.FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("Rumur's checker: %v:\n%s", err, text)
	}
	p := Outcome{Violated: err != nil, Steps: len(rumurStep.FindAllString(text, -1))}
	p.States, _ = strconv.Atoi(m[1])
	return p
}

func command(t *testing.T, dir, name string, args ...string) {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", name, err, out)
	}
}

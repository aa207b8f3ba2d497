//go:build ci

package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// TestRumurAgrees exports checks as plain Murphi, has Rumur decide them, and
// compares: verdict, number of states where nothing is violated, and length of
// the shortest trace. Covers and symmetry are left out on both sides, deadlock
// is off, and tokens end at the same TOP: what Rumur confirms holds for at
// most TOP tokens. Liveness is confirmed too, through the variable calm of the
// export.
func TestRumurAgrees(t *testing.T) {
	for _, line := range effort.Sample(t, rumurChecks, func(line string) string { return line }, rumurCoreChecks...) {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			agreeWithRumur(t, line)
		})
	}
}

// rumurCoreChecks always run. They cover the specs that rumurProductChecks does not.
var rumurCoreChecks = []string{
	"lease --clients 3 --rounds 1",
	"ttl --faults pause",
	"ttl-fencing --faults pause=1",
	"etcd --faults none",
	"zkqueue --faults reap=1",
	"chubby --faults none",
	"redlock --nodes 3 --faults clock-jump=1",
	textbookFile("ttl") + " --guard reject-lower",
	textbookFile("redlock") + " --faults crash",
	textbookFile("zkqueue") + " --faults partition",
}

// The tag ci runs a sample of the other rumurChecks; exhaustive runs all, and adds variants.
var rumurChecks = append([]string{
	"ttl-fencing --writes 2 --faults duplicate=1 --property no-reverted-write",
	"ttl-fencing --writes 2 --faults duplicate=1 --property no-reverted-write --guard token-sequence",
	"redlock --nodes 3 --writes 2 --faults duplicate=1 --property no-reverted-write",
	textbookFile("ttl"),
	textbookFile("ttl") + " --guard reject-lower --faults failover",
	textbookFile("ttl") + " --expiry separate --faults crash",
	textbookFile("redlock") + " --faults clock-jump",
	textbookFile("zkqueue") + " --guard reject-lower --faults pause=2",
}, rumurCoreChecks...)

// agreeWithRumur compares both checkers on one command line.
func agreeWithRumur(t *testing.T, line string) {
	args := strings.Fields(line)
	model := export(t, append(args, "--without", "covers"))
	theirs := runRumur(t, model)
	ours := checkPlainly(t, args)
	if ours.violated != theirs.violated || ours.steps != 0 && ours.steps != theirs.steps {
		t.Errorf("lockcheck: violated %v in %d steps, Rumur: %v in %d", ours.violated, ours.steps, theirs.violated, theirs.steps)
	}
	// A protocol's liveness doubles them: before and after the last fault.
	if strings.Contains(model, "calm: boolean") {
		ours.states *= 2
	}
	if !ours.violated && ours.states != theirs.states {
		t.Errorf("lockcheck: %d states, Rumur: %d", ours.states, theirs.states)
	}
}

// plainly is what both checkers say.
type plainly struct {
	violated bool
	steps    int // of the shortest trace to a violated invariant; 0 if none is: Rumur's traces for liveness are not shortest
	states   int
}

func export(t *testing.T, args []string) string {
	var out, messages bytes.Buffer
	if status := Main(append([]string{"export"}, args...), testEnv(&out, &messages)); status != ExitOK {
		t.Fatalf("export: status %d: %s", status, &messages)
	}
	return out.String()
}

// checkPlainly checks without reductions.
func checkPlainly(t *testing.T, args []string) plainly {
	var out, messages bytes.Buffer
	Main(append([]string{"check", "--symmetry", "off", "--ranks", "off", "--format", "json"}, args...), testEnv(&out, &messages))
	var r struct {
		States     int
		Properties []struct {
			Kind, Verdict string
			Depth         int
		}
	}
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		t.Fatalf("%v: %s", err, &messages)
	}
	p := plainly{states: r.States}
	for _, q := range r.Properties {
		if q.Verdict != "violated" {
			continue
		}
		p.violated = true
		if q.Kind != "liveness" && (p.steps == 0 || q.Depth < p.steps) {
			p.steps = q.Depth
		}
	}
	return p
}

var (
	rumurStates = regexp.MustCompile(`(?m)^\s*(\d+) states, \d+ rules fired`)
	rumurStep   = regexp.MustCompile(`(?m)^Rule ".*fired\.$`)
)

// runRumur decides a model with Rumur on one thread, so that its traces are
// shortest.
func runRumur(t *testing.T, model string) plainly {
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
	p := plainly{violated: err != nil, steps: len(rumurStep.FindAllString(text, -1))}
	p.states, _ = strconv.Atoi(m[1])
	return p
}

func command(t *testing.T, dir, name string, args ...string) {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", name, err, out)
	}
}

//go:build ci

package rumurcheck

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// TestRumurAgrees exports checks as plain Murphi, has Rumur decide them, and
// compares: verdict, number of states where nothing is violated, and length of
// the shortest trace. Covers and symmetry are left out on both sides, deadlock
// is off, and tokens end at the same TOP: what Rumur confirms holds for at
// most TOP tokens. Liveness is confirmed too, through the variable calm of the
// Export.
func TestRumurAgrees(t *testing.T) {
	for _, line := range effort.LargeRows(t, rumurCoreChecks, slices.Concat(rumurCoreChecks, rumurChecks, rumurVariants)) {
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
	clitest.TextbookFile("ttl") + " --guard reject-lower",
	clitest.TextbookFile("redlock") + " --faults crash",
	clitest.TextbookFile("zkqueue") + " --faults partition",
	clitest.StarterFiles[0] + " --fencing --workload rmw --reads fenced --faults pause=1",
	clitest.HeartbeatFile + " --fencing",
}

var rumurChecks = []string{
	"ttl-fencing --writes 2 --faults duplicate=1 --property no-reverted-write",
	"ttl-fencing --writes 2 --faults duplicate=1 --property no-reverted-write --guard token-sequence",
	"redlock --nodes 3 --writes 2 --faults duplicate=1 --property no-reverted-write",
	clitest.StarterFiles[0],
	clitest.StarterFiles[0] + " --fencing --faults delay=1,crash=1",
	clitest.StarterFiles[0] + " --fencing --workload rmw --faults pause",
	clitest.HeartbeatFile,
	clitest.StarterFiles[0] + " --fencing --workload rmw --faults delay",
	clitest.TextbookFile("ttl"),
	clitest.TextbookFile("ttl") + " --guard reject-lower --faults failover",
	clitest.TextbookFile("ttl") + " --expiry separate --faults crash",
	clitest.TextbookFile("redlock") + " --faults clock-jump",
	clitest.TextbookFile("zkqueue") + " --guard reject-lower --faults pause=2",
}

// agreeWithRumur compares both checkers on one command line.
func agreeWithRumur(t *testing.T, line string) {
	args := strings.Fields(line)
	model := Export(t, append(args, "--without", "covers"))
	theirs := Run(t, model)
	ours := checkPlainly(t, args)
	if ours.Violated != theirs.Violated || ours.Steps != 0 && ours.Steps != theirs.Steps {
		t.Errorf("lockcheck: violated %v in %d steps, Rumur: %v in %d", ours.Violated, ours.Steps, theirs.Violated, theirs.Steps)
	}
	// A protocol's liveness doubles them: before and after the last fault.
	if strings.Contains(model, "calm: boolean") {
		ours.States *= 2
	}
	if !ours.Violated && ours.States != theirs.States {
		t.Errorf("lockcheck: %d states, Rumur: %d", ours.States, theirs.States)
	}
}

// checkPlainly checks without reductions.
func checkPlainly(t *testing.T, args []string) Outcome {
	output := clitest.RunForVerdict(t, append([]string{"check", "--symmetry", "off", "--ranks", "off", "--format", "json"}, args...)...)
	var r struct {
		States     int
		Properties []struct {
			Kind, Verdict string
			Depth         int
		}
	}
	if err := json.Unmarshal([]byte(output.Out), &r); err != nil {
		t.Fatalf("%v: %s", err, output.Err)
	}
	p := Outcome{States: r.States}
	for _, q := range r.Properties {
		if q.Verdict != "violated" {
			continue
		}
		p.Violated = true
		if q.Kind != "liveness" && (p.Steps == 0 || q.Depth < p.Steps) {
			p.Steps = q.Depth
		}
	}
	return p
}

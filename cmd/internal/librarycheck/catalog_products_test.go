package librarycheck

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// TestProductVerdicts checks the verdict that `list` prints for each product.
func TestProductVerdicts(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	verdict := func(e specs.Entry) string { return e.Verdict }
	for _, e := range effort.SampleRows(t, 4, entries, verdict) {
		if e.Base == "" || !due(0) {
			continue
		}
		args := []string{e.Name, "--first"}
		if e.Spec == "redlock.murphi" && !effort.Includes(t, effort.Exhaustive) {
			args = append(args, "--nodes", "3")
		}
		if v := clitest.Check(t, args...); v.Verdict != e.Verdict {
			t.Errorf("%s is %s, want %s", e.Name, v.Verdict, e.Verdict)
		}
	}
}

// TestProductDefaults checks the pause that each product tolerates: its lease
// less its renewal interval, or for Redlock less the time to acquire and work.
func TestProductDefaults(t *testing.T) {
	type row struct{ args, safe, unsafe string }
	rows := []row{
		{"redisson", "19.899s", "19.9s"},
		{"bullmq", "14.999s", "15s"},
		{"bullmq --ttl 60s", "29.999s", "30s"},
		{"redis-semaphore", "1.999s", "2s"},
		{"consul-go --lease 60s --health-check off", "29.999s", "30s"},
		{"etcdctl", "6.166s", "6.167s"},
		{"kazoo", "6.666s", "6.667s"},
		{"redsync --nodes 3 --job-time 4s", "3.599s", "3.6s"},
		{"ttl --ttl 10s --work 500ms", "9.499s", "9.5s"},
		{"etcd --ttl 10s --renew 3s --travel 1s", "4.999s", "5s"},
	}
	for _, c := range effort.NamedRows(t, rows, func(c row) string { return c.args }, "redisson", "kazoo") {
		if !due(0) {
			continue
		}
		for want, pause := range map[cli.Exit]string{cli.ExitOK: c.safe, cli.ExitUnsafe: c.unsafe} {
			args := c.args + " --timing bounded --faults pause=1 --first --quiet --max-pause " + pause
			var out, messages bytes.Buffer
			if got := cli.Main(strings.Fields("check "+args), clitest.Env(&out, &messages)); got != want {
				t.Errorf("%s: exit status %d, want %d %s", args, got, want, &messages)
			}
		}
	}
}

// TestShedLockDeletesBlindly also shows that a flag overrides a product's value.
func TestShedLockDeletesBlindly(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	args := strings.Fields("shedlock-redis --guard reject-lower --faults pause=1")
	if v := clitest.Check(t, args...); !slices.Contains(v.Violated(), "no-wrong-release") {
		t.Errorf("without safeUpdate: violated %q", v.Violated())
	}
	if v := clitest.Check(t, append(args, "--release", "compare")...); v.Verdict != "safe" {
		t.Errorf("with safeUpdate: %s", v.Verdict)
	}
}

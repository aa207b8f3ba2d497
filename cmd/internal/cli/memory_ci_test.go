//go:build linux

package cli_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/model/effort"
)

// TestPeakMemoryFollowsTheLimit: at most 64 MiB lie beyond --memory, for
// searches that take more than that without a limit.
func TestPeakMemoryFollowsTheLimit(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const limit, beyond = 16, 64 // MiB
	reference := "--symmetry off --ranks off"
	for shape, args := range map[string]string{
		"narrow: 3,002 levels":   "lease --clients 1 --rounds 1000 " + reference,
		"wide: 2.3 M in a level": "lease --clients 4 --rounds 3 " + reference,
		"four words a state":     "ttl-fencing --clients 4",
	} {
		t.Run(shape, func(t *testing.T) {
			if strings.HasPrefix(args, "lease") {
				effort.SkipBelow(t, effort.Exhaustive)
			}
			_, peak := peakOf(t, append([]string{"check", "--quiet", "--memory", "16MiB"}, strings.Fields(args)...)...)
			if peak > limit+beyond {
				t.Errorf("%d MiB, with --memory %dMiB", peak, limit)
			} else {
				t.Logf("%d MiB", peak)
			}
		})
	}
}

// TestPeakMemoryOfSuites: checks at once share one limit. Many checks, of which every
// fifth takes more than all of it, print the same bytes whether one is made at a
// time or eight are, and stay below the limit with what is beyond it for a check,
// and room for their results and runs, which are all there at the end.
func TestPeakMemoryOfSuites(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const limit, beyond, results = 16, 64, 32 // MiB
	var b strings.Builder
	b.WriteString("version: 1\ndefaults: {protocol: lease, symmetry: off, ranks: off}\nchecks:\n")
	checks := effort.Size(25, 25, 25, 200)
	for i := range checks {
		if i%5 == 0 {
			fmt.Fprintf(&b, "- {name: large %d, params: {clients: 3, rounds: 3}, limits: {states: %d}, expect: safe}\n", i, 300000+i)
			continue
		}
		protocol := []string{"", "ttl-fencing", "chubby", "zkqueue", "etcd"}[i%5]
		fmt.Fprintf(&b, "- {name: small %d, protocol: %s, faults: [pause, crash], limits: {states: %d}, symmetry: on, ranks: on, expect: any}\n", i, protocol, 2000+i)
	}
	file := filepath.Join(t.TempDir(), "many.yaml")
	if err := os.WriteFile(file, []byte(b.String()), 0o666); err != nil {
		t.Fatal(err)
	}
	var first string
	for _, workers := range []string{"1", "8"} {
		text, peak := peakOf(t, "compare", file, "--quiet", "--format", "json", "--memory", "16MiB", "--workers", workers)
		if t.Logf("%s workers: %d MiB", workers, peak); peak > limit+beyond+results {
			t.Errorf("%s workers: %d MiB, with --memory %dMiB", workers, peak, limit)
		}
		if first == "" {
			first = text
		}
		if text != first || strings.Count(text, `"verdict": "safe"`) < checks/5 {
			t.Errorf("%s workers: other bytes, or not those of %d checks", workers, checks)
		}
	}
}

// peakOf runs the program, and returns what it writes and the most memory, in MiB,
// that it had.
func peakOf(t *testing.T, args ...string) (stdout string, peak int) {
	t.Helper()
	cmd := exec.Command(os.Args[0], args...)
	file := filepath.Join(t.TempDir(), "status")
	cmd.Env = append(os.Environ(), statusFile+"="+file)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	text, err := cmd.Output()
	hasOneClient := strings.Contains(strings.Join(args, " "), "--clients 1 ") && cmd.ProcessState.ExitCode() == int(cli.ExitIncomplete)
	if err != nil && !hasOneClient {
		t.Fatalf("%v: %s", err, &stderr)
	}
	status, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	// Not its usage: that begins with the peak of this process.
	kibibytes := func(field string) (n int) {
		_, line, _ := strings.Cut(string(status), field+":")
		if _, err := fmt.Sscan(line, &n); err != nil || n < 1024 {
			t.Fatalf("%s is %d KiB, %v: %s", field, n, err, status)
		}
		return n
	}
	// Linux maps more of an executable while its pages are cached, so the code counts with a fixed size.
	const code = 20 // MiB
	return string(text), (kibibytes("VmHWM")-kibibytes("RssFile"))>>10 + code
}

// underUlimit returns a command that runs lockcheck with little address space. Below
// about 1,400,000 KiB the Go runtime itself sometimes cannot start.
func underUlimit(t *testing.T, args string) *exec.Cmd {
	t.Helper()
	cmd := exec.Command("sh", "-c", `ulimit -v 1600000 && exec "$0" `+args, os.Args[0])
	// Each thread reserves a stack, so the outcome would depend on the number of cores.
	cmd.Env = append(os.Environ(), "GOMAXPROCS=2", statusFile+"="+filepath.Join(t.TempDir(), "status"))
	return cmd
}

// A timed search cannot continue on disk, so it ends at the default limit.
func TestDefaultMemoryRespectsUlimit(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	cmd := underUlimit(t, "check ttl-fencing --clients 5 --timing bounded --faults pause,crash,delay,loss")
	if text, _ := cmd.CombinedOutput(); !regexp.MustCompile(`limit on memory was reached\s+\(\d+MiB\)`).Match(text) {
		t.Errorf("exit status %d: %.2000s", cmd.ProcessState.ExitCode(), text)
	}
}

// With a malloc arena per thread only some starts fail, because the threads race the
// Go heap for address space.
func TestStartsReliablyUnderUlimit(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for start := range 200 {
		if text, err := underUlimit(t, "version").CombinedOutput(); err != nil {
			t.Fatalf("start %d: %v: %.200s", start+1, err, text)
		}
	}
}

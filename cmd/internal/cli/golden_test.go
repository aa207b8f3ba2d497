package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// TestGolden compares whole results of library protocols with testdata/golden.
func TestGolden(t *testing.T) {
	for _, c := range []struct{ file, command string }{
		{"ttl-fencing.txt", "check ttl-fencing"},
		{"ttl-incomplete.txt", "check ttl --max-states 100"},
		{"lease.txt", "check lease"},
		{"lease.json", "check lease --format json"},
		{"lease-unguarded.txt", "check lease --rounds 1 --guard none"},
		{"lease-unguarded-full.txt", "check lease --rounds 1 --guard none --full --stats"},
		{"lease-unguarded.json", "check lease --rounds 1 --guard none --format json"},
		{"lease-unguarded.dot", "graph lease --rounds 1 --guard none --what trace"},
		{"ttl-brief.txt", "check ttl --brief"},
		{"redlock-lanes.dot", "graph redlock --nodes 3 --faults delay --format dot"},
		{"zkqueue-lanes.dot", "graph zkqueue --faults pause --format dot"},
		{"redlock.mmd", "check redlock --nodes 3 --faults loss --property no-orphan-key --format mermaid"},
		{"zkqueue.mmd", "check zkqueue --faults delay --format mermaid"},
		{"etcd.mmd", "check etcd --faults loss --format mermaid"},
		{"chubby.mmd", "check chubby --faults pause --format mermaid"},
		{"ttl-beliefs.dot", "graph ttl --what beliefs"},
		{"lease-unguarded-phases.dot", "graph lease --guard none --what phases"},
		{"lease-unguarded-depth.dot", "graph lease --guard none --what depth"},
		{"lease-states.dot", "graph lease --rounds 1 --faults none --what states"},
	} {
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			got := clitest.Shared(t, strings.Fields(c.command)...)
			if got.Exit == cli.ExitUsage || got.Exit == cli.ExitInternal || got.Err != "" {
				t.Fatalf("exit status %d: %s", got.Exit, got.Err)
			}
			clitest.CompareGolden(t, filepath.Join("testdata", "golden", c.file), got.Out)
		})
	}
}

// TestFormats compares one result in every registered format with golden files.
func TestFormats(t *testing.T) {
	for name, text := range inEveryFormat(t, "ttl") {
		if name != "html" { // mostly style and script; package out tests its content
			clitest.CompareGolden(t, filepath.Join("testdata", "golden", "formats", "ttl."+name), text)
		}
	}
}

// inEveryFormat checks a protocol once and returns its reports by format.
func inEveryFormat(t *testing.T, protocol string) map[string]string {
	t.Helper()
	dir := t.TempDir()
	args := []string{"check", protocol}
	for _, name := range cli.FormatNames {
		args = append(args, "--report", name+"="+filepath.Join(dir, name))
	}
	if got := clitest.Run(t, args...); got.Exit != cli.ExitOK && got.Exit != cli.ExitUnsafe {
		t.Fatalf("exit status %d: %s", got.Exit, got.Err)
	}
	texts := map[string]string{}
	for _, name := range cli.FormatNames {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = string(text)
	}
	return texts
}

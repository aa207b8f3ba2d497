package librarycheck

import (
	"bytes"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/specs"
)

// BenchmarkDefaultChecks times `check NAME` on one worker, repairs included,
// for every protocol and product.
func BenchmarkDefaultChecks(b *testing.B) {
	entries, err := specs.Entries()
	if err != nil {
		b.Fatal(err)
	}
	for _, e := range entries {
		b.Run(e.Name, func(b *testing.B) {
			for b.Loop() {
				var out, messages bytes.Buffer
				if status := cli.Main([]string{"check", e.Name, "--workers", "1"}, clitest.Env(&out, &messages)); status >= cli.ExitUsage {
					b.Fatalf("status %d: %s", status, &messages)
				}
			}
		})
	}
}

package cli_test

import (
	"os"
	"path/filepath"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// TestInitAndCompare: it expects what is found.
func TestInitAndCompare(t *testing.T) {
	for _, name := range []string{"shedlock-jdbc", "k8s"} {
		file := filepath.Join(t.TempDir(), "new.yaml")
		if got := clitest.Run(t, "init", name, file); got.Exit != cli.ExitOK || got.Err != "" {
			t.Fatalf("%s: status %d, message %q", name, got.Exit, got.Err)
		}
		got := clitest.Run(t, "compare", file)
		if got.Exit != cli.ExitOK {
			text, _ := os.ReadFile(file)
			t.Errorf("%s: status %d\n%s%s\nof\n%s", name, got.Exit, got.Out, got.Err, text)
		}
	}
}

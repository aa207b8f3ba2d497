package cli

import (
	"os"
	"path/filepath"
	"testing"
)

// TestInitAndCompare: it expects what is found.
func TestInitAndCompare(t *testing.T) {
	for _, name := range []string{"shedlock-jdbc", "k8s"} {
		file := filepath.Join(t.TempDir(), "new.yaml")
		if got := run(t, "init", name, file); got.exit != ExitOK || got.err != "" {
			t.Fatalf("%s: status %d, message %q", name, got.exit, got.err)
		}
		got := run(t, "compare", file)
		if got.exit != ExitOK {
			text, _ := os.ReadFile(file)
			t.Errorf("%s: status %d\n%s%s\nof\n%s", name, got.exit, got.out, got.err, text)
		}
	}
}

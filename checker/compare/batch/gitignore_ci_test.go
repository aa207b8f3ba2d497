//go:build ci

package batch

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// In a linked working tree, git gives its hooks an absolute GIT_DIR and no GIT_WORK_TREE.
func TestIgnoredFilesInHook(t *testing.T) {
	root := t.TempDir()
	t.Chdir(root)
	must(t, os.Mkdir("deploy", 0o755))
	must(t, os.WriteFile(".gitignore", []byte("*-local.yaml\n"), 0o644))
	for _, name := range []string{"app.yaml", "app-local.yaml", "tracked-local.yaml"} {
		must(t, os.WriteFile(filepath.Join("deploy", name), nil, 0o644))
	}
	must(t, exec.CommandContext(t.Context(), "git", "init", "-q").Run())
	must(t, exec.CommandContext(t.Context(), "git", "add", "-f", "deploy/tracked-local.yaml").Run())
	t.Setenv("GIT_DIR", filepath.Join(root, ".git"))
	t.Setenv("GIT_INDEX_FILE", filepath.Join(root, ".git", "index"))

	ignored := gitIgnored(t.Context(), "deploy/lockcheck.yaml", nil)
	for name, want := range map[string]bool{"app.yaml": false, "app-local.yaml": true, "tracked-local.yaml": false} {
		if got := ignored("deploy/" + name); got != want {
			t.Errorf("%s: ignored is %t, want %t", name, got, want)
		}
	}
}

//go:build ci

package murphi

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockcheck/model/murphi/syntax"
)

// TestRumurAcceptsPrintedProtocols: a protocol of the library, printed with its
// parts in place, is a model that Rumur accepts.
func TestRumurAcceptsPrintedProtocols(t *testing.T) {
	rumur, err := exec.LookPath("rumur")
	if err != nil {
		t.Fatal("rumur is not installed")
	}
	fsys := os.DirFS("../../specs")
	names, err := fs.Glob(fsys, "*.murphi")
	if len(names) == 0 {
		t.Fatal("no specs:", err)
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			m, ds := Load(fsys, name)
			if ds.HasErrors() {
				t.Fatal(ds.Err())
			}
			dir := t.TempDir()
			file := filepath.Join(dir, "m.m")
			if err := os.WriteFile(file, []byte(syntax.Print(m)), 0o600); err != nil {
				t.Fatal(err)
			}
			if out, err := exec.Command(rumur, "-o", filepath.Join(dir, "m.c"), file).CombinedOutput(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}

func TestRumurAcceptsAnExportOfUndefined(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "m.m")
	if err := os.WriteFile(file, []byte(Export(checkedModel(t, saysUndefined), ExportOptions{})), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), "rumur", "-o", filepath.Join(dir, "m.c"), file).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

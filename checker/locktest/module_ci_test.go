//go:build ci

package locktest_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestFromAnotherModule(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	root, err := filepath.Abs("../..")
	must(err)
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	must(err)
	dir := t.TempDir()
	must(os.CopyFS(dir, os.DirFS("testdata/user")))
	must(os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o644))
	module := fmt.Appendf(nil, "module user\n\nrequire lockcheck v0.0.0\n\nreplace lockcheck => %q\n", root)
	must(os.WriteFile(filepath.Join(dir, "go.mod"), module, 0o644))

	output, _ := exec.Command("go", "-C", dir, "test", "-mod=mod", "-vet=off", "-v").CombinedOutput()
	for _, want := range []string{
		"--- PASS: TestMyLock", "--- PASS: TestLibrary", "--- FAIL: TestBroken",
		"mylock_test.go:21: mylock.murphi is UNSAFE, want SAFE",
		"getset_test.go:39: GET, then SET is UNSAFE, want SAFE", "Key: 1 -> 2", "</svg>", "--- PASS: TestPicture", "--- PASS: TestSetNX",
	} {
		if !strings.Contains(string(output), want) {
			t.Errorf("no %q in:\n%s", want, output)
		}
	}
}

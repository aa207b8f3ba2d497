package locktest_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// userModule returns the folder of a new module that imports lockcheck.
func userModule(t *testing.T) string {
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
	must(os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o644))
	module := fmt.Appendf(nil, "module user\n\nrequire lockcheck v0.0.0\n\nreplace lockcheck => %q\n", root)
	must(os.WriteFile(filepath.Join(dir, "go.mod"), module, 0o644))
	return dir
}

func TestFromAnotherModule(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	dir := userModule(t)
	noError(t, os.CopyFS(dir, os.DirFS("testdata/user")))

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

const waiterTests = `package user

import (
	"os"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/model/gomodel"
)

var fixed = os.Getenv("FIXED") == "1"

func TestWaiter(t *testing.T) { locktest.SafeModel(t, waiter(fixed)) }

func TestGate(t *testing.T) {
	locktest.Baseline(t, "testdata/locks.json", []locktest.Lock{locktest.Model("mine", waiter(fixed))})
}
`

func TestWaiterOfTheManualFromAnotherModule(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	example, err := os.ReadFile("../../model/gomodel/example_waiter_test.go")
	noError(t, err)
	model := regexp.MustCompile("(?s)type watch .*").Find(example)
	dir := userModule(t)
	noError(t, os.WriteFile(filepath.Join(dir, "waiter_test.go"), append([]byte(waiterTests), model...), 0o644))

	goTest := func(env ...string) string {
		cmd := exec.Command("go", "-C", dir, "test", "-mod=mod", "-vet=off", "-v", "-artifacts")
		cmd.Env = append(os.Environ(), env...)
		output, _ := cmd.CombinedOutput()
		t.Logf("%s", output)
		return string(output)
	}
	wantParts(t, goTest("FIXED=1", "LOCKCHECK_UPDATE=1"), "--- PASS: TestWaiter", "--- PASS: TestGate")
	wantParts(t, goTest("FIXED=1"), "PASSED: no cell differs")

	broken := goTest()
	wantParts(t, broken, "--- FAIL: TestWaiter", "A finds the lock taken", "--- FAIL: TestGate", "2 of 2 cells differ")
	picture, err := os.ReadFile(regexp.MustCompile(`\S+trace\.svg`).FindString(broken))
	noError(t, err)
	wantParts(t, string(picture), "<svg", "B releases")
}

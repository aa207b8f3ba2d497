package locktest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// userModule returns the folder of a new module that imports lockcheck. It uses a workspace,
// because with a replace directive Go would compile lockcheck again.
func userModule(t *testing.T) string {
	root, err := filepath.Abs("../..")
	noError(t, err)
	dir := t.TempDir()
	for _, args := range [][]string{{"mod", "init", "user"}, {"work", "init", ".", root}} {
		cmd := exec.Command("go", args...)
		cmd.Dir = dir
		if output, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("go %v: %v\n%s", args, err, output)
		}
	}
	return dir
}

func TestFromAnotherModule(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	dir := userModule(t)
	noError(t, os.CopyFS(dir, os.DirFS("testdata/user")))

	output, _ := exec.Command("go", "-C", dir, "test", "-vet=off", "-v").CombinedOutput()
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
		cmd := exec.Command("go", "-C", dir, "test", "-vet=off", "-v", "-artifacts")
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

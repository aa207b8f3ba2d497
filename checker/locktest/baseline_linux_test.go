package locktest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"lockcheck/checker/locktest"
)

// withFileLimit runs a function while no file can grow beyond some bytes, as on a full disk.
func withFileLimit(t *testing.T, bytes uint64, run func()) {
	t.Helper()
	var before syscall.Rlimit
	noError(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &before))
	noError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: bytes, Max: before.Max}))
	defer func() { noError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &before)) }()
	run()
}

func TestTwoTestsCannotUpdateANewFolderBehindALink(t *testing.T) {
	link := filepath.Join(t.TempDir(), "link")
	noError(t, os.Symlink(t.TempDir(), link))
	file := filepath.Join(link, "testdata", "locks.json")
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, mine(orphaning(true)))

	t.Run("another table", func(t *testing.T) {
		failure := failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(orphaning(false))) })
		wantParts(t, failure, "has stored another table")
	})
}

func TestFailedUpdateKeepsTheOldBaseline(t *testing.T) {
	const child = "LOCKTEST_FILE_LIMIT"
	if os.Getenv(child) == "" { // the limit would also hit the log that "go test" keeps in this process
		rerun := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		rerun.Env = append(os.Environ(), child+"=1")
		if output, err := rerun.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, output)
		}
		return
	}

	dir := t.TempDir()
	file := filepath.Join(dir, "locks.json")
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, mine(orphaning(true)))
	old := contentsOf(t, file)

	var failure string
	withFileLimit(t, 100, func() {
		failure = failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(orphaning(false))) })
	})
	wantParts(t, failure, "cannot write "+file)
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 || contentsOf(t, file) != old {
		t.Errorf("the folder has %v, and the baseline is:\n%s", left, contentsOf(t, file))
	}
}

package locktest_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

func contentsOf(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	noError(t, err)
	return string(text)
}

func TestUpdateReplacesADamagedBaseline(t *testing.T) {
	file := filepath.Join(t.TempDir(), "locks.json")
	run := func(update string) string {
		t.Setenv("LOCKCHECK_UPDATE", update)
		return failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(orphaning(true))) })
	}
	run("1")
	whole := contentsOf(t, file)

	const cell = `      "cell": "SAFE",` + "\n"
	conflict := strings.Replace(whole, cell, "<<<<<<< HEAD\n"+cell+"=======\n"+cell+">>>>>>> other\n", 1)
	for _, damaged := range []string{conflict, whole[:len(whole)/2], ""} {
		noError(t, os.WriteFile(file, []byte(damaged), 0o644))
		if run("") == "" {
			t.Errorf("this baseline passes:\n%s", damaged)
		}
		if failure := run("1"); failure != "" || contentsOf(t, file) != whole {
			t.Errorf("the update fails with %q, for:\n%s", failure, damaged)
		}
	}
}

func TestTwoTestsCannotUpdateOneFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "locks.json")
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, mine(orphaning(true)))
	first := contentsOf(t, file)

	t.Run("the same table", func(t *testing.T) { locktest.Baseline(t, file, mine(orphaning(true))) })
	t.Run("another table", func(t *testing.T) {
		failure := failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(orphaning(false))) })
		wantParts(t, failure, "TestTwoTestsCannotUpdateOneFile has stored another table")
	})
	if contentsOf(t, file) != first {
		t.Error("the first test's baseline was overwritten")
	}
}

func TestBaselineNoticesThatFairIsDropped(t *testing.T) {
	m := impatient(false)
	m.Recoverable("done", func(s retries) bool { return s.Count == 2 })
	file := t.TempDir() + "/locks.json"
	t.Setenv("LOCKCHECK_UPDATE", "1")
	locktest.Baseline(t, file, mine(m), verify.Fair())

	t.Setenv("LOCKCHECK_UPDATE", "")
	locktest.Baseline(t, file, mine(m), verify.Fair())
	failure := failureOf(t, func(t testing.TB) { locktest.Baseline(t, file, mine(m)) })
	wantParts(t, failure, "no longer uses Fair to rule out a livelock for 'done'")
}

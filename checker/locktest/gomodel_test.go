package locktest_test

import (
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
)

type retries struct {
	Count int
	Stale bool
}

// impatient loses data at once after a pause. If it gives up, it also does so without one.
func impatient(givesUp bool) *gomodel.Model[retries] {
	m := gomodel.New("impatient", retries{})
	overwrite := func(s *retries) { s.Stale = true }
	m.Fault("pause", "A", "A pauses, and overwrites newer data", func(retries) bool { return true }, overwrite)
	m.Step("A", "A retries", func(s retries) bool { return s.Count < 2 }, func(s *retries) { s.Count++ })
	m.Step("A", "A writes without the lock", func(s retries) bool { return givesUp && s.Count == 2 }, overwrite)
	m.Invariant("no-stale-write", func(s retries) bool { return !s.Stale })
	return m
}

func failureOfSafeModel(t *testing.T, m *gomodel.Model[retries], options ...verify.Option) string {
	r := &recorder{TB: t}
	var wg sync.WaitGroup
	wg.Go(func() { locktest.SafeModel(r, m, options...) })
	wg.Wait()
	return r.failure
}

func TestFailureAlsoShowsTheRunWithoutAFault(t *testing.T) {
	const heading = `With verify.Faults("none"):`
	failure := failureOfSafeModel(t, impatient(true), verify.Faults("pause=1"))
	shortest, faultless, _ := strings.Cut(failure, heading)
	if !strings.Contains(shortest, "A pauses") || !strings.Contains(faultless, "A writes without the lock") || strings.Contains(faultless, "A pauses") {
		t.Errorf("want the run with a pause, and then the one without:\n%s", failure)
	}

	for _, failure := range []string{
		failureOfSafeModel(t, impatient(false)),
		failureOfSafeModel(t, impatient(true), verify.Faults("none")),
	} {
		if failure == "" || strings.Contains(failure, heading) {
			t.Errorf("want a single run:\n%s", failure)
		}
	}
}

func TestWorksInsideSynctest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		locktest.UnsafeModel(t, impatient(true))
		locktest.SafeModel(t, impatient(false), verify.Faults("none"))
		locktest.Safe(t, "testdata/user/mylock.murphi", verify.Faults("pause,crash"))
	})
}

func TestPassingUnsafeModelLogsItsRun(t *testing.T) {
	r := &recorder{TB: t}
	locktest.UnsafeModel(r, impatient(false))
	if !strings.Contains(r.log, "1. A pauses, and overwrites newer data") {
		t.Errorf("the log lacks the run:\n%s", r.log)
	}
}

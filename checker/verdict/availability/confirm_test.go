package availability

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestUnconfirmedTakeoverIsNeverSafe(t *testing.T) {
	limit := &checker.Limit{Kind: checker.LimitStates, Depth: 6}
	unconfirmedWith := func(loop *checker.Result) *checker.Result {
		scriptLoops(t, loop.Verdict).result = loop
		lock := declaring(t, byLease, "max-failover=40s")
		r, _, err := requirements(&lock.Request)[0].check(t.Context(), faked(lock), &report.Availability{}, stoppedBy(limit))
		return noError(r, err).Result
	}

	safe := &checker.Result{Verdict: checker.Safe, Properties: []checker.PropertyResult{{Name: failsOver, Decision: checker.Holds}}}
	open := unconfirmedWith(safe)
	if open.Verdict != checker.Incomplete || open.Limit != limit || open.Properties[0].Decision != checker.Undecided {
		t.Errorf("got %+v", open)
	}
	if safe.Verdict != checker.Safe || safe.Properties[0].Decision != checker.Holds {
		t.Errorf("the original, which may be cached, became %+v", safe)
	}

	if got := unconfirmedWith(&checker.Result{Verdict: checker.Unsafe}); got.Verdict != checker.Unsafe {
		t.Errorf("a violation became %v", got.Verdict)
	}
}

func TestBlockedLockKeepsOnlyTheWaitOfACleanExit(t *testing.T) {
	a := &report.Availability{Longest: "30s", Waits: []report.Wait{
		{After: []report.Stop{report.StopExit}, Longest: "0s"},
		{After: []report.Stop{report.StopExit, report.StopKill}, Longest: "30s"},
	}}
	setBlocked(a)
	never := []bool{a.Waits[0].Never, a.Waits[1].Never}
	if !slices.Equal(never, []bool{false, true}) || a.Longest != "" {
		t.Errorf("got %+v", a)
	}
}

package gomodel_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

func textOf(t *testing.T, r *report.Report, opt out.TextOptions) string {
	t.Helper()
	var text strings.Builder
	noError(t, out.Text(&text, r, opt))
	return strings.Join(strings.Fields(text.String()), " ")
}

func wantNoText(t *testing.T, r *report.Report, part string) {
	t.Helper()
	for _, opt := range []out.TextOptions{{Brief: true}, {}, {Full: true}} {
		if text := textOf(t, r, opt); strings.Contains(text, part) {
			t.Errorf("%q in:\n%s", part, text)
		}
	}
}

type lostResponse struct{ Granted, Retries, Holds bool }

// retriedAcquire loses the response to an acquire, so that the retry finds the lock taken. Unless
// it recognises its own lease, the client has to wait until that expires.
func retriedAcquire(recognises, optionalExpiry bool) *gomodel.Model[lostResponse] {
	type S = lostResponse
	m := gomodel.New("retry", S{})
	free := func(s S) bool { return !s.Granted }
	holds := func(s S) bool { return s.Holds }
	m.Step("A", "A acquires", free, func(s *S) { *s = S{Granted: true, Holds: true} })
	m.Fault("loss", "A", "A acquires, but the response is lost", free, func(s *S) { *s = S{Granted: true, Retries: true} })
	m.Step("A", "A retries", func(s S) bool { return s.Retries }, func(s *S) { s.Retries, s.Holds = false, recognises })
	m.Step("A", "A releases", holds, func(s *S) { *s = S{} })
	m.Step(gomodel.Service, "the orphaned lease expires", func(s S) bool { return s == S{Granted: true} }, func(s *S) { *s = S{} })
	if optionalExpiry {
		m.Optional()
	}
	m.Recoverable("holds", holds)
	return m
}

func TestOptionalStepIsNoWayOut(t *testing.T) {
	locktest.SafeModel(t, retriedAcquire(false, false))
	r := locktest.UnsafeModel(t, retriedAcquire(false, true))
	wantText(t, r, out.TextOptions{Brief: true}, "[fault: loss] [VIOLATION] 2. A retries [STILL STUCK]")

	locktest.SafeModel(t, retriedAcquire(true, true))
}

func TestTimeoutDoesNotHideAMissedWakeUp(t *testing.T) {
	wantInBothTexts(t, locktest.UnsafeModel(t, waiter(false)), `"A times out" can still happen, but no goal may rely on an optional step`)
	locktest.SafeModel(t, waiter(true))
}

func TestOptionalGoesWithSaysAndBudgets(t *testing.T) {
	for _, saysFirst := range []bool{false, true} {
		m := retriedAcquire(false, true)
		m.Step("A", "A gives up", func(s lostResponse) bool { return s.Granted }, func(s *lostResponse) { *s = lostResponse{} })
		says := func() { m.Says(func(_, _ lostResponse) string { return "A resets the lock" }) }
		if saysFirst {
			says()
			m.Optional()
		} else {
			m.Optional()
			says()
		}
		locktest.SafeModel(t, m, verify.Faults("none"))
		locktest.UnsafeModel(t, m, verify.Faults("loss=1"))
	}
}

func TestOptionalStepMayNeverFire(t *testing.T) {
	r := locktest.SafeModel(t, retriedAcquire(true, true))
	if r.IdleSteps != nil || r.CaveatList != nil || r.Qualifier.Mark != "" {
		t.Errorf("idle steps %q, caveats %q, mark %q", r.IdleSteps, r.CaveatList, r.Qualifier.Mark)
	}
	wantNoText(t, r, "orphaned")

	wantText(t, check(t, retriedAcquire(true, false)), out.TextOptions{}, `"the orphaned lease expires" never fired`)
}

func TestOptionalStepIsNoFault(t *testing.T) {
	m := counter()
	m.Step("A", "A overflows", at(100), func(s *count) { s.N++ })
	m.Optional()

	r := locktest.UnsafeModel(t, m, verify.Faults("none"))
	wantText(t, r, out.TextOptions{}, "bounded is violated after 101 steps, without any fault")
	if r.Config.Faults != nil || r.Config.FaultsOff != nil {
		t.Errorf("the model has the faults %v and %v", r.Config.Faults, r.Config.FaultsOff)
	}
}

func TestOptionalStepEndsNoDeadlock(t *testing.T) {
	for _, mode := range []checker.Deadlock{checker.DeadlockStuck, checker.DeadlockStuttering} {
		deadlock := func(r *request.Request) { r.Deadlock = &mode }
		m := counter()
		m.Step("A", "A starts again", at(100), reset)
		locktest.SafeModel(t, m, deadlock)
		m.Optional()
		locktest.UnsafeModel(t, m, deadlock)
	}
}

func TestMisplacedOptionalIsAnError(t *testing.T) {
	const place = `^optional_test.go:\d+: "Optional": `

	early := gomodel.New("m", count{})
	early.Optional()
	wantError(t, errorOf(t, early), place+"call it once, after the Step")

	late := counter()
	late.Reachable("five", at(5))
	late.Optional()
	wantError(t, errorOf(t, late), place+"only a step can be optional")

	twice := counter()
	twice.Step("A", "A starts again", always, reset)
	twice.Optional()
	twice.Optional()
	wantError(t, errorOf(t, twice), place+"call it once")

	fault := counter()
	fault.Fault("crash", "A", "A crashes", always, reset)
	fault.Optional()
	wantError(t, errorOf(t, fault), place+"it follows a Fault")
}

func TestBriefResultKeepsItsNoteAfterALongRun(t *testing.T) {
	m := gomodel.New("long", count{})
	m.Step("A", "A counts", func(s count) bool { return s.N < 25 }, func(s *count) { s.N++ })
	m.Step("A", "A steps back", func(s count) bool { return s.N > 0 && s.N < 25 }, func(s *count) { s.N-- })
	m.Step("A", "A times out", at(25), reset)
	m.Optional()
	m.Recoverable("idle", at(0))
	wantText(t, locktest.UnsafeModel(t, m), out.TextOptions{Brief: true}, "25. A counts", `"A times out" can still happen`)
}

package availability

import (
	"context"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/sweep"
)

func interrupted(t *testing.T) context.Context {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return ctx
}

// The figures are those of the guide "your durations", for L = 15s, D = 10s and R = 2s.
func TestFiguresOfKubernetes(t *testing.T) {
	var got report.Tolerances
	if err := AddFigures(t.Context(), faked(catalogued(t, "k8s", "")), &got); err != nil || got.Limit != nil {
		t.Fatal(err, got.Limit)
	}
	a := got.Availability
	for kind, want := range map[report.OutageKind]string{
		report.OutageFail:         "[7.999s 8s leader-elect-renew-deadline]",
		report.OutageHang:         "[9.999s 10s leader-elect-renew-deadline]",
		report.OutageSilent:       "[ 0s rest.Config.Timeout]",
		report.OutageLostResponse: "[7.999s 8s leader-elect-renew-deadline]",
	} {
		expect(t, string(kind), []string{a.Outage(kind).LastSafe, a.Outage(kind).FirstUnsafe, a.Remedies[kind].Option}, want)
	}
	expect(t, "waits", waitsText(a), "[exit kill machine] 13s..23.8s")
	expect(t, "shortenings", shorteningsText(a), "[leader-elect-lease-duration[exit kill machine] ReleaseOnCancel[exit]4.4s]")
	expect(t, "assumptions", len(a.Assumptions), "0")

	for i, c := range [][2]report.Claim{
		{a.Failing.Claims[0], {Command: "k8s --outage 7.999s --outage-kind fail", Property: keepsLock}},
		{a.Failing.Claims[1], {Command: "k8s --outage 8s --outage-kind fail", Property: keepsLock, Violated: true}},
		{a.Silent.Claims[0], {}},
		{a.Claim, {Command: "k8s --max-failover 23.8s", Property: failsOver}},
	} {
		if c[0] != c[1] {
			t.Errorf("claim %d: got %+v, want %+v", i, c[0], c[1])
		}
	}
}

// Redisson's lease of 30s is renewed every 10s, up to 100ms late. A clean exit releases it.
func TestLoopDecidesATakeoverWithAStepBack(t *testing.T) {
	lock := catalogued(t, "redisson", "faults=clock-jump=1 max-jump=5s")
	p := noError(ProductOf(lock))
	survey := NewSurvey(t.Context(), faked(lock))
	for within, want := range map[string]sweep.Answer{"35s": sweep.Safe, "34.9999s": sweep.Unsafe, "4s": sweep.Unsafe} {
		expect(t, within, survey.FailsOver(p, durationOrZero(within)), want.String())
	}
	expect(t, "oracles", len(survey.order), "1")

	a := &report.Availability{}
	survey.AddFailover(a, p)
	expect(t, "waits", waitsText(a), "[exit] 0s; [kill machine] 14.9s..35s")
	expect(t, "range", []string{a.Shortest, a.Longest}, "[14.9s 35s]")
}

func TestDeclarationDecidesATakeoverWithoutASearch(t *testing.T) {
	for _, c := range []struct {
		takeover, within string
		want             sweep.Answer
	}{
		{byLease, "35s", sweep.Safe},
		{byLease, "34.999s", sweep.Unsafe},
		{"waits: [{within: 0s}]", "0s", sweep.Safe},
		{"waits: [{within: 0s, plus: query}]", "1h", sweep.Unsafe},
	} {
		lock := declaring(t, c.takeover, "faults=clock-jump max-jump=5s")
		got := NewSurvey(t.Context(), faked(lock)).FailsOver(noError(TakeoverOf(lock)), durationOrZero(c.within))
		expect(t, c.takeover+" within "+c.within, got, c.want.String())
	}
}

func TestOnlyATakeoversClaimRepeatsTheStep(t *testing.T) {
	takeover, outage := request.Request{MaxFailover: "35s"}, request.Request{Outage: "1s"}
	for _, c := range []struct {
		asked     request.Request
		step      time.Duration
		clockJump string
		want      string
	}{
		{takeover, 0, "", "lock --max-failover 35s"},
		{takeover, time.Second, "1s", "lock --clock-jump 1s --max-failover 35s"},
		{takeover, time.Second, "", "lock --max-failover 35s --faults clock-jump"},
		{outage, time.Second, "1s", "lock --outage 1s"},
	} {
		p := &Product{config: &subject.Config{Name: "lock", Request: request.Request{ClockJump: c.clockJump}}, step: c.step}
		expect(t, "command", p.claim(c.asked, false).Command, c.want)
	}
}

func TestLockWithoutLoopsHasOnlyATakeoverTime(t *testing.T) {
	for _, c := range []struct{ name, words, want string }{
		{"redis", "", "[true the lock never renews 30s]"},
		{"mongodb", "", "[false not modelled for mongodb 30s]"},
		{"k8s", "retry-period=500ms", "[false not modelled with --retry-period below 1s ]"},
	} {
		a, _, err := measure(t.Context(), faked(catalogued(t, c.name, c.words)))
		expectError(t, c.name, err, "")
		expect(t, c.name, []any{a.NeverRenews, a.Gap, a.Longest}, c.want)
	}
}

func TestSurveyWithoutACheckDecidesNothing(t *testing.T) {
	lock := catalogued(t, "etcd-go", "")
	p := noError(ProductOf(lock))
	check := faked(lock)
	check.Request.MaxStates = -1 // no loop can be planned with that
	survey := NewSurvey(t.Context(), check)
	expect(t, "outage", survey.Outlasts(p, time.Second, report.OutageFail), sweep.Open.String())

	check.Request.MaxStates = 0 // so a second attempt would succeed
	expect(t, "takeover", survey.FailsOver(p, 0), sweep.Open.String())

	a := survey.Figures(p)
	expect(t, "figures", []any{a.Failing.Undecided, waitsText(a), a.Claim.Command}, "[true [exit] 0s; [kill machine] unknown ]")
	expect(t, "assumptions", a.Assumptions, "[the client uses gRPC's default backoff]")
	limit, err := survey.Outcome()
	expect(t, "limit", limit, "<nil>")
	expectError(t, "error", err, "negative")
}

func TestSurveyNamesWhatLeftItUndecided(t *testing.T) {
	ours := report.Undecided("the lease is too long for the interval between retries or polls")
	for _, c := range []struct {
		name          string
		isInterrupted bool
		own           request.Limits
		blamesLease   bool
	}{
		{"our budget", false, request.Limits{}, true},
		{"an interrupt", true, request.Limits{}, false},
		{"--max-states", false, request.Limits{MaxStates: 9}, false},
		{"--max-depth", false, request.Limits{MaxDepth: new(9)}, false},
	} {
		lock := catalogued(t, "k8s", "")
		lock.Request.Limits = c.own
		survey := NewSurvey(interrupted(t), faked(lock))
		expect(t, c.name, survey.FailsOver(noError(ProductOf(lock)), time.Hour), sweep.Open.String())
		if !c.isInterrupted { // the oracle keeps its limit
			survey.ctx = t.Context()
		}
		if limit, _ := survey.Outcome(); (*limit == *ours) != c.blamesLease {
			t.Errorf("%s: got %+v", c.name, limit)
		}
	}
}

func TestInterruptLeavesTheTolerancesIncomplete(t *testing.T) {
	var got report.Tolerances
	expectError(t, "error", AddFigures(interrupted(t), faked(catalogued(t, "k8s", "")), &got), "")
	if got.Limit == nil || got.Limit.Kind != checker.LimitInterrupt || got.Availability.Longest != "" {
		t.Errorf("got %+v, %+v", got.Limit, got.Availability)
	}
}

// None of these rows needs a search, because the model does not say who has the lock.
func TestUsersTakeoverTimeStandsOnlyIfItIsConfirmed(t *testing.T) {
	const finite, endless = `--! takeover TTL "it expires"`, `--! takeover inf "it stays"`
	const unknown = "[exit kill machine] unknown"
	for _, c := range []struct {
		name                  string
		ctx                   context.Context
		lock                  *subject.Config
		waits                 string
		undecided, incomplete bool
	}{
		{"unconfirmed", t.Context(), annotated(t, finite, ""), unknown, true, false},
		{"and required", t.Context(), annotated(t, finite, "max-failover=1m"), unknown, true, true},
		{"or interrupted", interrupted(t), annotated(t, finite, ""), unknown, true, true},
		{"nothing to confirm", t.Context(), annotated(t, endless, "max-failover=1m"), "[exit kill machine] never", false, false},
		{"the library's", t.Context(), declaring(t, byLease, ""), "[exit] 0s; [kill machine] 30s", false, false},
	} {
		got := report.Tolerances{Request: &report.Report{}}
		expectError(t, c.name, AddFigures(c.ctx, faked(c.lock), &got), "")
		a := got.Availability
		expect(t, c.name, waitsText(a), c.waits)
		if a.TakeoverUndecided != c.undecided || (got.Limit != nil) != c.incomplete {
			t.Errorf("%s: got the limit %v and %+v", c.name, got.Limit, a)
		}
		if c.waits == unknown && (a.Longest != "" || a.OwnRetry || a.Shortenings != nil) {
			t.Errorf("%s: figures remain in %+v", c.name, a)
		}
	}
}

// A holder that renews only as its lease ends can be replaced at once.
func TestRangeOfALoopNeedsBothEnds(t *testing.T) {
	for lease, want := range map[string]string{"1s": "[0s 1s ]", "5000h": "[  its search did not finish]"} {
		p := &Product{failover: setup{file: "loop/expire.murphi", durations: map[string]string{"lease": lease, "renew": lease}}}
		w := NewSurvey(t.Context(), faked(&subject.Config{})).waitInLoop(p)
		expect(t, lease, []string{w.Shortest, w.Longest, w.Unknown}, want)
	}
}

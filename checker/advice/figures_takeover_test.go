package advice_test

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func waitsOf(t *testing.T, name string, options ...verify.Option) (*plan.Plan, *report.Availability) {
	t.Helper()
	p := plantest.Must(verdict.Plan(plantest.Must(plan.Library(name)), verify.NewRequest(append(options, verify.Timed())...)))
	product, err := availability.TakeoverOf(&p.Config)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	a := &report.Availability{}
	availability.NewSurvey(t.Context(), p).AddFailover(a, product)
	return p, a
}

func TestEveryEntryAnswersNoEarlierThanItsSafetyModel(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	unknown := []string{"ttl-zombie-renewal", "etcd-shared-session", "etcd-left-behind", "cron-lock", "pg-advisory-pooled"}
	for _, e := range plantest.Must(specs.Entries()) {
		if e.Name == "lease" { // it has no durations, so threshold refuses it
			continue
		}
		p, a := waitsOf(t, e.Name)
		var stops []report.Stop
		for _, w := range a.Waits {
			stops = append(stops, w.After...)
		}
		isUnknown := slices.ContainsFunc(a.Waits, func(w report.Wait) bool { return w.Unknown != "" })
		if len(stops) != len(report.Stops()) || isUnknown != slices.Contains(unknown, e.Name) {
			t.Errorf("%s: got %+v", e.Name, a.Waits)
		}
		// In those variants no fault hits a holder, so their models have no takeover.
		if a.Longest == "" || e.Params["hits"] == "waiters" || e.Params["pauses"] == "at-replies" {
			continue
		}
		earliest, _ := limits.EarliestTakeover(t.Context(), p)
		if least, _ := time.ParseDuration(earliest); earliest == "never" || plantest.Must(time.ParseDuration(a.Longest)) < least {
			t.Errorf("%s: the takeover is declared within %s, but the model's earliest is %s", e.Name, a.Longest, earliest)
		}
	}
}

// A declaration whose parameter or value is misspelt would silently never apply.
func TestDeclaredCasesExist(t *testing.T) {
	for _, e := range plantest.Must(specs.Entries()) {
		cases := []specs.Case{{When: e.Takeover.Polls}}
		for _, w := range e.Takeover.Waits {
			cases = append(cases, w.Case)
		}
		for _, s := range e.Takeover.Shorten {
			cases = append(cases, s.Case)
		}
		values := map[string][]string{}
		for _, info := range murphi.Params(plantest.Must(plan.Library(e.Name)).Peek()) {
			values[info.Flag] = info.Values
			for n := info.Lo; info.Values == nil && n <= info.Hi; n++ {
				values[info.Flag] = append(values[info.Flag], strconv.FormatInt(n, 10))
			}
		}
		for _, o := range e.Options() {
			if o.Loop && o.Values != nil {
				values[o.Name] = append(slices.Collect(maps.Keys(o.Values)), "unknown")
			}
		}
		for _, c := range cases {
			for flag, value := range subject.Merged(c.When, c.Unless) {
				isUnknown := func(one string) bool { return !slices.Contains(values[flag], one) }
				if slices.ContainsFunc(strings.Split(value, "|"), isUnknown) && e.Takeover.Options[flag] == "" {
					t.Errorf("%s has no --%s %s", e.Name, flag, value)
				}
			}
			if slices.ContainsFunc(c.After, func(stop string) bool { return !slices.Contains(report.Stops(), report.Stop(stop)) }) {
				t.Errorf("%s: unknown stop in %v", e.Name, c.After)
			}
		}
	}
}

func TestWaits(t *testing.T) {
	for _, c := range []struct {
		name    string
		options []verify.Option
		want    string // after an exit, a kill and a dead machine
	}{
		{"laravel", []verify.Option{verify.Param("seconds", 60)}, "250ms 1m0.25s 1m0.25s"},
		{"redisson", []verify.Option{verify.Param("leaseTime", "10s")}, "0s 10s 10s"},
		{"k8s", nil, "23.8s 23.8s 23.8s"},
		{"k8s", []verify.Option{verify.Param("ReleaseOnCancel", true)}, "4.4s 23.8s 23.8s"},
		{"shedlock-jdbc", []verify.Option{verify.Param("lockAtLeastFor", "5s")}, "5s 30s 30s"},
		{"consul-lock-index", nil, "0s 50s 50s"},
		{"terraform", nil, "16s never never"},
		{"azure", []verify.Option{verify.Param("lease-duration", "15s")}, "0s 1m15s 1m15s"},
		{"redis-py", []verify.Option{verify.Param("ttl", "6s"), verify.Param("sleep", 5)}, "5s 11s 11s"},
		{"postgres", []verify.Option{verify.Param("scope", "transaction"), verify.Param("idle_in_transaction_session_timeout", "10s")}, "0s 0s+ 10s+"},
		{"postgres", []verify.Option{verify.Param("scope", "transaction"), verify.Param("idle_in_transaction_session_timeout", "5h")}, "0s 0s+ 2h44m59s+"},
		{"liquibase", nil, "10s never never"},
		{"postgres", nil, "0s 0s+ 2h44m59s+"},
		{"postgres", []verify.Option{verify.Param("client_connection_check_interval", 1000), verify.Param("tcp_keepalives_count", 0)}, "0s 1s 2h45m"},
	} {
		_, a := waitsOf(t, c.name, c.options...)
		var got []string
		for _, stop := range report.Stops() {
			w := a.Waits[slices.IndexFunc(a.Waits, func(w report.Wait) bool { return slices.Contains(w.After, stop) })]
			got = append(got, cmp.Or(w.Longest, w.Unknown, "never")+strings.Repeat("+", min(len(w.Plus), 1)))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestOnlySettingsThatMoveTheTakeoverAreAdvised(t *testing.T) {
	for _, c := range []struct {
		name    string
		options []verify.Option
		want    string
	}{
		{"bullmq", nil, "a lower stalledInterval"},
		{"bullmq", []verify.Option{verify.Param("stalledInterval", "1s")}, "lockDuration"},
		{"symfony", []verify.Option{verify.Param("ttl", "30s")}, ""}, // its initial TTL is longer
		{"symfony", []verify.Option{verify.Param("ttl", "1h")}, "ttl"},
		{"azure", []verify.Option{verify.Param("lease-duration", "15s")}, ""},                  // the least that Azure allows
		{"zkqueue", []verify.Option{verify.Param("session-timeout", "5m")}, "session-timeout"}, // far above the server's cap
		{"k8s", nil, "leader-elect-lease-duration; ReleaseOnCancel"},
		{"mysql", nil, "a lower wait_timeout"},
		{"redis-py", nil, "lock_timeout"},
		{"redis-py", []verify.Option{verify.Param("sleep", 10)}, "lock_timeout; a lower sleep"},
		{"postgres", nil, "client_connection_check_interval; a lower tcp_keepalives_idle and tcp_user_timeout"},
		{"postgres", []verify.Option{verify.Param("client_connection_check_interval", "1s"), verify.Param("tcp_keepalives_idle", "1s"), verify.Param("tcp_user_timeout", "1s")},
			"a lower tcp_keepalives_interval and tcp_keepalives_count"},
	} {
		_, a := waitsOf(t, c.name, c.options...)
		var got []string
		for _, s := range a.Shortenings {
			got = append(got, s.Option)
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// The expected times are the leases, plus Chubby's lock-delay.
func TestTakeover(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for name, want := range map[string]string{
		"ttl": "30s", "curator": "40s", "chubby": "1m12s", "liquibase": "never", "pg-advisory": "0s", "semaphore": "",
	} {
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := verdict.Plan(target, verify.NewRequest(verify.Timed()))
		if err != nil {
			t.Fatal(err)
		}
		if got := plantest.Must(advice.Tolerances(t.Context(), p)).Takeover; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

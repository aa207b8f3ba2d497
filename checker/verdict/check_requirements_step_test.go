package verdict_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// takeoverOf returns the result of a check with --max-failover, and its report.
func takeoverOf(t *testing.T, lock, flags string) (report.Requirement, *report.Report) {
	t.Helper()
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Library(lock), flags)))
	return r.Requirements[len(r.Requirements)-1], r
}

func TestWhichStepsBackCount(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct {
		lock, flags, longest string
		assumesNone          bool
	}{
		{lock: "redis", flags: "ttl=8s clock-jump=2s", longest: "10s"},
		{lock: "redis", flags: "ttl=8s faults=clock-jump max-jump=2s", longest: "10s"},
		{lock: "redis", flags: "ttl=8s max-jump=2s", longest: "8s"},
		{lock: "redis", flags: "ttl=8s faults=crash max-jump=2s", longest: "8s"},
		{lock: "redis", flags: "ttl=8s faults=clock-jump", longest: "8s", assumesNone: true},
		{lock: "redisson", flags: "clock-jump=15s", longest: "45s"},
		{lock: "bullmq", flags: "clock-jump=2s", longest: "2m"}, // 1m30s, and one more check
		{lock: "shedlock-jdbc", flags: "clock-jump=2s", longest: "32s"},
		{lock: "shedlock-jdbc", flags: "faults=clock-jump=2 max-skew=2s timed", longest: "32s"},
		{lock: "shedlock-jdbc", flags: "faults=clock-jump max-jump=2s timed", longest: "30s", assumesNone: true},
		{lock: "chubby", flags: "clock-jump=2s", longest: "1m14s"},
		{lock: "chubby", flags: "faults=clock-jump=2 max-jump=2s timed", longest: "1m16s"},
		{lock: "redlock", flags: "clock-jump=2s", longest: "8s"},
		{lock: "redsync", flags: "nodes=3 clock-jump=2s", longest: "8.25s"},
		{lock: "redlock", flags: "nodes=2 clock-jump=2s", longest: "10s"},
		{lock: "redlock", flags: "nodes=3 faults=clock-jump=2 max-jump=2s timed", longest: "10s"},
		{lock: "redlock", flags: "nodes=3 faults=clock-jump=1", longest: "8s"},
		{lock: "node-redlock", flags: "nodes=3 clock-jump=2s", longest: "13.3s"},
		{lock: "python-etcd3", flags: "clock-jump=2s", longest: "1m0.5s"},
	} {
		q, _ := takeoverOf(t, c.lock, c.flags+" max-failover=1h")
		longest, want := plantest.Must(time.ParseDuration(q.Availability.Longest)), plantest.Must(time.ParseDuration(c.longest))
		if longest != want || strings.Contains(q.Figure, "assumes that no clock steps back") != c.assumesNone {
			t.Errorf("%s %s: %s; want %s", c.lock, c.flags, q.Figure, c.longest)
		}
	}
}

func TestStepBackDelaysATakeoverByItsSize(t *testing.T) {
	locks := []string{"redis", "redisson", "shedlock-jdbc", "mongodb", "lock-file", "fenced-lock", "semaphore", "redis-py"}
	if !effort.Includes(t, effort.Standard) {
		locks = locks[:2]
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, lock := range locks {
		step := time.Duration(1+random.IntN(3000)) * time.Millisecond
		plain, _ := takeoverOf(t, lock, "max-failover=1h")
		limit := plantest.Must(time.ParseDuration(plain.Availability.Longest)) + step

		for allowed, want := range map[time.Duration]checker.Verdict{limit: checker.Safe, limit - time.Millisecond: checker.Unsafe} {
			flags := fmt.Sprintf("clock-jump=%v max-failover=%v", step, allowed)
			q, r := takeoverOf(t, lock, flags)
			if q.Verdict != want {
				t.Errorf("%s %s: %s", lock, flags, q)
			}
			if v := r.Violation(); want == checker.Unsafe && v.Name == q.Property {
				if !slices.ContainsFunc(v.Trace.Steps, func(s checker.Step) bool { return s.Fault == "clock-jump" }) {
					t.Errorf("%s %s: the counterexample has no step back", lock, flags)
				}
			}
			exit := q.Availability.Waits[0]
			plantest.Equal(t, lock+" after a clean exit", cmp.Or(exit.Setback, exit.Longest), plain.Availability.Waits[0].Longest)
		}
	}
}

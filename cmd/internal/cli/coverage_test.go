package cli_test

import (
	"cmp"
	"flag"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

var coverageRequests = flag.Int("coverage", 0, "the number of requests that TestCoverageAgreesWithTimedSearch draws")

func TestCoverage(t *testing.T) {
	const version = " --guard compare-version --workload rmw"
	for args, want := range map[string]report.Coverage{
		"ttl-fencing":                                   report.AllDurations,
		"ttl-fencing --faults pause":                    report.AllDurations,
		"ttl-fencing --faults pause=1":                  report.FittingDurations,
		"ttl-fencing --faults crash":                    report.FittingDurations,
		"ttl-fencing --timing bounded":                  report.FittingDurations,
		"ttl-fencing --faults pause --travel 1s":        report.AnyLease,
		"ttl-fencing --faults pause --write-timeout 1s": report.AnyLease,
		"ttl-fencing --travel 1s --write-timeout 1s":    report.AllDurations,
		"ttl-fencing --ttl 1s --travel 2s":              report.AnyLease,
		"etcd-fencing --ttl 1s --poll 1s":               report.AnyLease,
		"etcd-go --fencing --ttl 5s --travel 10ms":      report.AllDurations,
		"curator --fencing --ttl 100s --drift 1%":       report.AllDurations,
		"curator --fencing --ttl 100s --travel 10s":     report.AnyLease,
		"consul --fencing":                              report.AllDurations,
		"ttl-fencing --invariant true":                  report.AnyLease,
		"ttl":                                           report.AnyLease,
		"zkqueue-fencing --hits waiters":                report.FittingDurations,
		"chubby-lock-delay-hold --fencing":              report.FittingDurations,
		"etcd-no-recheck --fencing --faults pause":      report.FittingDurations,
		"redlock-extend" + version:                      report.FittingDurations,
		"spring-redis --fencing":                        report.AllDurations,
		"lock-file --fencing --fence watchdog":          report.AnyLease,
		"redlock --fencing":                             report.FittingDurations,
		"redlock" + version:                             report.AllDurations,
		"redlock --property grant-exclusion" + version:  report.AnyLease,
		clitest.HeartbeatFile + " --fencing":            report.AnyLease,
	} {
		if got := planOf(t, args).Coverage(nil); got != want {
			t.Errorf("%s: got level %d, want %d", args, got, want)
		}
	}
}

// What is said to hold for all durations must survive a timed search with random ones.
func TestCoverageAgreesWithTimedSearch(t *testing.T) {
	if *coverageRequests == 0 {
		effort.SkipBelow(t, effort.Extended)
	}
	compared := 0
	for seed := range cmp.Or(*coverageRequests, effort.Size(12, 12, 12, 30)) {
		timed, args := drawGuardedPlan(t, uint64(seed))
		untimed := timed.ForAllDurations()
		if untimed == nil {
			continue
		}
		holds := decidedAs(t, untimed, 100_000, checker.Holds)
		if len(holds) == 0 {
			continue
		}

		compared++
		for name := range decidedAs(t, timed, 10_000, checker.Violated) {
			if holds[name] {
				t.Errorf("check %s violates %s, which is said to hold for all durations", args, name)
			}
		}
	}
	t.Logf("compared %d requests", compared)
	if compared == 0 {
		t.Error("no request was compared")
	}
}

func decidedAs(t *testing.T, p *plan.Plan, states int64, d checker.Decision) map[string]bool {
	p.Request.MaxStates = states
	r, err := plantest.TryOnly(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, q := range r.Result.Properties {
		if q.Decision == d {
			names[q.Name] = true
		}
	}
	return names
}

// drawGuardedPlan returns a timed plan with a guard, and its arguments.
func drawGuardedPlan(t *testing.T, seed uint64) (*plan.Plan, string) {
	random := rand.New(rand.NewPCG(3, seed))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	name := pick("ttl", "ttl", "redisson", "zkqueue", "zkqueue", "etcd", "etcd", "redlock", "chubby", "consul", "k8s-lease", "dynamodb-lock",
		"fenced-lock", "mongodb", "object-store", "pg-advisory", "row-lease", "rwlock", "lock-file")
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}

	d := draw{protocol: name, flags: map[string]string{"timing": "bounded"}}
	var plan *plan.Plan
	set := func(flag, value string) {
		if p, err := verdict.Plan(target, d.with(flag, value).request()); err == nil {
			d, plan = d.with(flag, value), p
		}
	}
	set("faults", pick(append(target.Peek().FaultKinds(), "none")...))
	set("nodes", "3")
	set("workload", pick("write", "rmw"))
	if name != "redlock" {
		set("property", "all")
	}
	for _, p := range murphi.Params(target.Peek()) {
		if p.Flag == "guard" {
			set(p.Flag, pick(p.Values[1:]...))
		} else if p.Values != nil && random.IntN(6) == 0 {
			set(p.Flag, pick(p.Values...))
		}
	}
	for _, duration := range murphi.Durations(target.Peek()) {
		if random.IntN(4) == 0 {
			set(duration.Flag, pick("1s", "3s", "8s", "100s", "30%"))
		}
	}
	return plan, strings.Join(d.args(), " ")
}

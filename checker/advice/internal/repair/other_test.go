package repair_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestOtherRepair(t *testing.T) {
	const versionCheck = " --guard compare-version --workload rmw"
	type row struct{ lock, flags, want string }
	rows := []row{
		{"redis", "faults=failover", "redis" + versionCheck + " --faults failover"},
		{"redis", "guard=reject-lower faults=failover", "redis" + versionCheck + " --faults failover"},
		{"redis", "ttl=30s pause=45s", "redis --guard compare-version --ttl 30s --workload rmw --pause 45s"},
		{"redis", "acquire-error=succeeds faults=failover", "redis --acquire-error succeeds --guard compare-version --workload rmw --faults failover"},
		{"shedlock-jdbc", "faults=pause", "shedlock-jdbc --guard in-store --faults pause"},
		{"hazelcast", "faults=partition", "fenced-lock" + versionCheck + " --faults partition --property no-lost-update"},
		{"ttl-zombie-renewal", "faults=pause,crash", "ttl-zombie-renewal" + versionCheck + " --faults pause,crash --property no-lost-update"},

		{"row-lease", "faults=pause", ""}, // its fix keeps the data beside the lock
		{"pg-advisory-same-session", "faults=failover", ""},
		{"bullmq", "faults=failover", ""},                        // both holders run the same job
		{"redis", "workload=two-resources faults=failover", ""},  // one row has no version for both, and not-for rules out in-store
		{"redis", "guard=in-store faults=failover", ""},          // the failover would hit the version too
		{"redis", "workload=rmw faults=failover", ""},            // it is the fix
		{"redis", "property=no-stale-write faults=failover", ""}, // it allows a stale write
		{"redis", "property=grant-exclusion faults=failover", ""},
		{"redis", "workload=rmw faults=pause", "redis" + versionCheck + " --faults pause"},
		{"liquibase", "faults=reap", ""}, // its users cannot change the guard
	}
	offers := func(c row) bool { return c.want != "" }
	for _, c := range effort.SampleRows(t, 4, rows, offers) {
		t.Run(c.lock+" "+c.flags, func(t *testing.T) {
			p := plantest.Plan(plantest.Library(c.lock), c.flags)
			p.Request.ShortAdvice = true
			r := plantest.Must(plantest.Check(t.Context(), p))
			if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, Brief: true}); err != nil {
				t.Fatal(err)
			}
			got := ""
			if other := r.Exposure.Other; other != nil {
				got = other.Command
			}
			if r.Result.Verdict != checker.Unsafe || got != c.want {
				t.Errorf("got %s and %q, want UNSAFE and %q", r.Result.Verdict, got, c.want)
			}
		})
	}
}

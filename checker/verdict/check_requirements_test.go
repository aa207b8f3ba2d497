package verdict_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestRequirements(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const ms = time.Millisecond
	type options = []verify.Option
	for i, c := range []struct {
		name, violated string
		options        options
	}{
		{"k8s", "", options{verify.Outage(7999 * ms), verify.MaxFailover(23800 * ms), verify.Pause(time.Second)}},
		{"k8s", "keeps-lock", options{verify.Outage(8000 * ms), verify.Pause(time.Second)}},
		{"k8s", "fails-over", options{verify.Outage(ms), verify.MaxFailover(23799 * ms)}},
		{"k8s", "fails-over", options{verify.MaxFailover(23800*ms - time.Microsecond)}},
		{"k8s", "no-stale-write", options{verify.Outage(time.Minute), verify.Pause(time.Minute)}},
		{"k8s", "keeps-lock", options{verify.Outage(ms), verify.OutageKind(report.OutageSilent)}},
		{"k8s", "keeps-lock", options{verify.Outage(ms), verify.OutageKind("all")}},
		{"k8s", "", options{verify.Outage(9 * time.Second), verify.OutageKind(report.OutageHang)}},
		// When etcd's leader froze, real holders kept the lock with these pings and a TTL of 43s, and lost it with 10s.
		{"etcd-go", "", options{verify.Outage(2 * time.Second), verify.OutageKind("all"), verify.Param("ttl", 43), verify.Param("DialKeepAliveTime", "10s")}},
		{"etcd-go", "keeps-lock", options{verify.Outage(2 * time.Second), verify.OutageKind("all"), verify.Param("ttl", 10), verify.Param("DialKeepAliveTime", "10s")}},
		{"dynamodb", "", options{verify.Outage(time.Second)}},
		{"dynamodb", "keeps-lock", options{verify.Outage(200 * ms), verify.OutageKind(report.OutageLostResponse)}},
		{"dynamodb", "keeps-lock", options{verify.Outage(45 * time.Second), verify.Param("leaseDuration", 71)}},
		{"bullmq", "fails-over", options{verify.MaxFailover(35 * time.Second)}},
		{"bullmq", "", options{verify.MaxFailover(35 * time.Second), verify.Param("stalledInterval", 5000)}},
	} {
		r, err := verify.Check(t.Context(), c.name, c.options...)
		if err != nil {
			t.Fatal(err)
		}
		violated := ""
		if v := r.Violation(); v != nil {
			violated = v.Name
		}
		if violated != c.violated || violated == "" && r.Result.Verdict.String() != "safe" {
			t.Errorf("case %d: %s with %q violated, want %q", i, r.Result.Verdict, violated, c.violated)
		}
	}
	if _, err := verify.Check(t.Context(), "mongodb", verify.Outage(ms)); err == nil || !strings.Contains(err.Error(), "not modelled") {
		t.Errorf("an outage of mongodb: got %v", err)
	}
}

func TestAdviceOnSilentEtcdPassesWithItsShortestLease(t *testing.T) {
	p := planFor(t, "etcd-go", verify.Outage(2*time.Second), verify.OutageKind(report.OutageSilent),
		verify.Param("ttl", 20), verify.Param("DialKeepAliveTime", "10s"), verify.Param("DialKeepAliveTimeout", "5s"))
	plantest.Equal(t, "the verdict", plantest.Must(plantest.Check(t.Context(), p)).Result.Verdict.String(), "safe")
}

func TestTieInALoopAsksForNoEditOfItsModel(t *testing.T) {
	p := planFor(t, "consul-go", verify.Outage(4*time.Second),
		verify.Param("health-check", "off"), verify.Param("SessionTTL", "10s"), verify.Param("MonitorRetries", 100))
	r := plantest.Must(plantest.Check(t.Context(), p))
	if r.Tie == "" || strings.Contains(strings.Join(r.Notes, " "), "shorter delay") {
		t.Errorf("the tie is %q, with the notes %q", r.Tie, r.Notes)
	}
}

func TestSafeTimeIsNotCalledTheLease(t *testing.T) {
	p := planFor(t, "dynamodb-lock", verify.Outage(time.Second), verify.OutageKind(report.OutageFail),
		verify.Param("leaseDuration", 600), verify.Param("heartbeatPeriod", 1), verify.Param("safe-time", "1.5s"))
	r := plantest.Must(plantest.Check(t.Context(), p))
	steps := r.Violation().Trace.Steps
	if last := steps[len(steps)-1].Say; !strings.Contains(last, "safe time runs out") {
		t.Errorf("the last step is %q", last)
	}
	isLease := func(d report.Duration) bool { return d.Role == report.LeaseRole }
	plantest.Equal(t, "the lease", r.Config.Durations[slices.IndexFunc(r.Config.Durations, isLease)].Value, "10m")
}

func TestFailoverNamesOptionsThatPreventIt(t *testing.T) {
	r, err := verify.Check(t.Context(), "bullmq", verify.MaxFailover(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	for _, option := range []string{"skipStalledCheck", "maxStalledCount"} {
		if !strings.Contains(strings.Join(r.Caveats, " "), option) {
			t.Errorf("no caveat names %s: %q", option, r.Caveats)
		}
	}
}

func TestSafeNamesTheOutagesThatRemain(t *testing.T) {
	type row struct {
		name, want string
		options    []verify.Option
	}
	rows := []row{
		{"etcd-go", "silent 0s DialKeepAliveTime", nil},
		{"etcd-go", "", []verify.Option{verify.Param("DialKeepAliveTime", "10s")}},
		{"curator", "silent 3.333s sessionTimeoutMs", []verify.Option{verify.Param("sessionTimeoutMs", 10000)}},
		{"consul-go", "fail 0s MonitorRetries, silent 0s , lost-response 0s MonitorRetries", []verify.Option{verify.OutageKind(report.OutageHang)}},
		{"dynamodb", "silent 0s leaseDuration, lost-response 0s ", nil},
		{"patroni", "", nil},
	}
	hasRisks := func(r row) bool { return r.want != "" }
	for _, c := range effort.SampleRows(t, 3, rows, hasRisks) {
		r, err := plantest.Check(t.Context(), planFor(t, c.name, append(c.options, verify.Outage(4*time.Second))...))
		if err != nil {
			t.Fatal(err)
		}
		var risks []string
		for _, risk := range r.Requirements[0].Outage.Risks {
			risks = append(risks, string(risk.Kind)+" "+risk.From+" "+risk.Option)
			statesRisk := func(caveat string) bool {
				return strings.Contains(caveat, "(--outage-kind "+string(risk.Kind)+")") && strings.Contains(caveat, risk.Advice)
			}
			if !slices.ContainsFunc(r.Caveats, statesRisk) {
				t.Errorf("%s: no caveat says %q", c.name, risk)
			}
		}
		if got := strings.Join(risks, ", "); got != c.want || r.Violation() != nil {
			t.Errorf("%s: %s with the risks %q, want %q", c.name, r.Result.Verdict, got, c.want)
		}
	}
}

func planFor(t *testing.T, name string, options ...verify.Option) *plan.Plan {
	t.Helper()
	target, err := plan.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, verify.NewRequest(options...))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestOtherAnalysesRefuseRequirements(t *testing.T) {
	p := planFor(t, "k8s", verify.Timed(), verify.Outage(time.Minute))
	_, threshold := advice.Threshold(t.Context(), p, advice.Range{Flag: "max-pause"})
	_, chart := advice.Map(t.Context(), p, advice.Grid{X: "max-pause=1s..2s", Y: "max-delay=1s..2s"})
	_, explain := advice.Explain(t.Context(), planFor(t, "k8s", verify.Outage(time.Minute)))
	for i, err := range []error{threshold, chart, explain} {
		if err == nil || !strings.Contains(err.Error(), "--outage and --max-failover cannot") {
			t.Errorf("analysis %d: got %v", i, err)
		}
	}
}

func TestKeyHoldsRequirements(t *testing.T) {
	seen := map[string]bool{}
	for i, options := range [][]verify.Option{
		{}, {verify.Outage(time.Second)}, {verify.Outage(time.Minute)}, {verify.MaxFailover(time.Minute)},
		{verify.Outage(time.Second), verify.OutageKind(report.OutageSilent)},
		{verify.MaxFailover(time.Minute), verify.Param("stalledInterval", 5000)},
		{verify.MaxFailover(time.Minute), verify.Param("ttl", "1m")},
	} {
		key := verdict.Key(planFor(t, "bullmq", options...))
		if seen[key] {
			t.Errorf("case %d shares its key", i)
		}
		seen[key] = true
	}
}

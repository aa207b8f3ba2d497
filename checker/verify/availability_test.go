package verify_test

import (
	"strings"
	"testing"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/internal/effort"
)

func TestRequirements(t *testing.T) {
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

func TestRecommendation(t *testing.T) {
	effort.Slow(t)
	const k8s = "--leader-elect-lease-duration 64s --leader-elect-renew-deadline 62s --leader-elect-retry-period 1s"
	for _, c := range []struct {
		name, options string
		failover      time.Duration
		conflict      bool
	}{{"k8s", k8s, 69 * time.Second, false}, {"k8s", k8s, 68 * time.Second, true}, {"consul-go", "", time.Hour, false}} {
		p := planFor(t, c.name, verify.Pause(2*time.Second), verify.Outage(time.Minute), verify.MaxFailover(c.failover))
		found, err := p.Tolerances(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if r := found.Recommendation; r.Options != c.options || r.Conflict != c.conflict || r.Undecided {
			t.Errorf("%s: got %+v, want %q and conflict %t", c.name, r, c.options, c.conflict)
		}
	}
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

func recommendationFor(t *testing.T, name string, options ...verify.Option) *report.Recommendation {
	t.Helper()
	found, err := planFor(t, name, append(options, verify.Timed())...).Tolerances(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return found.Recommendation
}

func TestRecommendationForFailoverAlone(t *testing.T) {
	r := recommendationFor(t, "dynamodb", verify.MaxFailover(time.Minute))
	if want := "--leaseDuration 10"; r.Options != want {
		t.Errorf("got %q, want %q: the client refuses less than two heartbeat periods", r.Options, want)
	}
	if !strings.Contains(r.Caution, "no pause or outage") {
		t.Errorf("got the caution %q, want one about the lack of margin", r.Caution)
	}
}

func TestRecommendationConfirmsPropertyAsChecked(t *testing.T) {
	r := recommendationFor(t, "k8s", verify.Outage(time.Second), verify.Properties("mutual-exclusion"))
	if want := "--faults none --timing bounded --property mutual-exclusion"; !strings.HasSuffix(r.Command, want) {
		t.Errorf("got %q, want it to end with %q", r.Command, want)
	}
}

func planFor(t *testing.T, name string, options ...verify.Option) *verify.Plan {
	t.Helper()
	target, err := verify.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Plan(verify.NewRequest(options...))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestOtherAnalysesRefuseRequirements(t *testing.T) {
	p := planFor(t, "k8s", verify.Timed(), verify.Outage(time.Minute))
	_, threshold := p.Threshold(t.Context(), verify.Range{Flag: "max-pause"})
	_, chart := p.Map(t.Context(), verify.Grid{X: "max-pause=1s..2s", Y: "max-delay=1s..2s"})
	_, explain := planFor(t, "k8s", verify.Outage(time.Minute)).Explain(t.Context())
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
		{verify.MaxFailover(time.Minute), verify.Param("stalledInterval", 5000)},
		{verify.MaxFailover(time.Minute), verify.Param("ttl", "1m")},
	} {
		key := planFor(t, "bullmq", options...).Key()
		if seen[key] {
			t.Errorf("case %d shares its key", i)
		}
		seen[key] = true
	}
}

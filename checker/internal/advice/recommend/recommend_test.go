package recommend_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// The lease is 10s, the work takes 6s, and a partition adds 1s. Only package verify can make a
// check that runs, so the tests use its thin wrappers.
var lease = verify.FromFS(os.DirFS("../testdata"), "lease.murphi")

func recommendation(t *testing.T, target *verify.Target, req verify.Request) *report.Recommendation {
	t.Helper()
	req.Timed = true
	p, err := target.Plan(req)
	if err != nil {
		t.Fatal(err)
	}
	found, err := p.Tolerances(t.Context())
	if err != nil || found.Limit != nil {
		t.Fatal(err, found)
	}
	return found.Recommendation
}

func summary(r *report.Recommendation) string {
	if r == nil {
		return "none"
	}
	words := []string{r.Options, r.Obstacle}
	for i, set := range []bool{r.Keep, r.Trade, r.Shorter, r.Conflict, r.Partition, r.Undecided, r.Command == ""} {
		if set {
			words = append(words, []string{"keep", "trade", "shorter", "conflict", "partition", "undecided", "unconfirmed"}[i])
		}
	}
	for _, f := range r.Figures {
		if f.Worse && !f.Partition {
			words = append(words, f.Figure+":"+f.Before+">"+f.After)
		}
	}
	if c := r.Concession; c != nil {
		words = append(words, fmt.Sprintf("or %s without headroom %t, partition %t", c.Settings[0].After, c.Headroom, c.Partition))
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// With a fifth of headroom, a pause P in a partition needs a lease above 7s + 1.2 P.
func TestLeaseEqualsTheClosedForm(t *testing.T) {
	const figuresOf8s = "pause:4s>2s delay:3.5s>1.5s drift:66.67%>33.34% clock-jump:4s>2s"
	for _, c := range []struct {
		req  verify.Request
		want string
	}{
		{verify.Request{}, "none"},
		{verify.Request{Pause: "2.499s"}, "--ttl 10s keep partition"},
		{verify.Request{Pause: "2.5s"}, "--ttl 11s partition failover:10s>11s"},
		{verify.Request{Pause: "1h"}, "no ttl of up to 1h is enough unconfirmed"},
		{verify.Request{Params: map[string]string{"work": "20s"}}, "--ttl 25s failover:10s>25s"},
		{verify.Request{MaxFailover: "10s"}, "--ttl 10s keep partition"},
		{verify.Request{MaxFailover: "8s"}, "--ttl 8s trade shorter partition " + figuresOf8s},
		{verify.Request{MaxFailover: "7s"}, "--ttl 8s trade shorter conflict partition unconfirmed " + figuresOf8s + " or 7s without headroom false, partition true"},
		{verify.Request{MaxFailover: "6s"}, "--ttl 8s trade shorter conflict partition unconfirmed " + figuresOf8s},
		{verify.Request{Pause: "1s", Faults: "restart=1"}, "no ttl of up to 1h is enough with --faults restart=1 unconfirmed"},
	} {
		if got := summary(recommendation(t, lease, c.req)); got != c.want {
			t.Errorf("pause %q, failover %q, %v:\n got %s\nwant %s", c.req.Pause, c.req.MaxFailover, c.req.Params, got, c.want)
		}
	}
}

// A product has a deadline and an interval besides its lease. The slow tests of package verify
// check such settings independently.
func TestProductKeepsItsProportionsUnlessTheFailoverForbidsIt(t *testing.T) {
	k8s, err := verify.Library("k8s")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		req  verify.Request
		want string
	}{
		{verify.Request{Outage: "60s"}, "[15s>150s 10s>100s 2s>20s] false"},
		{verify.Request{Outage: "60s", MaxFailover: "120s"}, "[15s>100s 10s>75s 2s>2s] false"},
		{verify.Request{MaxFailover: "20s"}, "[15s>15s 10s>10s 2s>1s] true"},
	} {
		r := recommendation(t, k8s, c.req)
		var changes []string
		for _, o := range r.Settings {
			changes = append(changes, o.Before+o.InEffect+">"+o.After)
		}
		if got := fmt.Sprint(changes, r.Trade); got != c.want || len(r.Varied) != 3 || r.Command == "" {
			t.Errorf("outage %q, failover %q: got %s after varying %v, want %s", c.req.Outage, c.req.MaxFailover, got, r.Varied, c.want)
		}
	}
}

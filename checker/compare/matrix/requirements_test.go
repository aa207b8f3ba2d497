package matrix

import (
	"strings"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestRequirementsAreOneCheckForEachProduct(t *testing.T) {
	if _, _, err := Requirements(Request{}); !matches(errorText(err), "need the products") {
		t.Errorf("without products, got the error %v", err)
	}

	const gap = "--writes 2 is not modelled"
	for _, c := range []struct {
		req       request.Request
		listed    bool
		uncovered string
	}{
		{request.Request{}, false, ""}, // the job does not matter to availability
		{request.Request{Timed: true}, false, gap},
		{request.Request{Pause: "1s"}, false, gap},
		{request.Request{Faults: "all"}, false, gap},
		{request.Request{Faults: "crash"}, true, gap},
	} {
		c.req.MaxFailover = "1m"
		c.req.Params = params{"writes": "2"}
		s, _, err := Requirements(Request{Protocols: []string{"redisson", "k8s"}, Request: c.req})
		if err != nil || len(s.Checks) != 2 {
			t.Fatalf("got %v and the error %v", s, err)
		}
		if got := s.Checks[1]; got.Expect.Text != "safe" || got.ListedFaults != c.listed || got.Uncovered != c.uncovered || s.Checks[0].Uncovered != "" {
			t.Errorf("%+v: got --expect %s, listed faults %t and %q", c, got.Expect.Text, got.ListedFaults, got.Uncovered)
		}
	}
}

func TestOneLockWithoutARequirementDoesNotEndATable(t *testing.T) {
	for _, expect := range []string{"", report.AnyResult, report.NoDataLoss} {
		for _, req := range []request.Request{{Outage: "5s"}, {Outage: "5s", MaxFailover: "2m"}} {
			s, _, err := Requirements(Request{Protocols: []string{"redis", "redisson"}, Expect: expect, Request: req})
			if err != nil {
				t.Fatal(err)
			}
			b := batch.New(s, batch.Options{})
			if err := b.Run(t.Context(), nil); err != nil {
				t.Fatal(err)
			}
			redis, redisson := &b.Comparison.Checks[0], &b.Comparison.Checks[1]
			if !redis.Open() || redis.Verdict() != "incomplete" || !strings.Contains(redis.Untested, "never renews") || redisson.Verdict() != "safe" {
				t.Errorf("expecting %q: redis is %s (%s), and redisson %s", expect, redis.Verdict(), redis.Untested, redisson.Verdict())
			}
			if answersTakeover := len(redis.Report.Requirements) == 1; answersTakeover != (req.MaxFailover != "") {
				t.Errorf("redis has the requirements %+v", redis.Report.Requirements)
			}
		}
	}

	for outage, locks := range map[string][]string{"5s": {"redis", "redis-py"}, "soon": {"redisson", "etcd"}} {
		if _, _, err := Requirements(Request{Protocols: locks, Request: request.Request{Outage: outage}}); err == nil {
			t.Errorf("%v have an outage of %s", locks, outage)
		}
	}
}

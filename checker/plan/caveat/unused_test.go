package caveat_test

import (
	"testing"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// firstFix returns what the first gap of a check advises, or "".
func firstFix(t *testing.T, p *plan.Plan) string {
	t.Helper()
	gaps := plantest.Must(plantest.Check(t.Context(), p)).Result.Gaps
	if gaps == nil {
		return ""
	}
	return gaps[0].Fix
}

func TestWriteTimeoutNeedsADelayOrLatency(t *testing.T) {
	for words, want := range map[string]string{
		"pause=5s":             "add --delay with the longest that a write can be held up",
		"pause=5s travel=10ms": "",
		"delay=500ms":          "",
	} {
		if got := firstFix(t, plantest.Plan(library("redis"), "job-time=5s write-timeout=1s "+words)); got != want {
			t.Errorf("%s: got %q", words, got)
		}
	}
}

func TestFaultWhoseConditionIsNeverTrueIsAGap(t *testing.T) {
	for condition, isGap := range map[string]bool{"holds(c) & version = 0": true, "holds(c) & paused[c]": false} {
		reap := `rule "Reap"  --! fault reap delay [2 * TTL, inf)` + "\n" + condition + " ==> begin undefine holder; note_expiry(c); end;"
		p := plantest.Plan(plantest.Heartbeat(plantest.WithRules(reap)...), "pause=5s faults=reap clients=2")
		if got := firstFix(t, p); (got != "") != isGap {
			t.Errorf("%s: got %q", condition, got)
		}
	}
}

func TestTimeoutThatMayBeMeantAsTheLeaseIsAGap(t *testing.T) {
	for _, c := range []struct {
		lock  string
		req   request.Request
		typed bool
		want  string
	}{
		{"redis-py", request.Request{Pause: "8s", Params: flags{"job-time": "1s"}}, true, "give that with --lock-timeout"},
		{"redis-py", request.Request{Pause: "8s"}, true, "give that with --lock-timeout, and give --job-time"},
		{"redis-py", request.Request{MaxFailover: "1m"}, true, "give that with --lock-timeout"},
		{"kazoo", request.Request{Timed: true, Faults: "none", Params: flags{"clients": "2"}}, true, "give that with --session-timeout"},
		{"redis-py", request.Request{Pause: "8s", Params: flags{"job-time": "1s"}}, false, ""},
		{"redis-py", request.Request{Pause: "8s", Params: flags{"job-time": "1s", "ttl": "20s"}}, true, ""},
		{"redis-py", request.Request{Faults: "crash"}, true, ""},
		{"redis", request.Request{Pause: "8s", Params: flags{"job-time": "1s"}}, true, ""},
	} {
		c.req.Timeout = time.Hour
		if c.typed {
			c.req.TypedTimeout = time.Hour
		}
		if got := firstFix(t, plantest.Must(verdict.Plan(library(c.lock), c.req))); got != c.want {
			t.Errorf("%s, %+v: got %q", c.lock, c.req, got)
		}
	}
}

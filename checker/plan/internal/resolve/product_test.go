package resolve_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

func planOf(name string, req request.Request) (*plan.Plan, error) {
	return plantest.Must(plan.Library(name)).Plan(req)
}

func TestAFixedIntervalIsNeverShortened(t *testing.T) {
	for _, c := range []struct {
		lock, given, want string
		isNoted           bool
	}{
		{"redisson", "2s", "10.1s", true},
		{"redisson", "0m 2s", "10.1s", true},
		{"redisson", "ttl/10", "10.1s", true},
		{"redisson", "20s", "20s", true},
		{"redisson", "10.1s", "10.1s", false},
		{"shedlock-jdbc", "15s", "15s", false},
		{"shedlock-jdbc", "2s", "15s", true},
		{"bullmq", "2s", "2s", false},
		{"ttl-watchdog", "2s", "2s", false},
	} {
		p := plantest.Must(planOf(c.lock, request.Request{Timed: true, Params: map[string]string{"renew": c.given}}))
		p = plantest.Must(p.Target.Plan(p.Request))
		renew, _ := p.DurationOf("renew")
		notes := strings.Count(strings.Join(p.Request.Origins, "\n"), "has this setting")
		if renew.Text != c.want || notes > 1 || (notes == 1) != c.isNoted || p.Settings.Params["renewal"] != "checked" {
			t.Errorf("%+v: renews every %s with %q", c, renew.Text, p.Request.Origins)
		}
	}
}

func TestAFixedIntervalFollowsALeaseThatAdviceTries(t *testing.T) {
	p := plantest.Must(planOf("redisson", request.Request{Timed: true, Params: map[string]string{"renew": "12s"}}))
	longer := plantest.Must(p.With(plan.Change{Durations: map[string]string{"ttl": "60s"}}))
	if renew, _ := longer.DurationOf("renew"); renew.Text != "20.1s" {
		t.Errorf("it renews every %s", renew.Text)
	}
}

func TestAFixedIntervalThatIsNoShareOfTheLease(t *testing.T) {
	for given, want := range map[string]string{"0": "500ms", "100ms": "500ms", "2s": "2s", "ttl/1000": "500ms", "ttl/10": "6s"} {
		etcd := plantest.Must(planOf("etcd-go", request.Request{Timed: true, Params: map[string]string{"poll": given}}))
		if poll, _ := etcd.DurationOf("poll"); poll.Text != want {
			t.Errorf("with --poll %s, it polls every %s", given, poll.Text)
		}
	}
}

func TestSettingsThatALockLacks(t *testing.T) {
	type params = map[string]string
	for _, c := range []struct {
		lock string
		req  request.Request
		want string
	}{
		{"sqs", request.Request{Params: params{"workload": "rmw"}}, "sqs does not take --workload: it asks only"},
		{"cron-lock", request.Request{Pause: "1s"}, "cron-lock does not take --pause"},
		{"liquibase", request.Request{Params: params{"renew": "1s"}}, "no lease to renew"},
		{"liquibase", request.Request{Params: params{"renewal": "checked"}}, "no lease to renew"},
		{"liquibase", request.Request{Params: params{"renew": "1s", "renewal": "off"}, Literal: true}, "<nil>"},
		{"k8s", request.Request{Params: params{"renew": "1s"}, Literal: true}, "--leader-elect-retry-period"},
		{"redisson", request.Request{Params: params{"renew": "0s"}}, "must be positive"},
		{"redisson", request.Request{Params: params{"renew": "soon"}}, `not "soon"`},
		{"shedlock-redis", request.Request{Params: params{"renew": "1s", "ttl": "29s"}}, "below 30s"},
		{"shedlock-redis", request.Request{Params: params{"ttl": "29s"}}, "<nil>"},
		{"shedlock-redis", request.Request{Params: params{"ttl": "29s", "lockAtLeastFor": "30s"}}, "cannot exceed"},
	} {
		if _, err := planOf(c.lock, c.req); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s with %v: got %v, want %q", c.lock, c.req.Params, err, c.want)
		}
	}
}

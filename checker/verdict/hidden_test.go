package verdict_test

import (
	"testing"

	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/specs"
)

func TestWhichChecksHideAJobWithFencedReads(t *testing.T) {
	for _, c := range []struct {
		words string
		edit  []string
		want  bool
	}{
		{"guard=fencing", nil, true},
		{"guard=fencing reads=fenced", nil, true},
		{"guard=fencing reads=plain", nil, false},
		{"guard=fencing workload=write", nil, false},
		{"", nil, false},
		{"guard=fencing", []string{"--! param reads", "--"}, false},
	} {
		if got := verdict.HidesFencedReads(plantest.Plan(plantest.Text(specs.Starter, c.edit...), c.words)); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestWhichChecksHideAStuckLock(t *testing.T) {
	for p, want := range map[*plan.Plan]bool{
		plantest.Plan(plantest.Heartbeat(), "pause=1s"):                         true,
		plantest.Plan(plantest.Heartbeat(), "pause=1s property=all"):            true,
		plantest.Plan(plantest.Heartbeat(), "pause=1s property=no-stale-write"): false,
		plantest.Plan(plantest.Heartbeat(), "faults=pause"):                     false,
		plantest.Plan(plantest.Heartbeat(), "max-failover=1m"):                  false,
		plantest.Plan(plantest.Model("lease"), "pause=1s"):                      false,
	} {
		if got := verdict.HidesStuckLock(p); got != want {
			t.Errorf("%s: got %t", p.Command(), got)
		}
	}
}

func TestThirdClientIsSearchedForLostDataFirst(t *testing.T) {
	const tries = "tries=clients"
	const data = "own, third client/data@25000"
	const both = data + ", third client@25000"
	plantest.CheckRules(t, []plantest.Rule{
		{"nothing is found", tries, script{"own": "HHH", "third client/data": "H--", "third client": "HHH"}, both, "SAFE HHH"},
		{"a timeout ends the first", tries, script{"own": "HHH", "third client/data": "?-- time"}, data, "INCOMPLETE ??? time"},
		{"only the data is asked for", tries + " property=no-stale-write", script{"own": "H--", "third client": "H--"}, "own, third client@25000", "SAFE H"},
	})
}

package verdict_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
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

// Asking for more clients must not hide what the default number shows.
func TestSearchThatRunsOutFallsBackOnFewerClients(t *testing.T) {
	const tries, tooLarge = "tries=workload property=no-stale-write ", "??- states"
	const whole = "own, reads@100000, reads/none@100000"
	// A script calls any other number of clients "third client", also a smaller one.
	const smaller = ", reads/third client/data@100000"
	const ranOut = "SAFE HHH; a job with fenced reads (no harm was found, but the search finished only without faults)"
	with := func(reads, fewer string) script {
		return script{"own": "HHH", "reads": reads, "reads/none": "H--", "reads/third client/data": fewer, "4": "HHH"}
	}
	plantest.CheckRules(t, []plantest.Rule{
		{"two lose an update", tries + "clients=3", with(tooLarge, "V--"), whole + smaller + smaller, "UNSAFE V???"},
		{"two do not", tries + "clients=3", with(tooLarge, "H--"), whole + smaller, ranOut},
		{"nor do three", tries + "clients=4", with(tooLarge, "H--"), whole + smaller + smaller, ranOut},
		{"two are asked for", tries + "clients=2", with(tooLarge, "V--"), whole, ranOut},
		{"the whole search ends", tries + "clients=3", with("H--", "V--"), "own, reads@100000", "SAFE HHH"},
		{"the smaller one has a bug", tries + "clients=3", with(tooLarge, "bug"), whole + smaller, "error"},
	})
}

func TestOnlyASearchBehindADefaultForSomePropertiesIsSliced(t *testing.T) {
	s := plantest.NewScenario(t, "tries=clients", script{"own": "HHH", "third client/data": "H--", "third client": "HHH"})
	plantest.Must(s.Reach())
	for name, want := range map[string]bool{"third client/data": true, "third client": false} {
		if got := s.Received[name]; got.Sliced != want || got.MaxZonesOfState != budget.ZonesOfState {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestLongJobThatRunsOutIsNamedAsSuch(t *testing.T) {
	p := plantest.Plan(plantest.Library("redis"), "ttl=30s pause=25s faults=crash property=no-stale-write")
	safe := plantest.Must(p.Run(t.Context(), plan.Settings{}))
	res := plantest.Must(verdict.SearchDefaults(budget.Shared(t.Context(), 1), p, safe, verdict.Question{}))
	if res.Verdict != checker.Safe || len(res.Shortfalls) != 1 || res.Shortfalls[0].With != "a long job" || res.Shortfalls[0].EachAlone {
		t.Errorf("got %s with %+v", plantest.Outcome(res), res.Shortfalls)
	}
}

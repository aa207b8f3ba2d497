package plan_test

import (
	"context"
	"fmt"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

// crowd is a lock that admits a second holder once three workers have asked for it.
func crowd(pairs ...string) *plan.Target {
	return plantest.Text(mutex, append(pairs,
		"var inside:", "var inside, asked:", "clear inside;", "clear inside; clear asked;",
		"forall d: client do !inside[d] end ==>", `forall d: client do !inside[d] end |
			exists d: client do exists e: client do d != e & d != c & e != c & asked[d] & asked[e] end end ==>`,
		"inside[c] := true;", "inside[c] := true; asked[c] := true;")...)
}

func prove(t *testing.T, target *plan.Target, limits request.Limits) *checker.Result {
	return plantest.Must(plantest.Plan(target, "prove").Run(t.Context(), limited(limits)))
}

func TestProofThatFailsSearchesMoreClientsWithinTheirRange(t *testing.T) {
	wide := []string{"workers 1..2", "workers 1..4"}
	for name, c := range map[string]struct {
		target *plan.Target
		limits request.Limits
		want   string
	}{
		"a correct lock":          {plantest.Text(mutex), request.Limits{}, "safe 2"},
		"three may be searched":   {crowd(wide...), request.Limits{}, "unsafe 3"},
		"only two may":            {crowd(), request.Limits{}, "incomplete 2"},
		"two reach the limit":     {crowd(), request.Limits{MaxStates: 3}, "incomplete 1"},
		"one may not be searched": {plantest.Text(mutex, "workers 1..2", "workers 2..2"), request.Limits{}, "safe 0"},
	} {
		res := prove(t, c.target, c.limits)
		plantest.Equal(t, name, fmt.Sprint(res.Verdict, " ", res.Proof.Clients), c.want)
	}
}

func TestProofClaimsTheInvariantsAndCountsItsSteps(t *testing.T) {
	const goal = `liveness "free" forall c: client do !inside[c] end;
cover "busy" exists c: client do inside[c] end;
cover "crowded" false;
`
	res := prove(t, plantest.Text(mutex+goal), request.Limits{})
	var got []string
	for _, q := range res.Properties {
		got = append(got, q.Name)
	}
	for _, cover := range res.Covers {
		got = append(got, cover.Name)
	}
	for _, rule := range res.Rules {
		got = append(got, fmt.Sprint(rule.Name, ":", rule.Taken > 0))
	}
	plantest.Equal(t, "the result", got, "[one-holder no-run-time-error busy Enter:true Exit:true]")
}

func TestCounterexampleOfAProofIsRestoredWithItsClients(t *testing.T) {
	p := plantest.Plan(crowd("workers 1..2", "workers 1..4"), "prove")
	res := plantest.Must(p.Run(t.Context(), plan.Settings{}))
	plantest.Equal(t, "the clients", plantest.Must(p.TracePlan(res)).Clients(), "3")
	plantest.Equal(t, "the violations", plantest.Must(p.Restore(res)).Violated(), "[one-holder]")

	if _, err := plantest.Plan(plantest.Text(mutex, "workers 1..2", "workers 1..4"), "prove").Restore(res); err == nil {
		t.Error("a correct lock has the run")
	}
	if proved := (&checker.Result{Verdict: checker.Safe, Proof: res.Proof}); plantest.Must(p.TracePlan(proved)) != p {
		t.Error("a SAFE has a plan of its own")
	}
}

func TestObstacleOfAProofHasItsPlace(t *testing.T) {
	const plain = `const N: 2; type client: scalarset(N); var last: client; done: boolean;
startstate begin undefine last; done := false; end;
rule begin STEP end;
invariant done | isundefined(last);`
	for step, want := range map[string]string{
		"done := true;":                    "",
		"done := N > 5;":                   "code or a type that depends on the number of clients (m.murphi:3:20)",
		"for c: client do last := c; end;": "code that depends on the order of the clients (m.murphi:3:29)",
	} {
		plantest.Equal(t, step, plantest.Plan(plantest.Text(plain, "STEP", step), "prove").ProofObstacle(), want)
	}
}

func TestProofsOfARowShareAProgramButNotTheirFaults(t *testing.T) {
	const faults = `ruleset c: client do
  rule "Forget"  --! fault restart
    begin inside[c] := true; end;
  rule "Crash"  --! fault crash
    begin inside[c] := false; end;
end;
`
	p := plantest.Plan(plantest.Text(mutex+faults), "faults=none")
	s := plan.Settings{Method: plan.Proof, Goals: p.Properties, Limits: request.Limits{InTable: true}}
	for _, c := range [][2]string{{"none", "safe"}, {"restart", "incomplete"}, {"crash", "safe"}} {
		cell := plantest.Must(p.SwitchFaults(c[0]))
		plantest.Equal(t, c[0], plantest.Must(cell.Run(t.Context(), s)).Verdict, c[1])
	}

	s.Method = plan.ProofWithoutStalls
	if res := plantest.Must(p.Run(t.Context(), s)); res != nil {
		t.Errorf("a model without stalls has the coarser proof %v", res.Verdict)
	}
}

func TestInterruptedProofIsUndecided(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	p := libraryPlan("ttl-fencing", "faults=pause")
	res, err := p.Run(ended, plan.Settings{Method: plan.Proof, Goals: []string{plantest.LostData}})
	if err != nil || res.Verdict != checker.Incomplete || !res.CutShort() {
		t.Errorf("got %+v, %v", res, err)
	}
}

func TestProofOfAQueueUsesItsOverlay(t *testing.T) {
	p := libraryPlan("zkqueue", "prove faults=none")
	res := plantest.Must(p.Run(t.Context(), plan.Settings{}))
	plantest.Equal(t, "the proof", fmt.Sprint(res.Verdict, " ", res.Proof.Model), "safe proof/zkqueue-unbounded.murphi")

	exact := plantest.Must(libraryPlan("zkqueue", "faults=none").Run(t.Context(), plan.Settings{}))
	for i, rule := range exact.Rules {
		if counted := res.Rules[i]; counted.Name != rule.Name || (counted.Taken > 0) != (rule.Taken > 0) {
			t.Errorf("the proof has %+v, and an exact search %+v", counted, rule)
		}
	}
}

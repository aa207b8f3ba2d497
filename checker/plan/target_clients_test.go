package plan_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

// mutex is a lock for one or two workers, whose flag is not called clients.
const mutex = plantest.Header + `const N: 2;  --! param workers 1..2 "number of workers"
  SPARE: 1;  --! param spare 1..2 "has no effect"
type client: scalarset(N);
var inside: array [client] of boolean;
function believes(c: client): boolean;  --! observe
begin return inside[c]; end;
startstate begin clear inside; end;
ruleset c: client do
  rule "Enter" forall d: client do !inside[d] end ==> begin inside[c] := true; end;
  rule "Exit" inside[c] ==> begin inside[c] := false; end;
end;
invariant "one-holder" forall c: client do forall d: client do c = d | !inside[c] | !inside[d] end end;
`

func TestWhichNumbersOfClientsNeedAProof(t *testing.T) {
	workers, fixed, none := plantest.Text(mutex), plantest.Model("lease"), plantest.Text(tinyLock)
	plantest.Equal(t, "the flags", []string{workers.ClientsFlag(), fixed.ClientsFlag(), plantest.Library("ttl").ClientsFlag()}, "[workers  clients]")
	for _, c := range []struct {
		target      *plan.Target
		flag, value string
		want        bool
	}{
		{workers, "workers", "2", false},
		{workers, "workers", "3", true},
		{workers, "workers", "0", false},
		{workers, "workers", "many", false},
		{workers, "workers", " ANY ", true},
		{workers, "clients", "any", true},
		{workers, "spare", "3", false},
		{fixed, "clients", "2", false},
		{fixed, "clients", "3", true},
		{fixed, "", "any", false},
		{none, "clients", "3", false},
	} {
		asks := c.target.AsksForProof(&request.Request{Params: map[string]string{c.flag: c.value}})
		if got := c.target.NeedsProof(c.flag, c.value); got != c.want || asks != c.want {
			t.Errorf("--%s %q: got %t, and for a request %t", c.flag, c.value, got, asks)
		}
	}
}

func TestOnlyAnInvalidNumberOfClientsMentionsTheProof(t *testing.T) {
	target := plantest.Text(mutex)
	for flag, want := range map[string]bool{"workers": true, "spare": false} {
		_, err := target.Plan(request.Request{Params: map[string]string{flag: "0"}})
		problem, _ := target.CheckParam(flag, "0")
		for _, text := range []string{err.Error(), problem} {
			if strings.Contains(text, "any asks for a proof") != want {
				t.Errorf("--%s 0: got %q", flag, text)
			}
		}
	}
	if problem, _ := target.CheckParam("workers", "2"); problem != "" {
		t.Errorf("a valid number has the problem %q", problem)
	}
}

// A counterexample of --prove could have more clients than were asked for, unless a range bounds them.
func TestProofTakesANumberOfClientsOnlyWithAParameter(t *testing.T) {
	for _, c := range []struct {
		target      *plan.Target
		flag, value string
		isAccepted  bool
	}{
		{plantest.Text(mutex), "workers", "5", true},
		{plantest.Model("lease"), "clients", "any", true},
		{plantest.Model("lease"), "clients", "5", false},
	} {
		_, err := c.target.Plan(request.Request{Prove: true, Params: map[string]string{c.flag: c.value}})
		if (err == nil) != c.isAccepted {
			t.Errorf("--%s %s: got %v", c.flag, c.value, err)
		}
	}
}

func TestRangeOfClientsIsExceededOnlyAsFarAsAVerdictNeeds(t *testing.T) {
	for _, c := range []struct {
		target  *plan.Target
		clients int
		want    string // how many, and whether the model was resized
	}{
		{plantest.Text(mutex, "N: 2", "N: 1"), 2, "2 false"},
		{plantest.Text(mutex), 1, "1 false"},
		{plantest.Text(mutex), 3, "3 true"},
		{plantest.Text(mutex), 4, "refused"},
		{plantest.Model("lease"), 4, "4 true"},
		{plantest.Text(mutex, "1..2 \"number", "1..3 \"number", "scalarset(N);", "scalarset(N);  --! names A B"), 3, "3 false"},
	} {
		got := "refused"
		if exact, err := plantest.Plan(c.target, "").WithClients(c.clients); err == nil {
			got = fmt.Sprint(exact.Clients(), exact.Target.Resized)
		}
		plantest.Equal(t, fmt.Sprint(c.clients, " clients"), got, c.want)
	}
}

func TestAnalysisWithoutAProofNamesTheNumbersThatItTakes(t *testing.T) {
	for target, want := range map[*plan.Target]string{
		plantest.Text(mutex):    "a map needs --workers from 1 to 2",
		plantest.Model("lease"): "a map needs the model's own number of clients",
	} {
		if err := plantest.Plan(target, "clients=any").RequireExactClients("a map"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestResultForAnyClientsBelongsToThePlanOfItsSize(t *testing.T) {
	target := plantest.Text(mutex)
	anyNumber, two := plantest.Plan(target, "workers=any"), plantest.Plan(target, "")
	result := func(verdict checker.Verdict, asked string) *checker.Result {
		return &checker.Result{Verdict: verdict, Proof: &checker.Proof{Asked: asked, Clients: 3}}
	}
	for name, c := range map[string]struct {
		plan *plan.Plan
		res  *checker.Result
		want string
	}{
		"a violation":     {anyNumber, result(checker.Unsafe, "any"), "3 "},
		"a proof":         {anyNumber, result(checker.Safe, "any"), "2 "},
		"another result":  {anyNumber, result(checker.Unsafe, ""), "2 any"},
		"no result":       {anyNumber, nil, "2 any"},
		"another request": {two, result(checker.Unsafe, "any"), "2 "},
	} {
		exact := c.plan.ExactPlan(c.res)
		plantest.Equal(t, name, fmt.Sprint(exact.Clients(), " ", exact.Request.AnyClients), c.want)
	}
}

func TestNumberOfClientsFollowsItsParameter(t *testing.T) {
	for p, want := range map[*plan.Plan]int{
		plantest.Plan(plantest.Text(mutex), "workers=1"): 1,
		leasePlan(""):               2,
		plantest.PlanWith(tinyLock): 0,
	} {
		plantest.Equal(t, p.Command(), p.Clients(), fmt.Sprint(want))
	}
}

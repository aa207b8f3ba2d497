package plan_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/vm"
	"lockcheck/specs"
)

// forceProofWithoutStalls runs that proof alone, without the searches that precede it.
func forceProofWithoutStalls(t *testing.T, p *plan.Plan, invariant string) *checker.Result {
	t.Helper()
	res, err := p.Run(t.Context(), plan.Settings{Method: plan.ProofWithoutStalls, Goals: []string{invariant}, Limits: request.Limits{MaxStates: 150_000}})
	if err != nil {
		t.Fatal(err)
	}
	return res
}

// lostData returns the invariants about lost data that a small search finds violated.
func lostData(t *testing.T, p *plan.Plan) []string {
	t.Helper()
	res, err := p.Run(t.Context(), plan.Settings{Limits: request.Limits{MaxStates: 300_000}, NoTraces: true})
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(res.Violated(), func(name string) bool { return !words.LosesData(name) })
}

func TestNoProofWithoutStallsWhereDataIsLost(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	entries, err := specs.All()
	if err != nil {
		t.Fatal(err)
	}
	names := []string{"ttl-fencing", "zkqueue"}
	if effort.Includes(t, effort.Exhaustive) {
		names = nil
		for _, e := range entries {
			names = append(names, e.Name)
		}
	}

	outcomes := map[string]int{}
	for _, name := range names {
		target, _ := plan.Library(name)
		for _, fault := range append([]string{"none"}, target.Peek().FaultKinds()...) {
			p, err := verdict.Plan(target, request.Request{Faults: fault})
			if err != nil || p.Request.Timed || !vm.HasStalls(p.Model) {
				continue
			}
			for _, invariant := range lostData(t, p) {
				res := forceProofWithoutStalls(t, p, invariant)
				if res.Verdict == checker.Safe {
					t.Fatalf("%s: %s is violated, but proved", p.Command(), invariant)
				}
				outcomes[res.Limit.Kind]++
			}
		}
	}
	if t.Log(outcomes); outcomes[checker.LimitAbstraction] < 10 {
		t.Error("too few proofs got as far as an alarm")
	}
}

// withCrowdBug makes storage forget its token whenever a client queues, once so many different ones have.
// No rule reads newcomer, but a proof must keep it.
func withCrowdBug(t *testing.T, p *plan.Plan, clients int) *plan.Plan {
	const file = "part/zkqueue-helpers.murphi"
	const create = "procedure create(c: client; t: token);\nbegin\n"
	p = patchedPlan(t, p, file, create, "var seen: array [client] of boolean; crowd: 0..4; newcomer: client;\n"+create)
	p = patchedPlan(t, p, file, "startstate begin\n", "startstate begin clear seen; crowd := 0;\n")
	return patchedPlan(t, p, file, create, create+fmt.Sprintf(`
		if !seen[c] & crowd < 4 then seen[c] := true; crowd := crowd + 1; newcomer := c; end;
		if crowd >= %d then mark[1] := 0; end;`, clients))
}

func TestNoProofWithoutStallsOfABugThatNeedsMoreClients(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const invariant = "no-stale-write"
	target, _ := plan.Library("zkqueue-fencing")
	planFor := func(clients int) *plan.Plan {
		p, err := verdict.Plan(target, request.Request{Faults: "pause", Properties: []string{invariant}, Params: map[string]string{"clients": strconv.Itoa(clients)}})
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	if res := forceProofWithoutStalls(t, planFor(2), invariant); res.Verdict != checker.Safe {
		t.Fatalf("the correct lock is not proved: %+v", res.Limit)
	}

	for _, needed := range effort.LargeRows(t, []int{3}, []int{3, 4}) {
		if lostData(t, withCrowdBug(t, planFor(needed-1), needed)) != nil || lostData(t, withCrowdBug(t, planFor(needed), needed)) == nil {
			t.Errorf("the bug does not need exactly %d clients", needed)
		}
		res := forceProofWithoutStalls(t, withCrowdBug(t, planFor(2), needed), invariant)
		if res.Limit == nil || !strings.Contains(res.Limit.Value, "may violate "+invariant) {
			t.Errorf("a bug that needs %d clients gives %v, with the limit %+v", needed, res.Verdict, res.Limit)
		}
	}
}

// If a proof dropped last, which no rule reads, its views would have too few clients to see the violation.
func TestUnreadClientVariableHidesNoViolation(t *testing.T) {
	const ghost = `--! protocol ghost "Three jobs at once lose data"
const CLIENTS: 2;  --! param clients 1..6 "number of clients"
type client: scalarset(CLIENTS);
var
  last: client;
  n: 0..3;
  inside: array [client] of boolean;
  paused: array [client] of boolean;  --! role stall
  stale: boolean;
startstate begin undefine last; n := 0; clear inside; clear paused; stale := false; end;
ruleset c: client do
  rule "Enter" !inside[c] & !paused[c] & n < 3 ==> begin inside[c] := true; n := n + 1; last := c; end;
  rule "Write" inside[c] & !paused[c] ==> begin if n = 3 then stale := true; end; end;
  rule "Exit" inside[c] & !paused[c] & n > 0 ==> begin inside[c] := false; n := n - 1; end;
  rule "Pause"  --! fault pause
    !paused[c] ==> begin paused[c] := true; end;
  rule "Resume" paused[c] ==> begin paused[c] := false; end;
end;
invariant "no-stale-write" !stale;`
	p, err := verdict.Plan(plan.FromText("ghost.murphi", ghost), verify.NewRequest(verify.Param("clients", "any")))
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	if r.Result.Verdict != checker.Unsafe || r.Result.Proof.Clients != 3 {
		t.Errorf("got %v with %d clients, want unsafe with 3", r.Result.Verdict, r.Result.Proof.Clients)
	}
}

package plan_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/model/grammar"
)

// TestProofsOfGeneratedModels covers the whole language, where the random models
// of package views cover the abstraction. It skips the searches that precede a
// proof, so that the abstraction itself must notice every violation.
func TestProofsOfGeneratedModels(t *testing.T) {
	if testing.Short() {
		t.Skip("single-threaded and slow; run it without -short")
	}
	limits := request.Limits{MaxStates: 5000, Workers: 1, InMemory: true}
	outcomes := map[string]int{}
	for seed := range effort.Size[uint64](25, 75, 300) {
		p, err := verdict.Plan(plan.FromText("m.murphi", grammar.Model(seed, grammar.Options{Varied: true, Careful: true})), request.Request{Prove: true})
		if err != nil {
			continue
		}
		res := &checker.Result{Proof: &checker.Proof{}}
		if err := plan.Abstract(t.Context(), p, limits, res); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if res.Verdict != checker.Safe {
			outcomes[res.Limit.Kind]++
			continue
		}
		outcomes["proved"]++
		if err := plan.Refute(t.Context(), p, limits, res, 1, 6); err != nil || res.Verdict != checker.Safe {
			t.Fatalf("seed %d is proved, but %v with %d clients (error %v)", seed, res.Verdict, res.Proof.Clients, err)
		}
	}
	if t.Log(outcomes); outcomes["proved"] < effort.Size(2, 10, 10) {
		t.Error("too few models were proved")
	}
}

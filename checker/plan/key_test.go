package plan_test

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func TestCommandAndKeys(t *testing.T) {
	target, err := plan.Library("ttl")
	if err != nil {
		t.Fatal(err)
	}
	plan := func(req request.Request) *plan.Plan {
		p, err := verdict.Plan(target, req)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	base := plan(request.Request{})
	for _, c := range []struct {
		req                    request.Request
		command                string
		sameResult, sameStates bool
	}{
		{request.Request{Faults: "default", Limits: request.Limits{Workers: 3}}, "ttl", true, true},
		{verify.NewRequest(verify.Param("clients", 2)), "ttl --clients 2", true, true},
		{verify.NewRequest(verify.Param("clients", 3)), "ttl --clients 3", false, false},
		{verify.NewRequest(verify.Fair()), "ttl --fair", false, true},
		{request.Request{Limits: request.Limits{MaxDepth: new(0)}}, "ttl --max-depth 0", false, true},
		{verify.NewRequest(verify.Invariant("1 < 2")), "ttl --invariant '1 < 2'", false, false},
		{request.Request{NoSymmetry: true}, "ttl --symmetry off", false, false},
	} {
		p := plan(c.req)
		result, states := verdict.Key(p) == verdict.Key(base), p.StateSpaceKey() == base.StateSpaceKey()
		if p.Command() != c.command || result != c.sameResult || states != c.sameStates {
			t.Errorf("%s: command %s, same result %t, same states %t", c.command, p.Command(), result, states)
		}
	}
}

func TestKeyHoldsTheProductsLimits(t *testing.T) {
	free := plantest.Must(plan.Library("ttl"))
	clamped := &plan.Target{Name: free.Name, Fsys: free.Fsys, File: free.File, Entry: new(*free.Entry)}
	clamped.Entry.Limits = []specs.Limit{{Flag: "ttl", Min: "20s"}}
	req := verify.NewRequest(verify.Timed(), verify.Param("ttl", "10s"))
	if verdict.Key(plantest.Must(verdict.Plan(clamped, req))) == verdict.Key(plantest.Must(verdict.Plan(free, req))) {
		t.Error("a TTL that the product raises has the key of one that it does not")
	}
}

// Each pair configures the same model, but only one of the two may have a gap or a hidden violation.
func TestKeyHoldsWhatAVerdictAsks(t *testing.T) {
	key := func(keepsData bool) string {
		return verdict.Key(plantest.PlanWith("zkqueue-no-recheck", verify.Faults("crash"), func(r *request.Request) { r.MustKeepData = keepsData }))
	}
	if key(true) == key(false) {
		t.Error("a gate on data has the key of a plain check")
	}
	if verdict.Key(plantest.PlanWith("zkqueue-no-recheck", verify.Faults("crash"), verify.Param("clients", 2))) == key(false) {
		t.Error("stated clients have the key of the default ones")
	}
}

// The plan's own search ignores them, but the further ones do not.
func TestKeyHoldsTheDurationsOfAnUntimedCheck(t *testing.T) {
	if leasePlan("ttl=20s").Key() == leasePlan("ttl=30s").Key() {
		t.Error("two leases have one key")
	}
}

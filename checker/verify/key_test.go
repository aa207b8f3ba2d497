package verify

import (
	"testing"

	"lockcheck/checker/request"
	"lockcheck/specs"
)

func TestCommandAndKeys(t *testing.T) {
	target, err := Library("ttl")
	if err != nil {
		t.Fatal(err)
	}
	plan := func(req request.Request) *Plan {
		p, err := target.Plan(req)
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
		{NewRequest(Param("clients", 2)), "ttl --clients 2", true, true},
		{NewRequest(Param("clients", 3)), "ttl --clients 3", false, false},
		{NewRequest(Fair()), "ttl --fair", false, true},
		{request.Request{Limits: request.Limits{MaxDepth: new(0)}}, "ttl --max-depth 0", false, true},
		{NewRequest(Invariant("1 < 2")), "ttl --invariant '1 < 2'", false, false},
		{request.Request{NoSymmetry: true}, "ttl --symmetry off", false, false},
	} {
		p := plan(c.req)
		result, states := p.Key() == base.Key(), p.key(request.StateSpace) == base.key(request.StateSpace)
		if p.command() != c.command || result != c.sameResult || states != c.sameStates {
			t.Errorf("%s: command %s, same result %t, same states %t", c.command, p.command(), result, states)
		}
	}
}

func TestKeyHoldsTheProductsLimits(t *testing.T) {
	free := must(Library("ttl"))
	clamped := &Target{Name: free.Name, Fsys: free.Fsys, File: free.File, Entry: new(*free.Entry)}
	clamped.Entry.Limits = []specs.Limit{{Flag: "ttl", Min: "20s"}}
	req := NewRequest(Timed(), Param("ttl", "10s"))
	if must(clamped.Plan(req)).Key() == must(free.Plan(req)).Key() {
		t.Error("a TTL that the product raises has the key of one that it does not")
	}
}

// Each pair configures the same model, but only one of the two may have a gap or a hidden violation.
func TestKeyHoldsWhatAVerdictTakesOnTrust(t *testing.T) {
	key := func(trusts request.Trust, keepsData bool) string {
		return plan("zkqueue", Faults("crash"), func(r *request.Request) { r.Trusts, r.MustKeepData = trusts, keepsData }).Key()
	}
	if key(request.TrustDefaults, true) == key(request.TrustDefaults, false) {
		t.Error("a gate on data has the key of a plain check")
	}
	if plan("zkqueue", Faults("crash"), Param("clients", 2)).Key() == key(0, false) {
		t.Error("stated clients have the key of the default ones")
	}
}

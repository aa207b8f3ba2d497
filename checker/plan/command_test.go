package plan_test

import (
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func TestCommandOfARepair(t *testing.T) {
	unfenced := planFor(plantest.Text(specs.Starter, "GUARD: none;", "GUARD: fencing;"), request.Request{NoFencing: true})
	for flag, want := range map[string]bool{"guard": false, "clients": true} {
		if got := unfenced.RequestWith(map[string]string{flag: "3"}, nil).NoFencing; got != want {
			t.Errorf("with --%s, fencing is off: %t", flag, got)
		}
	}
	plantest.Equal(t, "another lease", leasePlan("pause=5s").CommandWith(map[string]string{"ttl": "20s"}), "m.murphi --ttl 20s --pause 5s")
}

func TestAddedInvariantIsSelectedByItsExpression(t *testing.T) {
	p := planFor(plantest.Text(tinyLock), request.Request{Invariants: []string{"!twice"}})
	plantest.Equal(t, "the added one", p.CommandWith(nil, p.Properties[0]), "m.murphi --invariant '!twice'")
	plantest.Equal(t, "a declared one", p.CommandWith(nil, plantest.LostData), "m.murphi --property no-stale-write")
}

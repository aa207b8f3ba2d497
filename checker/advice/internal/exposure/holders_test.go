package exposure_test

import (
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/plan"
)

func TestSafeNamesTwoHoldersWithoutAFault(t *testing.T) {
	steals := []string{
		"& isundefined(holder) &", "& !holds(c) &",
		"    holder := c;", "    if !isundefined(holder) then note_expiry(holder); end;\n    holder := c;",
	}
	for name, c := range map[string]struct {
		target *plan.Target
		want   bool
	}{
		"a steal from a healthy holder": {plantest.Heartbeat(steals...), true},
		"the starter":                   {plantest.Heartbeat(), false},
		"it does not say who acts":      {plantest.Heartbeat(append(steals, "believes(c: client): boolean;  --! observe", "acts(c: client): boolean;", "believes", "acts")...), false},
	} {
		p := plantest.Plan(c.target, "guard=fencing clients=2 faults=pause")
		e := plantest.Must(exposure.OfSafe(t.Context(), p))
		if e.BothActWithoutFault != c.want || c.want && e.BothAct.Flags != "--faults none --property mutual-exclusion" {
			t.Errorf("%s: got %t, by %+v", name, e.BothActWithoutFault, e.BothAct)
		}
	}
}

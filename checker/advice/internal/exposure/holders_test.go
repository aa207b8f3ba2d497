package exposure_test

import (
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/plantest"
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

func TestTwoHoldersAreNamedOnlyBesideAGuard(t *testing.T) {
	overlap := script{"--faults pause --property mutual-exclusion": words.MutualExclusion}
	for name, c := range map[string]struct {
		stage *stage
		want  string
	}{
		"a fenced lock":           {play(library("ttl-fencing"), "faults=none", overlap), "breaks mutual-exclusion --property mutual-exclusion --faults pause"},
		"they never overlap":      {play(library("ttl-fencing"), "faults=none", nil), "none"},
		"no guard":                {play(library("ttl"), "faults=none", overlap), "none"},
		"the verdict is about it": {play(library("ttl-fencing"), "faults=none property=mutual-exclusion", overlap), "none"},
		"it is not declared":      {play(plantest.Heartbeat("GUARD: none", "GUARD: fencing"), "faults=none", overlap), "none"},
	} {
		plantest.Equal(t, name, describeIfAny(exposure.BothAct(t.Context(), c.stage.Plan)), c.want)
	}
}

func TestOnlyAUsersModelIsSearchedForTwoHoldersWithoutAFault(t *testing.T) {
	overlap := script{"--faults none --property mutual-exclusion": words.MutualExclusion}
	for target, want := range map[*plan.Target]bool{plantest.Product("ttl", "crash"): false, plantest.Heartbeat(): true} {
		s := play(target, "faults=crash", overlap)
		if got := plantest.Must(exposure.OfSafe(t.Context(), s.Plan)).BothActWithoutFault; got != want {
			t.Errorf("%s: got %t after %s", target.Name, got, s.searched())
		}
	}
}

package cause_test

import (
	"fmt"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/verify/plantest"
)

func TestFaultsThatAViolationNeeds(t *testing.T) {
	// A storm spills at once, and so do three showers. The ground gets wet in three steps without a fault.
	lateLeak := editedDam(`"no-flood" !flooded`, `"no-flood" !flooded & !wet`)
	for _, c := range []struct {
		name        string
		edits       []string
		words, want string
	}{
		{"one fault", nil, "faults=crash=1", "[crash] false "},
		{"both", nil, "faults=crash=1,delay=1 sandbags=true", "[delay crash] false "},
		{"a shortcut", nil, "faults=crash=1,delay sandbags=true", "[delay] true "},
		{"another harm without a fault", nil, "faults=crash=1 leak=true property=no-flood property=dry", "[crash] false dry"},
		{"a property of one fault", []string{`"no-flood" !flooded`, "\"no-flood\" --! when-fault crash\n !flooded"}, "faults=crash=1,delay sandbags=true", "[delay crash] false "},
		{"safe", nil, "faults=none", "[] false "},
		{"no fault in the run", nil, "faults=loss leak=true", "[] false "},
	} {
		p := plantest.Plan(editedDam(c.edits...), c.words)
		r := plantest.Must(plantest.Check(t.Context(), p))
		if err := advice.AddCause(t.Context(), p, r); err != nil {
			t.Fatal(err)
		}
		equal(t, c.name, fmt.Sprint(r.NeededFaults, r.FewerFaults.Violated, " ", r.Faultless.Property), c.want)
	}

	p := plantest.Plan(lateLeak, "faults=crash=1 leak=true property=no-flood")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.AddCause(t.Context(), p, r); err != nil || r.NeededFaults != nil || r.FewerFaults.Violated || r.Faultless.Property != "no-flood" {
		t.Errorf("the same harm without a fault: got %v, %v and %v", r.NeededFaults, r.Faultless, err)
	}
}

func TestTimersMayRuleOutAnotherHarmWithoutAFault(t *testing.T) {
	p := plantest.Plan(dam, "faults=crash=1 leak=true property=no-flood property=dry")
	r := plantest.Must(plantest.Check(t.Context(), p))
	r.IgnoredTimers = true
	if err := cause.AddFaultless(t.Context(), p, r); err != nil || r.Faultless.Violated {
		t.Errorf("got %v and %v", r.Faultless, err)
	}
}

func TestFaultSetOfAnUntimedCheckIsUntimed(t *testing.T) {
	timers := editedDam("line S1", "delay [2ns, 2ns] line S1")
	sets := plantest.Must(cause.FaultSets(t.Context(), plantest.Plan(timers, "faults=crash=1")))
	equal(t, "timed", sets.Minimal[0].Report.Config.Timing == "bounded", "false")
}

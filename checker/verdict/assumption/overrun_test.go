package assumption_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

const inLease = "the work finishes within the lease"

func TestWorkIsAssumedToFitExactlyWhereAnOverrunDoesHarm(t *testing.T) {
	plantest.Says(t, plantest.Library("ttl"), "guard=reject-lower faults=crash", "(safe)", "!"+inLease)
	plantest.Says(t, plantest.Library("ttl"), "faults=crash", "(safe)", inLease)
	plantest.Says(t, plantest.Library("ttl-fencing"), "faults=crash", "(safe)", "!"+inLease)
	for _, harm := range []string{"workload=rmw", "release=blind", "token=second-command"} {
		plantest.Says(t, plantest.Library("ttl"), "guard=reject-lower faults=crash "+harm, "(safe)", inLease)
		plantest.Says(t, plantest.Library("ttl-fencing"), "faults=crash "+harm, "(safe)", inLease, "--hold overruns")
	}
}

func TestConditionAboutRenewalsStays(t *testing.T) {
	plantest.Says(t, plantest.Library("ttl"), "guard=reject-lower faults=crash renewal=checked", "renewals come in time")
}

func TestUndecidedOverrunChangesNoAssumption(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)

	// The search with overrunning work has only two clients, which says nothing about more.
	p := plantest.Plan(plantest.Library("ttl"), "guard=reject-lower faults=crash clients=any")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if r.Result.Proof == nil || !strings.Contains(strings.Join(r.Caveats, " "), inLease) {
		t.Errorf("for any number of clients: %q", r.Caveats)
	}

	// This one exceeds its budget.
	plantest.Says(t, plantest.Library("ttl"), "guard=reject-lower clients=4", "(safe)", inLease)
}

func TestExplanationAssumesThatTheWorkFitsOnlyIfARowRestsOnIt(t *testing.T) {
	for words, want := range map[string]bool{"workload=rmw": true, "workload=write": false} {
		p := plantest.Plan(plantest.Product("ttl-fencing", "pause", "crash"), words)
		conditions := plantest.Must(advice.Explain(t.Context(), p)).Report.Conditions()
		if strings.Contains(fmt.Sprint(conditions), inLease) != want {
			t.Errorf("%s: got %v", words, conditions)
		}
	}
}

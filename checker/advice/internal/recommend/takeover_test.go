package recommend_test

import (
	"slices"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestTakeoverOfAUsersModel(t *testing.T) {
	tolerances := func(edits []string, flags string) *report.Tolerances {
		target := plantest.Heartbeat(slices.Concat(edits, []string{"--! fault pause per c until \"note_grant\"", "\n false &", `say "{c} pauses"`, ""})...)
		return plantest.Must(advice.Tolerances(t.Context(), plantest.Plan(target, "timed guard=fencing "+flags)))
	}

	late := tolerances(plantest.ExpirySetLater(), "max-failover=40s")
	if r := late.Recommendation; r.Keep || r.Undecided || r.Options != "" || late.Availability.Longest != "" {
		t.Errorf("a lock that may never expire: got %+v", r)
	}

	tooShort := []string{"takeover TTL + SKEW", "takeover TTL"}
	met := tolerances(tooShort, "max-failover=40s")
	plantest.Equal(t, "a run between the declared time and the limit", []any{met.Recommendation.Keep, met.Recommendation.Availability.Longest}, "[true 32s]")

	// The row expires after 30s whatever the lease, so the declaration fails only for a shorter one.
	fixedExpiry := tolerances([]string{"[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, 30s]"}, "max-failover=25s")
	if r := fixedExpiry.Recommendation; r.Options != "" || r.Concession != nil || r.Obstacle == "" {
		t.Errorf("settings that only the declaration calls fast enough: got %+v", r)
	}

	cut := tolerances(nil, "max-failover=40s max-states=10")
	if !cut.Recommendation.Undecided || cut.Limit == nil || !cut.Availability.TakeoverUndecided {
		t.Errorf("a search that was cut: got %+v", cut.Recommendation)
	}
}

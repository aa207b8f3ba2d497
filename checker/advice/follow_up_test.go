package advice_test

import (
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func briefAdvice(t *testing.T, lock, flags string) *report.Exposure {
	t.Helper()
	p := plantest.Plan(plantest.Library(lock), flags)
	p.Request.ShortAdvice = true
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, Brief: true}); err != nil {
		t.Fatal(err)
	}
	return r.Exposure
}

func TestOnlyANamedCrashSuggestsMeasuringTheTakeover(t *testing.T) {
	for faults, want := range map[string]string{"crash": "ttl-fencing", "pause": ""} {
		if got := briefAdvice(t, "ttl-fencing", "faults="+faults).TakeoverCommand; got != want {
			t.Errorf("%s: got %q, want %q", faults, got, want)
		}
	}
}

func TestCommandOfTheVersionCheckDropsTheToken(t *testing.T) {
	command := briefAdvice(t, "redlock", "token=highest-counter guard=reject-lower faults=pause").Other.Command
	if !strings.Contains(command, "--guard compare-version") || strings.Contains(command, "--token") {
		t.Errorf("got %q", command)
	}
}

func TestOtherRepairKeepsTheUsersFaults(t *testing.T) {
	if other := briefAdvice(t, "shedlock-jdbc", "faults=pause").Other; other == nil || !strings.Contains(other.Command, "--faults pause") {
		t.Errorf("with a pause: %+v", other)
	}
	if other := briefAdvice(t, "shedlock-jdbc", "faults=pause,failover").Other; other != nil {
		t.Errorf("a failover breaks %+v", other)
	}
}

func TestOtherRepairSelectsItsPropertyIfTheLockMayGetStuck(t *testing.T) {
	for _, c := range []struct {
		lock, words string
		selects     bool
	}{
		{"hazelcast", "", true},
		{"hazelcast", "faults=loss", false},
		{"hazelcast", "pause=6m", false},
		{"hazelcast", "timed faults=partition=1", true},
	} {
		if command := briefAdvice(t, c.lock, c.words).Other.Command; strings.Contains(command, "--property") != c.selects {
			t.Errorf("%+v: got %q", c, command)
		}
	}
}

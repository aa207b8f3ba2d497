package cause_test

import (
	"strings"
	"testing"

	"lockcheck/checker/verify/plantest"
)

func TestTimedExampleShowsItsFault(t *testing.T) {
	redis := plantest.Library("redis")
	crash := example(t, plantest.Plan(redis, "timed faults=crash work=0s"))
	if !strings.HasPrefix(crash, "after the fault, the next client acquires") || !strings.Contains(crash, "Crash@") {
		t.Errorf("with a crash: %s", crash)
	}

	// No run has a step for this jump, so the example has the longest job, and a second holder.
	jump := example(t, plantest.Plan(redis, "clock-jump=2s ttl=8s job-time=3s"))
	if !strings.Contains(jump, "before a clock jump of 2s") || !strings.HasSuffix(jump, "@3000000000") {
		t.Errorf("with a small jump: %s", jump)
	}
}

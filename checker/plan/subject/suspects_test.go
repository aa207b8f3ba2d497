package subject_test

import (
	"testing"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verify/plantest"
)

func TestOnlyAChoiceThatMayHarmIsASuspect(t *testing.T) {
	ttl := plantest.Library("ttl")
	for words, want := range map[string]string{
		"release=two-step":   "[--release two-step]",
		"clients=3":          "[]", // a size
		"guard=reject-lower": "[]", // a repair
		"hold=overruns":      "[]", // it drops an assumption
	} {
		plantest.Equal(t, words, subject.SuspectFlags(&plantest.Plan(ttl, words).Config), want)
	}
}

func TestAWatchdogIsASuspectOnlyIfARepairReplacesIt(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"redlock", "renewal=checked", "[]"},
		{"ttl", "renewal=unchecked", "[--renewal unchecked]"},
	} {
		plantest.Equal(t, c.lock, subject.SuspectFlags(&plantest.Plan(plantest.Library(c.lock), c.words).Config), c.want)
	}
}

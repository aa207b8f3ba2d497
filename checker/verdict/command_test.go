package verdict_test

import (
	"maps"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

// Advice prints such a request as SAFE, so a check of it must agree.
func TestRequestWithItsAssumptionsHasNoGap(t *testing.T) {
	for _, c := range []struct {
		lock, flags string
		stated      []string
	}{
		{"redis", "--ttl 30s --pause 25s", []string{"job-time", "ttl"}},
		{"redis", "--ttl 30s --pause 25s --work 0s", []string{"ttl", "work"}},
		{"redis", "--ttl 30s --faults crash", []string{"job-time", "ttl"}},
		{"redis", "--timed true --faults crash", []string{"job-time"}},
		{"ttl-fencing", "--pause 25s", nil},
		{"ttl-fencing", "--faults crash --reads fenced", nil},
		{"redlock-extend", "--faults crash --nodes 1", []string{"nodes"}},
	} {
		req := verify.NewRequest(plantest.Flags(c.flags))
		p := plantest.PlanWith(c.lock, plantest.Flags(c.flags))
		req = verdict.WithAssumptions(p, req)

		stated := slices.Sorted(maps.Keys(req.Params))
		res := plantest.Must(plantest.Verdict(t.Context(), plantest.Must(verdict.Plan(p.Target, req)))).Result
		if !slices.Equal(stated, c.stated) || res.Verdict != checker.Safe {
			t.Errorf("%s %s: with %v it is %s", c.lock, c.flags, req.Params, plantest.Outcome(res))
		}
	}
}

func TestCommandThatConfirmsSettingsAddsNoFault(t *testing.T) {
	for words, want := range map[string]string{
		"timed":              "--faults none --timing bounded",
		"timed faults=crash": "--faults crash --timing bounded",
		"pause=1s":           "--pause 1s",
		"max-failover=1m":    "--max-failover 1m",
		"max-failover=1m property=no-stale-write": "--max-failover 1m --faults none --timing bounded --property no-stale-write",
	} {
		plantest.Equal(t, words, verdict.RequirementsCommand(plantest.Plan(plantest.Model("lease", "one-holder", plantest.LostData), words)), "m.murphi "+want)
	}
}

package advice_test

import (
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
)

func TestThresholdMissesWhatACheckWouldFail(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, missed := range map[string]bool{
		"redis --ttl 10s --job-time 20s":            true,
		"redis --ttl 21s --job-time 20s":            false, // it lacks only headroom
		"redis --ttl 30s --job-time 20s --pause 8s": false,
		"redis --ttl 25s --job-time 20s --pause 8s": true,
		"redis --ttl 30s --max-failover 10s":        true,
		"redis --ttl 30s --max-failover 1m":         false,
		"redlock --nodes 3 --ttl 1s":                false, // unsafe, but nothing is required
	} {
		if got := tolerancesOf(t, command).Missed; got != missed {
			t.Errorf("%s: missed is %t", command, got)
		}
	}
}

func TestThresholdRecommendsNoLeaseForTheDefaultJob(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, recommends := range map[string]bool{
		"redis --pause 45s":               false,
		"redis --max-failover 10s":        false,
		"redis --pause 45s --job-time 0s": true,
		"redisson --pause 45s":            true, // it renews its lease
	} {
		found, err := advice.Tolerances(t.Context(), parseCommand(t, command, verify.Timed()))
		if err != nil {
			t.Fatal(err)
		}
		r := found.Recommendation
		if (r.Options != "") != recommends || strings.Contains(r.Obstacle, "--job-time") == recommends {
			t.Errorf("%s: options %q, obstacle %q", command, r.Options, r.Obstacle)
		}
	}
}

func TestLimitThatEndsOnlyTheAdviceLeavesThresholdDecided(t *testing.T) {
	const lock = "row-lease --fencing true --ttl 30s "
	for flags, want := range map[string]struct{ met, missed bool }{
		"--faults pause=1,delay=1 --pause 9s --max-states 1000": {met: true},
		"--faults reap=1 --pause 9s":                            {missed: true},
		"--faults pause=1,delay=1 --pause 9s --max-states 10":   {},
		"--faults pause=1,delay=1 --max-states 10":              {}, // the figures are the answer
	} {
		found, err := advice.Tolerances(t.Context(), parseCommand(t, lock+flags, verify.Timed()))
		if err != nil {
			t.Fatal(err)
		}
		isOpen := !want.met && !want.missed
		if (found.Limit == nil) != want.missed || found.Met != want.met || found.Missed != want.missed || found.IsIncomplete() != isOpen {
			t.Errorf("%s: met %t, missed %t, with the limit %v", flags, found.Met, found.Missed, found.Limit)
		}
	}
}

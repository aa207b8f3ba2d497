package exposure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestWhenHarmsAreSoughtWithoutTheDurationsFirst(t *testing.T) {
	for name, c := range map[string]struct {
		stage *stage
		want  string // if the check's faults cover all durations, and if they do not
	}{
		"a short result with durations": {playShort(library("ttl-fencing"), "ttl=9s", nil), "true false"},
		"a whole one":                   {play(library("ttl-fencing"), "ttl=9s", nil), "false false"},
		"no durations are given":        {playShort(library("ttl-fencing"), "", nil), "false false"},
		"a timed check":                 {playShort(library("ttl-fencing"), "ttl=9s timed", nil), "false false"},
		"no guard":                      {playShort(library("ttl"), "ttl=9s", nil), "false false"},
		"a user's own durations":        {play(plantest.Text(timedToy), "guard=fencing", nil), "true true"},
		"with another lease":            {play(plantest.Text(timedToy), "guard=fencing ttl=9s", nil), "true true"},
		"with another job":              {play(plantest.Text(timedToy), "guard=fencing work=2s", nil), "true false"},
		"a user's model without any":    {play(plantest.Text(toy), "guard=fencing", nil), "false false"},
	} {
		plantest.Equal(t, name, fmt.Sprint(exposure.DefersDurations(c.stage.Plan, true), exposure.DefersDurations(c.stage.Plan, false)), c.want)
	}
}

func TestEffectWithoutDurationsIsConfirmedAlone(t *testing.T) {
	for _, c := range []struct {
		found       report.Outcome
		alone, want string
	}{
		{report.Breaks, plantest.GrantedTwice, "breaks"},
		{report.Harmless, plantest.LostData, "breaks no-stale-write --faults crash"},
		{report.Harmless, plantest.GrantedTwice, "lesser grant-exclusion --faults crash"},
		{report.Harmless, "undecided", "undecided"},
		{report.Harmless, "idle", "harmless"},
		{report.Minor, "", "lesser"},
		{report.Minor, plantest.LostData, "breaks no-stale-write --faults crash"},
	} {
		s := play(plantest.Text(toy), "faults=pause", script{"--faults crash": c.alone})
		got := exposure.ConfirmAlone(t.Context(), s.Plan, report.FaultEffect{Kind: "crash", Outcome: c.found})
		plantest.Equal(t, fmt.Sprint(c.found, ", and alone ", c.alone), describe(got), c.want)
	}
}

func TestLockOfTheLibraryIsConfirmedOnASliceFirst(t *testing.T) {
	const slice, whole = "--faults crash --property no-stale-write", "--faults crash"
	for outcome, want := range map[string]string{"": slice, "undecided": slice + "; " + whole} {
		s := play(library("ttl-fencing"), "faults=pause", script{slice: outcome})
		exposure.ConfirmAlone(t.Context(), s.Plan, report.FaultEffect{Kind: "crash", Outcome: report.Harmless})
		plantest.Equal(t, outcome, s.searched(), want)
	}
}

// A result that names only the faults that break a lock promises nothing of the others.
func TestHarmlessFaultIsConfirmedUnlessOnlyHarmsAreListed(t *testing.T) {
	const fenced = "--guard fencing --faults "
	breaks := script{fenced + "failover": plantest.LostData, fenced + "pause,failover": plantest.LostData}
	for name, c := range map[string]struct {
		stage *stage
		want  bool
	}{
		"a short result with a harm": {playShort(plantest.Text(timedToy), "guard=fencing faults=pause", breaks), false},
		"one without":                {playShort(plantest.Text(timedToy), "guard=fencing faults=pause", nil), true},
		"a whole result":             {play(plantest.Text(timedToy), "guard=fencing faults=pause", breaks), true},
	} {
		exposure.OtherFaults(t.Context(), c.stage.Plan, "crash", "failover")
		isAlone := func(search string) bool { return strings.HasPrefix(search, fenced+"crash") }
		if slices.ContainsFunc(c.stage.searches, isAlone) != c.want {
			t.Errorf("%s: the searches are %s", name, c.stage.searched())
		}
	}
}

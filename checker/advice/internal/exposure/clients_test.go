package exposure_test

import (
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestHarmOfOneMoreClient(t *testing.T) {
	const three = "--clients 3 --faults crash"
	for outcome, want := range map[string]string{
		"":                    "none",
		plantest.LostData:     "breaks no-stale-write --clients 3",
		plantest.GrantedTwice: "lesser grant-exclusion --clients 3",
		report.RunTimeError:   "none",
	} {
		s := play(plantest.Text(toy), "faults=crash", script{three: outcome})
		got := describeIfAny(plantest.Must(exposure.WithExtraClient(t.Context(), s.Plan)))
		plantest.Equal(t, outcome, got+" after "+s.searched(), want+" after "+three)
	}
}

func TestOneMoreClientIsTriedOnlyWhereItMayMatter(t *testing.T) {
	for name, s := range map[string]*stage{
		"a lock without a queue":    play(library("ttl"), "faults=crash", nil),
		"a fixed number of clients": play(plantest.Model("lease"), "faults=crash", nil),
	} {
		if effect := plantest.Must(exposure.WithExtraClient(t.Context(), s.Plan)); effect != nil || s.searches != nil {
			t.Errorf("%s: got %+v after %s", name, effect, s.searched())
		}
	}
}

func TestThoroughTableHasTheHarmOfAThirdClient(t *testing.T) {
	for flags, want := range map[string]report.Outcome{"": report.Breaks, "clients=2": report.Harmless} {
		s := play(plantest.Text(toy), "faults=pause "+flags, script{"--clients 3 --faults crash": plantest.LostData})
		e := plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{Kinds: []string{"crash"}, Thorough: true}))
		if got := e.Faults[0]; got.Outcome != want {
			t.Errorf("with %q, a crash has the effect %+v after %s", flags, got, s.searched())
		}
	}
}

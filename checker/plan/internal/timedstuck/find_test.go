package timedstuck_test

import (
	"strings"
	"testing"

	"lockcheck/checker/plan/internal/timedstuck"
	"lockcheck/model/interpreter/runtest"
)

func TestRunToStuckKeepsTheDelays(t *testing.T) {
	const ms = 1_000_000
	always := func(*timedstuck.Path) bool { return true }
	never := func(*timedstuck.Path) bool { return false }
	m := runtest.Load(t, `
var phase: enum { busy, paused, done, lost };
startstate begin phase := busy; end;
rule "Expire" --! delay [0, inf) while phase = busy | phase = paused
  phase = busy | phase = paused ==> begin phase := lost; end;
rule "Finish" --! delay [0, 0]
  phase = busy ==> begin phase := done; end;
rule "Pause" phase = busy ==> begin phase := paused; end;
rule "Resume" --! delay [0, 0]
  phase = paused ==> begin phase := done; end;
liveness "finishes" phase = done;
`)
	for _, c := range []struct {
		work, pause int64
		want        string
	}{
		{5, 0, "Expire"},
		{1, 4, "Pause Expire"},
		{1, 3, ""},
	} {
		delays := runtest.Bounds{"Expire": {5 * ms, runtest.Inf}, "Finish": {0, c.work * ms}, "Resume": {0, c.pause * ms}}
		search := timedstuck.Recovery{Timed: m, Property: "finishes", Delay: delays.Delay, MaxStates: 100, MaxTimedStates: 1000}

		var rules []string
		run, isDecided := search.RunToStuck(false, always)
		if run != nil {
			for _, step := range run.Steps {
				rules = append(rules, m.Rules[step.Rule].Name)
			}
		}
		if got := strings.Join(rules, " "); got != c.want || !isDecided {
			t.Errorf("work %dms, pause %dms: got %q, want %q", c.work, c.pause, got, c.want)
		}

		if run, isDecided := search.RunToStuck(false, never); run != nil || !isDecided {
			t.Errorf("work %dms, pause %dms: got the impossible run %v", c.work, c.pause, run)
		}

		search.MaxTimedStates = 1
		if run, isDecided := search.RunToStuck(false, always); run != nil || isDecided {
			t.Errorf("work %dms, pause %dms: one timed state has decided it", c.work, c.pause)
		}
	}
}
